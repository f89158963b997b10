import type { StructValue } from "../../core/layout/index.ts";
import { errorCodes } from "../../core/messages/index.ts";
import { type Bodies, bodiesOf, type Exchange } from "../../traffic/dissect/index.ts";
import { timeOf } from "../../traffic/ledger/index.ts";
import { type BatchTry, stepOf } from "./batch-try.ts";
import type { SeenTransaction } from "./transactions.ts";
import type { WriteObserver } from "./write-observer.ts";

type Produce = Bodies<"Produce">;

/** With these errors, a broker may have done the work. */
const UNSURE_ERRORS: readonly number[] = [
  errorCodes.REQUEST_TIMED_OUT,
  errorCodes.NOT_ENOUGH_REPLICAS_AFTER_APPEND,
  errorCodes.UNKNOWN_SERVER_ERROR,
];

/** A request that writes batches, or ends a transaction. */
export interface Write {
  correlationId: number;
  /** In seconds since 1970. */
  sentAt: number;
  /** By {@link placeOf}. */
  batches: Map<string, BatchTry>;
  ending?: { transaction: SeenTransaction; state: "committed" | "aborted" };
}

/** Gets the results of a connection's writes. */
export interface WriteListener {
  /** Both the broker's result and the client's are known, or never will be. */
  settle(write: Write): void;
  /** The client has left without the response to a write. */
  abandon(write: Write): void;
  end(): void;
}

interface OpenWrite {
  write: Write;
  isForwarded: boolean;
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
  acks0: BatchTry | undefined;
  /** Whether the client can still send and hear. */
  hasClient = true;
  readonly #open: OpenWrite[] = [];
  readonly #listener: WriteListener;

  constructor(listener: WriteListener) {
    this.#listener = listener;
  }

  /** The writes that lack a result. */
  get open(): Write[] {
    return this.#open.map(({ write }) => write);
  }

  /** When the oldest of them was sent. Infinite without one. */
  get waitsSince(): number {
    return this.#open[0]?.write.sentAt ?? Number.POSITIVE_INFINITY;
  }

  /** How many writes are on their way to the broker, or wait for its response. */
  get underwayCount(): number {
    return this.#open.filter(({ awaitsBroker }) => awaitsBroker).length;
  }

  begin(write: Write): void {
    this.#open.push({ write, isForwarded: false, awaitsBroker: true, awaitsClient: true });
  }

  forwarded(correlationId: number, body: StructValue | undefined): void {
    const open = this.#find(correlationId, "awaitsBroker");
    if (!open) return;
    open.isForwarded = true;
    const { batches, ending } = open.write;
    if (ending?.state === "committed" && ending.transaction.state === "open") ending.transaction.state = "maybe";
    const places = body && placesIn(body as Produce["request"]);
    for (const [place, batch] of batches) {
      if (places && !places.has(place)) batch.fate = "not-stored";
      else if (batch.isAcks0) batch.fate = "stored";
      if (batch.isAcks0) open.awaitsBroker = false;
    }
    this.#settle(open);
  }

  dropped(correlationId: number): void {
    const open = this.#find(correlationId, "awaitsBroker");
    if (open) this.#drop(open);
  }

  /** Drops the writes that the tap still holds, because their connection has ended. */
  dropHeld(): void {
    for (const open of this.#open.filter(({ isForwarded }) => !isForwarded)) this.#drop(open);
  }

  responded(correlationId: number, body: StructValue | undefined): void {
    const open = this.#find(correlationId, "awaitsBroker");
    if (!open) return;
    const { batches, ending } = open.write;
    if (ending && body) endTransaction(ending, Number(body.errorCode));
    for (const topic of (body as Produce["response"])?.responses ?? [])
      for (const { index, errorCode, baseOffset } of topic.partitionResponses) {
        const batch = batches.get(placeOf(topic, index));
        if (!batch) continue;
        batch.fate = fateAfter(errorCode, baseOffset);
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
        if (batch.isConfirmed) batch.transaction?.pending.delete(stepOf(batch));
      }
    for (const batch of batches.values()) {
      batch.exchange = exchange.number;
      if (exchange.received || batch.isAcks0) batch.endedAt = timeOf(exchange);
      batch.hasFailedSibling = hasArrived && exchange.errors.length > 0;
    }
    open.awaitsClient = false;
    this.#settle(open);
  }

  clientEnded(): void {
    const unanswered = this.hasClient && this.#open.find(({ awaitsClient }) => awaitsClient);
    this.hasClient = false;
    if (unanswered) this.#listener.abandon(unanswered.write);
  }

  ended(): void {
    for (const { write } of this.#open.splice(0)) this.#listener.settle(write);
    this.#listener.end();
  }

  #find(correlationId: number, side: "awaitsBroker" | "awaitsClient"): OpenWrite | undefined {
    return this.#open.find((open) => open.write.correlationId === correlationId && open[side]);
  }

  #drop(open: OpenWrite): void {
    for (const batch of open.write.batches.values()) batch.fate = "not-stored";
    open.awaitsBroker = false;
    this.#settle(open);
  }

  #settle(open: OpenWrite): void {
    if (open.awaitsBroker || open.awaitsClient) return;
    this.#open.splice(this.#open.indexOf(open), 1);
    this.#listener.settle(open.write);
  }
}

function placesIn(request: Produce["request"]): Set<string> {
  return new Set(request?.topicData?.flatMap((topic) => topic.partitionData.map(({ index }) => placeOf(topic, index))));
}

/** A duplicate sequence number means that the log already has the batch. */
function isSuccess(errorCode: number): boolean {
  return errorCode === 0 || errorCode === errorCodes.DUPLICATE_SEQUENCE_NUMBER;
}

/**
 * A leader that loses its partition after the append responds with an error and the offset. The new one may keep the batch.
 * @source DelayedProduce
 */
function fateAfter(errorCode: number, baseOffset: bigint): BatchTry["fate"] {
  if (isSuccess(errorCode)) return "stored";
  return baseOffset >= 0n || UNSURE_ERRORS.includes(errorCode) ? "maybe" : "not-stored";
}

function endTransaction({ transaction, state }: NonNullable<Write["ending"]>, errorCode: number): void {
  if (transaction.state === "committed" || transaction.state === "aborted" || UNSURE_ERRORS.includes(errorCode)) return;
  // An abort says nothing about an earlier commit that got no response.
  if (transaction.state === "maybe" && state === "aborted") return;
  transaction.state = errorCode === 0 ? state : "open";
}
