import type { StructValue } from "../../core/layout/index.ts";
import type { Bodies, Exchange } from "../../traffic/dissect/index.ts";
import {
  beginEnd,
  type EndRequest,
  finishEnd,
  type Partition,
  responseFinder,
  setFate,
  topicKeyOf,
  type WriteTry,
} from "../ledger/index.ts";
import { stepOf } from "./records/abort-reasons.ts";
import type { WatchedBatch } from "./records/watched-try.ts";
import type { WriteObserver } from "./write-observer.ts";

type Produce = Bodies<"Produce">;

/** A request that writes batches, or ends a transaction. */
export interface Write {
  correlationId: number;
  /** In seconds since 1970. */
  sentAt: number;
  batches: WatchedBatch[];
  ending?: EndRequest | undefined;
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

/** Sets what the broker did with the writes of one connection, and follows them until the client's result is known too. */
export class ConnectionWrites implements WriteObserver {
  /** A batch that it has sent with acks=0. */
  acks0: WriteTry | undefined;
  /** Whether the client can still send and hear. */
  hasClient = true;
  /** For each partition, the batch that stands for the later ones like it. */
  readonly models: Map<Partition, WatchedBatch> = new Map();
  readonly #open: OpenWrite[] = [];
  readonly #listener: WriteListener;

  constructor(listener: WriteListener) {
    this.#listener = listener;
  }

  /** When the oldest write without a result was sent. Infinite without one. */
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
    if (ending?.transaction) beginEnd(ending.transaction, ending.end);
    const isPassedOn = body && finderIn(body as Produce["request"]);
    for (const { write } of batches) {
      if (isPassedOn && !isPassedOn(write)) write.fate = "not-stored";
      else if (write.acks === 0) write.fate = "stored";
      if (write.acks === 0) open.awaitsBroker = false;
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
    if (ending?.transaction && body) finishEnd(ending.transaction, ending.end, Number(body.errorCode));
    const responseTo = responseFinder(ending ? undefined : (body as Produce["response"]));
    for (const { write } of batches) {
      const response = responseTo(write);
      if (response) setFate(write, response);
    }
    open.awaitsBroker = false;
    this.#settle(open);
  }

  /** Takes an exchange as the client saw it, after the ledger has. */
  heard(exchange: Exchange): void {
    const open = this.#find(exchange.correlationId, "awaitsClient");
    if (!open) return;
    const { batches, ending } = open.write;
    const hasArrived = exchange.outcome === "response" && this.hasClient;
    if (ending?.end === "committed" && ending.transaction?.state === "committed")
      ending.transaction.isConfirmed ||= hasArrived && exchange.errors.length === 0;
    for (const { write, trouble } of batches) {
      if (exchange.received && !this.hasClient) Object.assign(write, { heard: "nothing", hasFailedSibling: false });
      if (write.heard === "success") trouble?.pending.delete(stepOf(write));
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
    for (const batch of open.write.batches) batch.write.fate = "not-stored";
    open.awaitsBroker = false;
    this.#settle(open);
  }

  #settle(open: OpenWrite): void {
    if (open.awaitsBroker || open.awaitsClient) return;
    this.#open.splice(this.#open.indexOf(open), 1);
    this.#listener.settle(open.write);
  }
}

/** Returns a function that says whether a request has a try. */
function finderIn(request: Produce["request"]): (write: WriteTry) => boolean {
  const places = new Set(
    request?.topicData?.flatMap((topic) => topic.partitionData.map(({ index }) => `${index} ${topicKeyOf(topic)}`)),
  );
  return ({ partition, topicKey }) => places.has(`${partition.index} ${topicKey}`);
}
