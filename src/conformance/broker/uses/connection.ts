import { defaultCatalog } from "../../../core/catalog/index.ts";
import { KwireError } from "../../../core/error/index.ts";
import { type ApiName, errorCodes } from "../../../core/messages/index.ts";
import { Reader } from "../../../core/wire/index.ts";
import { type ApiVersionsBody, type Channel, outgoingOf } from "../../../live/client/index.ts";
import { socketFailureOf } from "../../../live/net/index.ts";
import type { Body } from "../check.ts";
import { type BrokerReply, readReply } from "../exchange.ts";
import { requestFrame } from "../request-frame.ts";
import { type UseClock, UseProblem } from "./problem.ts";
import type { WireProfile } from "./profile.ts";

/** A broker responds to these when the other members are ready, so a client waits for minutes. */
const WAITING_APIS: readonly ApiName[] = ["JoinGroup", "SyncGroup"];
/** A longer throttle holds a client up for longer than its own timeout. */
const MAX_THROTTLE_MS = 30_000;
const ERROR_CODE_AT = 8;

/** One connection of an imitated client. Its requests take turns. */
export class ImitatedConnection {
  /** Whether it has failed, so that the next request needs another one. */
  isBroken = false;
  readonly #channel: Channel;
  readonly #profile: WireProfile;
  readonly #clientId: string;
  readonly #clock: UseClock;
  #correlationId = 0;
  #lastTurn: Promise<unknown> = Promise.resolve();

  constructor(channel: Channel, profile: WireProfile, clientId: string, clock: UseClock) {
    this.#channel = channel;
    this.#profile = profile;
    this.#clientId = clientId;
    this.#clock = clock;
  }

  /** Sends a request, and returns its response. */
  async send(api: ApiName, version: number, body: Body): Promise<Body> {
    return this.#read(api, version, await this.#exchange(api, version, body));
  }

  /** Asks for the broker's versions, and steps down if the broker refuses the request's own. */
  async askVersions(highest: number, body: Body): Promise<ApiVersionsBody> {
    for (let version = highest; ; ) {
      const exchanged = await this.#exchange("ApiVersions", version, body);
      const { bytes, frame, fault } = exchanged.reply;
      const errorCode = bytes && bytes.length >= ERROR_CODE_AT + 2 ? new Reader(bytes, ERROR_CODE_AT).int16() : 0;
      if (errorCode !== errorCodes.UNSUPPORTED_VERSION || version === 0)
        return this.#read("ApiVersions", version, exchanged) as ApiVersionsBody;
      if (fault && this.#profile.habits.includes("decodesLikeKafka"))
        throw new UseProblem("unclear", `the refusal of ApiVersions v${version} isn't in v0`, { api: "ApiVersions" });
      const { apiKey } = defaultCatalog().api("ApiVersions");
      const named = fault
        ? 0
        : (frame!.body as Body).apiKeys.find((entry: Body) => entry.apiKey === apiKey)?.maxVersion;
      const next = this.#profile.habits.includes("stepsDownVersions") ? version : (named ?? 0);
      version = Math.max(0, Math.min(version - 1, next));
    }
  }

  close(): void {
    this.isBroken = true;
    this.#channel.close();
  }

  #exchange(api: ApiName, version: number, body: Body): Promise<{ reply: BrokerReply; waitedMs: number }> {
    const turn = this.#lastTurn.then(async () => {
      const header = { correlationId: ++this.#correlationId, clientId: this.#clientId };
      const request = outgoingOf(requestFrame(api, version, header, { ...this.#profile.values[api], ...body }));
      const sentAt = Date.now();
      await this.#channel.write(request.bytes);
      const reply = await readReply(this.#channel, [request], Math.max(1, this.#clock.deadline - sentAt));
      return { reply, waitedMs: Date.now() - sentAt };
    });
    this.#lastTurn = turn.catch(() => {});
    return turn.catch((error) => {
      throw error instanceof KwireError ? new UseProblem("unclear", error.reason, { api, version }) : error;
    });
  }

  #read(api: ApiName, version: number, { reply, waitedMs }: { reply: BrokerReply; waitedMs: number }): Body {
    const { frame, fault, missing } = reply;
    const fail = (cell: UseProblem["cell"], text: string, retry?: "reconnect"): UseProblem => {
      this.close();
      return new UseProblem(cell, `${api} v${version} ${text}`, { api, version, ...(retry && { retry }) });
    };
    if (missing?.kind === "closed") {
      const mayStepDown = api === "ApiVersions" && version > 0 && this.#profile.habits.includes("stepsDownAfterReset");
      const isReset = mayStepDown && socketFailureOf(missing.cause) === "reset";
      throw fail(isReset ? "unclear" : "stops", `${isReset ? "resets" : "closes"} the connection`, "reconnect");
    }
    if (missing) {
      const hasLasted = waitedMs >= this.#clock.lastingMs && !WAITING_APIS.includes(api);
      throw fail(hasLasted ? "stops" : "unclear", `gets no response within ${Math.round(waitedMs / 1000)} s`);
    }
    // Clients ignore bytes after the last field.
    if (fault && frame?.error?.code !== "leftover") {
      const isRefused = fault.kind !== "content" && this.#profile.habits.includes("decodesLikeKafka");
      const place = fault.field ? ` at \`${fault.field}\`` : "";
      throw fail(isRefused ? "stops" : "unclear", `gets a response that doesn't decode${place}: ${fault.reason}`);
    }
    const body: Body = frame!.body;
    if (body.throttleTimeMs > MAX_THROTTLE_MS)
      throw fail("unclear", `has a \`throttleTimeMs\` of ${body.throttleTimeMs}`);
    return body;
  }
}
