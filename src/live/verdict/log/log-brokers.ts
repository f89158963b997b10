import { defaultCatalog } from "../../../core/catalog/index.ts";
import { KwireError } from "../../../core/error/index.ts";
import { requests } from "../../../core/messages/index.ts";
import type { Bodies } from "../../../traffic/dissect/index.ts";
import type { LogAccess, LogApi, LogConnection } from "./log-access.ts";

/** The versions that have topic names. Before v4, Metadata can create a topic. */
const VERSIONS: Record<LogApi, readonly [lowest: number, highest: number]> = {
  Metadata: [4, 12],
  ListOffsets: [1, 7],
  Fetch: [4, 12],
  OffsetFetch: [2, 7],
};

type ResponseOf<Api extends LogApi> = NonNullable<Bodies<Api>["response"]>;

/** The verdict's own connections to a cluster, by address. */
export class LogBrokers {
  readonly access: LogAccess;
  /** The advertised address of each node ID. */
  nodes: Map<number, string> = new Map();
  /** The addresses to ask for Metadata. One that fails goes to the end. */
  readonly #candidates: Set<string>;
  readonly #open = new Map<string, LogConnection>();

  /** @param known the addresses that clients were told about, in case the first broker is down */
  constructor(access: LogAccess, known: Iterable<string>) {
    this.access = access;
    this.#candidates = new Set([...access.seeds, ...known]);
  }

  /**
   * Sends a request. Wait for it before you send another to the same address.
   * @throws KwireError
   */
  async ask<Api extends LogApi>(
    address: string,
    api: Api,
    bodyOf: (version: number) => object,
  ): Promise<ResponseOf<Api>> {
    const connection = this.#open.get(address) ?? (await this.access.connect(address));
    this.#open.set(address, connection);
    const [lowest, highest] = VERSIONS[api];
    const version = connection.versionsOf(api).findLast((own) => own >= lowest && own <= highest);
    if (version === undefined)
      throw new KwireError(`the broker doesn't support ${api} v${lowest} to v${highest}`, {
        code: "unsupported-field",
      });
    try {
      const codec = requests[api as "Metadata"](version as 12);
      return (await connection.ask(codec, bodyOf(version))) as unknown as ResponseOf<Api>;
    } catch (error) {
      connection.close();
      this.#open.delete(address);
      throw error;
    }
  }

  /**
   * Asks the first broker that responds about some topics.
   * @throws KwireError the first error, if none of three responds
   */
  async metadata(names: readonly string[]): Promise<ResponseOf<"Metadata">> {
    const body = { topics: names.map((name) => ({ name })), allowAutoTopicCreation: false };
    let failure: unknown;
    for (const address of [...this.#candidates].slice(0, 3))
      try {
        return await this.ask(address, "Metadata", () => body);
      } catch (error) {
        if (!(error instanceof KwireError)) throw error;
        failure ??= error;
        this.#candidates.delete(address);
        this.#candidates.add(address);
      }
    throw failure;
  }

  close(): void {
    for (const connection of this.#open.values()) connection.close();
  }
}

/** Says that a broker has refused a request. */
export function refusalOf(errorCode: number): string {
  return `the broker responds with ${defaultCatalog().findError(errorCode)?.name ?? `error ${errorCode}`}`;
}
