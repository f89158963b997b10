import { KwireError } from "../../core/error/index.ts";
import type { ApiName } from "../../core/messages/index.ts";
import type { Dissector, ProbeNote } from "../../traffic/dissect/index.ts";
import { probeClientId } from "../../traffic/ledger/index.ts";
import {
  BrokerClient,
  type BrokerSession,
  pickVersion,
  type RequestFields,
  type ResponseFields,
} from "../cluster/index.ts";
import type { Dialer, Joined } from "../reach/index.ts";
import { recordSession } from "./recorded-session.ts";

/** A sample waits this long for a slow broker, which then joins a later one. */
export const PATIENCE_MS = 2000;

/** Sends requests to one broker in turn. The probe learns what the responses say from the ledger. */
export class ProbeConnection {
  readonly nodeId: number | undefined;
  isOpen = true;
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

  /** Whether a request has waited for long. */
  get isOverdue(): boolean {
    return this.#pending !== undefined && performance.now() - this.#pending.since >= PATIENCE_MS / 2;
  }

  /** Whether the probe can use this version of an API, or a later one. */
  supports(api: ApiName, version: number): boolean {
    return (pickVersion(api, this.#versions) ?? -1) >= version;
  }

  /** Sends a request, unless the broker lacks its API. If all tries fail, it closes, and the ledger has the reason. */
  ask<Api extends ApiName>(
    api: Api,
    body: RequestFields<Api>,
    annotate?: (response: ResponseFields<Api>) => ProbeNote,
  ): Promise<void> {
    if (!this.supports(api, 0)) return Promise.resolve();
    const result = this.#turn.then(async () => {
      this.#pending = { since: performance.now(), annotate };
      await this.#client.ask(api, body).catch((error) => {
        if (!(error instanceof KwireError)) throw error;
        this.close();
      });
      this.#pending = undefined;
    });
    this.#turn = result.catch(() => {});
    return result;
  }

  close(): void {
    this.isOpen = false;
    this.#client.close();
  }
}
