import { setTimeout as sleep } from "node:timers/promises";
import { KwireError } from "../../core/error/index.ts";
import { type ApiName, requests } from "../../core/messages/index.ts";
import { ChannelError } from "../client/index.ts";
import { ConnectError } from "../net/index.ts";
import {
  fitToVersion,
  pickVersion,
  type RequestFields,
  type ResponseFields,
  SAFE_VERSIONS,
  type VersionBounds,
} from "./safe-requests.ts";
import type { BrokerSession } from "./session.ts";

/** The pause before each retry of a request. */
const BACKOFF_MS = [0, 500];
/** No retry begins later than this after the call. */
const RETRY_WINDOW_MS = 15_000;
const MAX_THROTTLE_MS = 30_000;
/** After waiting this long in all, a client sends at once. The timeout of each request then limits the wait. */
const MAX_TOTAL_THROTTLE_MS = 60_000;
/** A session is replaced after this share of its lifetime, but not before `MIN_SESSION_MS`. */
const RENEW_SHARE = 0.85;
const MIN_SESSION_MS = 1000;

/** The fields of any response that show a throttle. */
type Throttled = { throttleTimeMs?: number; responses?: unknown[] };

/** Reads from one broker. It opens a new session when the last one has failed, or its login is about to expire. */
export class BrokerClient {
  readonly #connect: (signal: AbortSignal) => Promise<BrokerSession>;
  readonly #closing = new AbortController();
  #session: BrokerSession | undefined;
  /** These times are those of `performance.now`. */
  #renewAt = Number.POSITIVE_INFINITY;
  #throttledUntil = 0;
  #throttleBudgetMs = MAX_TOTAL_THROTTLE_MS;

  /** @param connect must send no more logins after a refusal */
  constructor(connect: (signal: AbortSignal) => Promise<BrokerSession>, first?: BrokerSession) {
    this.#connect = connect;
    if (first) this.#adopt(first);
  }

  /**
   * Sends a request, and repeats it if the broker closes the connection or a quota empties a Fetch response.
   * Wait for it before you send another.
   * @param range replaces the safe versions. A request that can change the cluster is still refused.
   * @throws KwireError `unsupported-field` if the broker has none of the versions, or the last failure
   */
  async ask<Api extends ApiName>(
    api: Api,
    body: RequestFields<Api>,
    range?: VersionBounds,
  ): Promise<ResponseFields<Api>> {
    const deadline = performance.now() + RETRY_WINDOW_MS;
    for (let retries = 0; ; retries++) {
      const mayRetry = (): boolean =>
        retries < BACKOFF_MS.length && Math.max(performance.now(), this.#throttledUntil) < deadline;
      try {
        const response = await this.#send(api, body as object, range ?? SAFE_VERSIONS[api] ?? {});
        const isWithheld = api === "Fetch" && response.throttleTimeMs && response.responses?.length === 0;
        if (!isWithheld || !mayRetry()) return response as ResponseFields<Api>;
      } catch (error) {
        const isClosed = error instanceof ChannelError && error.kind === "closed";
        const isStillAway = error instanceof ConnectError && retries > 0;
        if (!(isClosed || isStillAway) || !mayRetry()) throw error;
        await this.#pause(BACKOFF_MS[retries]!);
      }
    }
  }

  /** Closes the connection for good. A request that still waits fails. */
  close(): void {
    this.#closing.abort(new KwireError("stopped", { code: "usage" }));
    this.#drop();
  }

  async #send(api: ApiName, body: object, range: VersionBounds): Promise<Throttled> {
    await this.#pause(this.#throttledUntil - performance.now());
    if (!this.#session || performance.now() >= this.#renewAt) await this.#renew();
    this.#closing.signal.throwIfAborted();
    const version = pickVersion(api, this.#session!.versions, range);
    if (version === undefined) {
      const wanted = `v${range.lowest ?? 0} ${range.highest ? `to v${range.highest}` : "or later"}`;
      throw new KwireError(`the broker doesn't support ${api} ${wanted}`, { code: "unsupported-field" });
    }
    const fitted = fitToVersion(api, version, body);
    try {
      const response = await this.#session!.exchange(Reflect.get(requests, api as string)(version), fitted);
      if (version >= (SAFE_VERSIONS[api]?.waitsFrom ?? 0) && Number(response.throttleTimeMs) > 0) {
        const waitMs = Math.min(Number(response.throttleTimeMs), MAX_THROTTLE_MS, this.#throttleBudgetMs);
        this.#throttleBudgetMs -= waitMs;
        this.#throttledUntil = performance.now() + waitMs;
      }
      return response as Throttled;
    } catch (error) {
      if (error instanceof KwireError) this.#drop(error);
      throw error;
    }
  }

  /** If no new session can be opened, the old one serves until the broker closes it. */
  async #renew(): Promise<void> {
    this.#renewAt = Number.POSITIVE_INFINITY;
    try {
      this.#adopt(await this.#connect(this.#closing.signal));
    } catch (error) {
      if (!this.#session || !(error instanceof KwireError)) throw error;
    }
  }

  #adopt(session: BrokerSession): void {
    this.#drop();
    this.#session = session;
    if (session.lifetimeMs)
      this.#renewAt = performance.now() + Math.max(RENEW_SHARE * session.lifetimeMs, MIN_SESSION_MS);
    if (this.#closing.signal.aborted) this.#drop();
  }

  #drop(failure?: KwireError): void {
    this.#session?.close(failure);
    this.#session = undefined;
  }

  async #pause(ms: number): Promise<void> {
    const { signal } = this.#closing;
    if (ms > 0) await sleep(ms, undefined, { signal }).catch(() => {});
    signal.throwIfAborted();
  }
}
