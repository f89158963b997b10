import { setTimeout as sleep } from "node:timers/promises";
import { KwireError } from "../../core/error/index.ts";
import type { ApiName } from "../../core/messages/index.ts";
import { SOFTWARE } from "../../live/client/index.ts";
import {
  BrokerClient,
  type BrokerSession,
  pickVersion,
  type RequestFields,
  type ResponseFields,
} from "../../live/cluster/index.ts";
import type { Dissector, ProbeNote } from "../../traffic/dissect/index.ts";
import { probeClientId } from "../ledger/index.ts";
import type { Dialer, Joined } from "../reach/index.ts";
import { PATIENCE_MS, waitBriefly } from "./patience.ts";
import { recordSession } from "./recorded-session.ts";

const RECONNECT_MS = 1000;

/** Sends requests to one broker in turn. The probe learns what the responses say from the ledger. */
export class ProbeConnection {
  readonly nodeId: number | undefined;
  /** Whether the latest request got no response. */
  hasFailed = false;
  #isAway = false;
  readonly #closing = new AbortController();
  /** An API that has failed is skipped for as long as its failure took, so that it can't use up the watch. */
  readonly skippedUntil: Map<ApiName, number> = new Map();
  readonly #versions: Joined["versions"];
  readonly #client: BrokerClient;
  #pending: { since: number; annotate: ((response: never) => ProbeNote) | undefined } | undefined;
  #turn: Promise<unknown> = Promise.resolve();

  constructor(first: Joined, dialer: Dialer, dissector: Dissector) {
    const record = (joined: Joined): BrokerSession =>
      recordSession(joined, dissector, (decode) => this.#pending?.annotate?.(decode() as never));
    this.nodeId = first.nodeId;
    this.#versions = first.versions;
    this.#client = new BrokerClient(
      (signal) => dialer.rejoin(first, probeClientId(first.nodeId), signal).then(record),
      record(first),
    );
  }

  /** False while the broker is away. */
  get isOpen(): boolean {
    return !this.#isAway && !this.#closing.signal.aborted;
  }

  /** Whether a request has waited for long. */
  get isOverdue(): boolean {
    return this.#pending !== undefined && performance.now() - this.#pending.since >= PATIENCE_MS / 2;
  }

  /** Whether the probe can use this version of an API, or a later one. */
  supports(api: ApiName, version: number): boolean {
    return (pickVersion(api, this.#versions) ?? -1) >= version;
  }

  /** Sends a request, unless the broker lacks its API. If all tries fail, the ledger has the reason. */
  ask<Api extends ApiName>(
    api: Api,
    body: RequestFields<Api>,
    annotate?: (response: ResponseFields<Api>) => ProbeNote,
  ): Promise<void> {
    if (!this.supports(api, 0)) return Promise.resolve();
    const result = this.#turn.then(async () => {
      const since = performance.now();
      this.hasFailed = !this.isOpen || since < (this.skippedUntil.get(api) ?? 0);
      if (this.hasFailed) return;
      this.#pending = { since, annotate };
      this.hasFailed = !(await this.#tryAsking(api, body));
      this.#pending = undefined;
      if (!this.hasFailed) return;
      const now = performance.now();
      this.skippedUntil.set(api, now + (now - since));
      await waitBriefly(this.#reconnect());
    });
    this.#turn = result.catch(() => {});
    return result;
  }

  close(): void {
    this.#closing.abort();
    this.#client.close();
  }

  /** Returns whether a response came. */
  async #tryAsking<Api extends ApiName>(api: Api, body: RequestFields<Api>): Promise<boolean> {
    try {
      await this.#client.ask(api, body);
      return true;
    } catch (error) {
      if (!(error instanceof KwireError)) throw error;
      if (error.code === "usage") this.close();
      return false;
    }
  }

  /** Tries until the broker responds again, or the probe ends. */
  async #reconnect(): Promise<void> {
    const { signal } = this.#closing;
    this.#isAway = true;
    while (!signal.aborted && !(await this.#tryAsking("ApiVersions", SOFTWARE)))
      await sleep(RECONNECT_MS, undefined, { signal }).catch(() => {});
    this.#isAway = false;
  }
}
