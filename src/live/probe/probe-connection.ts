import { defaultCatalog } from "../../core/catalog/index.ts";
import { Conversation } from "../../core/conversation/index.ts";
import { KwireError } from "../../core/error/index.ts";
import type { StructValue } from "../../core/layout/index.ts";
import type { ApiName } from "../../core/messages/index.ts";
import { plainBytes } from "../../core/wire/index.ts";
import { endpointOf } from "../../traffic/capture/index.ts";
import { type Closing, type Dissector, KafkaConnection, type ProbeNote } from "../../traffic/dissect/index.ts";
import { ChannelError, commonVersions, effectOfBody } from "../client/index.ts";
import type { Joined } from "../reach/index.ts";
import { codecOf } from "../tap/index.ts";

/** The versions that the probe can use. Later ones of Fetch and OffsetFetch only have topic IDs. */
const VERSIONS: Partial<Record<ApiName, readonly [lowest: number, highest: number]>> = {
  // Before v4, naming a topic can create it.
  Metadata: [4, Number.POSITIVE_INFINITY],
  // From v6 on, the response has no rights for a group that doesn't exist.
  DescribeGroups: [0, 5],
  Fetch: [4, 12],
  OffsetFetch: [2, 9],
  ListOffsets: [2, Number.POSITIVE_INFINITY],
};
/** A recording needs a port for each connection. */
const FIRST_PORT = 32768;

/** A sample waits this long for a slow broker, which then joins a later one. */
export const PATIENCE_MS = 2000;

let connectionCount = 0;

/** Sends requests to one broker, and passes the exchanges on as events. The probe learns what they say from the ledger. */
export class ProbeConnection {
  readonly nodeId: number | undefined;
  isOpen = true;
  readonly #joined: Joined;
  readonly #dissector: Dissector;
  readonly #kafka: KafkaConnection;
  readonly #conversation: Conversation;
  #sentAt: number | undefined;
  #turn: Promise<unknown> = Promise.resolve();

  constructor(joined: Joined, dissector: Dissector) {
    const client = endpointOf("127.0.0.1", FIRST_PORT + (connectionCount++ % FIRST_PORT));
    this.nodeId = joined.nodeId;
    this.#joined = joined;
    this.#dissector = dissector;
    this.#kafka = new KafkaConnection(dissector, dissector.open(client, joined.endpoint, now()));
    this.#conversation = new Conversation({ apis: dissector.apis, onFault: "pass" });
  }

  /** Whether a request has waited for long. */
  get isOverdue(): boolean {
    return this.#sentAt !== undefined && performance.now() - this.#sentAt >= PATIENCE_MS / 2;
  }

  /** Returns the version that the probe uses for an API. Undefined if the broker has none of them. */
  versionOf(api: ApiName): number | undefined {
    const [lowest, highest] = VERSIONS[api] ?? [0, Number.POSITIVE_INFINITY];
    const common = commonVersions(defaultCatalog().api(api), this.#joined.versions);
    return common.findLast((version) => version >= lowest && version <= highest);
  }

  /**
   * Sends a request, unless the broker lacks its API. A connection that fails is closed, and the ledger has the reason.
   * @param bodyOf gets the version
   * @param noteOf gets the body of the response
   */
  ask(api: ApiName, bodyOf: (version: number) => object, noteOf?: (response: StructValue) => ProbeNote): Promise<void> {
    const version = this.versionOf(api);
    if (version === undefined) return Promise.resolve();
    const result = this.#turn.then(() => this.#exchange(api, version, bodyOf(version) as StructValue, noteOf));
    this.#turn = result.catch(() => {});
    return result;
  }

  /** Ends the connection. A request that still waits isn't the broker's fault. */
  close(closing: Omit<Closing, "time"> = { how: "capture-ended", by: undefined }): void {
    if (!this.isOpen) return;
    this.isOpen = false;
    this.#joined.channel.close();
    this.#kafka.close({ ...closing, time: now() });
  }

  async #exchange(
    api: ApiName,
    version: number,
    body: StructValue,
    noteOf?: (response: StructValue) => ProbeNote,
  ): Promise<void> {
    if (!this.isOpen) return;
    const effect = effectOfBody(api, body);
    if (effect) throw new Error(`the probe must not change a cluster: ${effect}`);
    const { channel } = this.#joined;
    const { apiKey } = defaultCatalog().api(api);
    const header = channel.nextHeader();
    const request = codecOf(apiKey, "request", version).encodeFrame(header, body as never);
    this.#pass("request", request);
    try {
      this.#sentAt = performance.now();
      await channel.write(request);
      const response = await channel.read();
      this.#sentAt = undefined;
      if (!this.isOpen) return;
      const time = now();
      if (noteOf)
        this.#dissector.notes.probe = noteOf(
          channel.decode(codecOf(apiKey, "response", version), header.correlationId, response),
        );
      this.#pass("response", response, time);
    } catch (error) {
      if (!(error instanceof KwireError)) throw error;
      this.close({ how: "closed", by: error instanceof ChannelError && error.kind === "silent" ? "client" : "broker" });
    }
  }

  #pass(direction: "request" | "response", bytes: Uint8Array, time = now()): void {
    this.#kafka.connection.sentBytes[direction === "request" ? "client" : "broker"] += bytes.length;
    for (const piece of this.#conversation.push(direction, plainBytes(bytes)))
      if (!this.#kafka.take(piece, time)) throw new KwireError("the response fits no request", { code: "malformed" });
  }
}

/** Microseconds since 1970, from a clock that doesn't jump. */
function now(): number {
  return Math.round((performance.timeOrigin + performance.now()) * 1000);
}
