import type { StructValue } from "../../core/layout/index.ts";
import { errorCodes } from "../../core/messages/index.ts";
import { type Bodies, bodiesOf, type Exchange } from "../../traffic/dissect/index.ts";
import { timeOf } from "../../traffic/ledger/index.ts";
import type { BatchTry, SeenTransaction } from "./batch-try.ts";
import type { WriteObserver } from "./write-observer.ts";

type Produce = Bodies<"Produce">;

/** With these errors, a broker may have stored the batch. */
const UNSURE_ERRORS: readonly number[] = [
  errorCodes.REQUEST_TIMED_OUT,
  errorCodes.NOT_ENOUGH_REPLICAS_AFTER_APPEND,
  errorCodes.UNKNOWN_SERVER_ERROR,
];

/** A request that writes batches, or ends a transaction. */
export interface Write {
  correlationId: number;
  /** By {@link placeOf}. */
  batches: Map<string, BatchTry>;
  ending?: { transaction: SeenTransaction; state: "committed" | "aborted" };
}

interface OpenWrite {
  write: Write;
  awaitsBroker: boolean;
  awaitsClient: boolean;
}

/** Names a partition as both a request and its response do. */
export function placeOf(topic: { name?: string; topicId?: string }, index: number): string {
  return `${index} ${topic.name || topic.topicId}`;
}

/** Follows the writes of one connection until both the broker's result and the client's are known. */
export class ConnectionWrites implements WriteObserver {
  /** A batch that it has sent with acks=0. */
  unasked: BatchTry | undefined;
  /** Whether the client can still send and hear. */
  hasClient = true;
  readonly #open: OpenWrite[] = [];
  readonly #onSettled: (write: Write) => void;
  readonly #onEnded: () => void;

  constructor(onSettled: (write: Write) => void, onEnded: () => void) {
    this.#onSettled = onSettled;
    this.#onEnded = onEnded;
  }

  /** The writes that lack a result. */
  get open(): Write[] {
    return this.#open.map(({ write }) => write);
  }

  /** Whether a write is on its way to the broker, or more can come. */
  get isBusy(): boolean {
    return this.hasClient || this.#open.some(({ awaitsBroker }) => awaitsBroker);
  }

  begin(write: Write): void {
    this.#open.push({ write, awaitsBroker: true, awaitsClient: true });
  }

  forwarded(correlationId: number, body: StructValue | undefined): void {
    const open = this.#find(correlationId, "awaitsBroker");
    if (!open) return;
    const { batches, ending } = open.write;
    if (ending?.state === "committed" && ending.transaction.state === "open") ending.transaction.state = "maybe";
    const places = body && placesIn(body as Produce["request"]);
    for (const [place, batch] of batches) {
      if (places?.has(place) ?? true) batch.fate = batch.isUnasked ? "stored" : "maybe";
      if (batch.isUnasked) open.awaitsBroker = false;
    }
    this.#settle(open);
  }

  dropped(correlationId: number): void {
    this.responded(correlationId, undefined);
  }

  responded(correlationId: number, body: StructValue | undefined): void {
    const open = this.#find(correlationId, "awaitsBroker");
    if (!open) return;
    const { batches, ending } = open.write;
    if (ending && body) endTransaction(ending, Number(body.errorCode));
    for (const topic of (body as Produce["response"])?.responses ?? [])
      for (const { index, errorCode, baseOffset } of topic.partitionResponses) {
        const batch = batches.get(placeOf(topic, index));
        if (!batch || UNSURE_ERRORS.includes(errorCode)) continue;
        batch.fate = isSuccess(errorCode) ? "stored" : "not-stored";
        if (errorCode === 0 && baseOffset >= 0n) batch.offset = Number(baseOffset);
      }
    open.awaitsBroker = false;
    this.#settle(open);
  }

  /** Takes an exchange as the client saw it. */
  heard(exchange: Exchange): void {
    const open = this.#find(exchange.correlationId, "awaitsClient");
    if (!open) return;
    const { batches, ending } = open.write;
    const hasArrived = exchange.outcome === "response" && this.hasClient;
    if (ending?.transaction.state === "committed" && hasArrived && exchange.errors.length === 0)
      ending.transaction.isConfirmed = true;
    for (const topic of (hasArrived && bodiesOf(exchange, "Produce").response?.responses) || [])
      for (const { index, errorCode } of topic.partitionResponses) {
        const batch = batches.get(placeOf(topic, index));
        if (!batch) continue;
        batch.isConfirmed = isSuccess(errorCode);
        batch.errorCode = errorCode;
      }
    for (const batch of batches.values()) {
      batch.exchange = exchange.number;
      if (exchange.received || batch.isUnasked) batch.endedAt = timeOf(exchange);
      batch.hasFailedSibling = hasArrived && exchange.errors.length > 0;
    }
    open.awaitsClient = false;
    this.#settle(open);
  }

  clientEnded(): void {
    this.hasClient = false;
  }

  ended(): void {
    for (const { write } of this.#open.splice(0)) this.#onSettled(write);
    this.#onEnded();
  }

  #find(correlationId: number, side: "awaitsBroker" | "awaitsClient"): OpenWrite | undefined {
    return this.#open.find((open) => open.write.correlationId === correlationId && open[side]);
  }

  #settle(open: OpenWrite): void {
    if (open.awaitsBroker || open.awaitsClient) return;
    this.#open.splice(this.#open.indexOf(open), 1);
    this.#onSettled(open.write);
  }
}

function placesIn(request: Produce["request"]): Set<string> {
  return new Set(request?.topicData?.flatMap((topic) => topic.partitionData.map(({ index }) => placeOf(topic, index))));
}

/** A duplicate sequence number means that the log already has the batch. */
function isSuccess(errorCode: number): boolean {
  return errorCode === 0 || errorCode === errorCodes.DUPLICATE_SEQUENCE_NUMBER;
}

function endTransaction({ transaction, state }: NonNullable<Write["ending"]>, errorCode: number): void {
  if (transaction.state === "committed" || transaction.state === "aborted" || UNSURE_ERRORS.includes(errorCode)) return;
  // An abort says nothing about an earlier commit that got no response.
  if (transaction.state === "maybe" && state === "aborted") return;
  transaction.state = errorCode === 0 ? state : "open";
}
