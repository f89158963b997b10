import { defaultCatalog } from "../../core/catalog/index.ts";
import { type Blindspot, type Filter, matcherOf, timeMatcher } from "../../traffic/analysis/index.ts";
import {
  type ClientConnection,
  type CopyNote,
  carriesMetadata,
  commentOf,
  type Exchange,
  messagesOf,
  type TopicNames,
  type TrafficEvent,
  visitEntries,
} from "../../traffic/dissect/index.ts";
import { BatchBlanker } from "./blanked-batches.ts";
import { CopiedConnection, type CopyTarget } from "./copied-connection.ts";
import { copiedFrame } from "./copied-frame.ts";
import { commentBlock, fileHead } from "./pcapng-blocks.ts";
import { StepQueue } from "./step-queue.ts";

/** Options of a copy. */
export interface CopyOptions {
  /** The names that the source of the events fills. */
  names: TopicNames;
  keepsRecords: boolean;
  /** The addresses and times that the copy covers. */
  scope: Pick<Filter, "address" | "since" | "until">;
  /** What further filters leave out of that. */
  leftOut: CopyNote["leftOut"];
  /** Gets the file piece by piece. */
  write(bytes: Uint8Array): void;
}

/**
 * Writes exchanges of a capture as pcapng: without TLS, without secrets, and by default without the content of records.
 * The events must have their bytes, and be read with the default catalogue.
 */
export class CaptureCopy {
  exchanges = 0;
  connections = 0;
  /** Messages whose size has changed. */
  resizedCount = 0;
  readonly batches: BatchBlanker = new BatchBlanker();
  readonly #options: CopyOptions;
  readonly #target: CopyTarget;
  readonly #hasAddress: (row: Exchange) => boolean;
  readonly #open = new Map<number, CopiedConnection>();
  /** The topic IDs whose names are in the copy. */
  readonly #named = new Set<string>();
  /** Leaves out the last exchange, unless it was copied. */
  #settle: (() => void) | undefined;

  constructor(options: CopyOptions) {
    const { scope, write } = options;
    const leftOut = options.leftOut ?? (scope.address && "clients");
    this.#options = options;
    this.#target = {
      queue: new StepQueue(),
      write,
      isInTime: timeMatcher(scope),
      leftOut,
      hasStandIns: !options.keepsRecords,
    };
    this.#hasAddress = matcherOf({ address: scope.address });
    write(fileHead());
  }

  /** Takes every event of the capture. */
  observe(event: TrafficEvent): void {
    this.end();
    if ("exchange" in event) {
      const { exchange } = event;
      const copied = this.#open.get(exchange.connection.id)!;
      if (event.kind === "request") return copied.request(exchange);
      copied.end(exchange);
      this.#settle = () => copied.leaveOut(exchange);
      return;
    }
    const { connection, time } = event;
    const copied = this.#open.get(connection.id) ?? new CopiedConnection(this.#target, connection, time);
    if (event.kind === "opened") return void this.#open.set(connection.id, copied);
    this.#open.delete(connection.id);
    if (this.#keepsIdle(connection, time)) copied.keep(connection, event.kind === "refused" ? event.how : "accepted");
    if (copied.isKept) this.connections++;
    if (!copied.isKept) copied.drop();
    else if (event.kind === "closed") copied.close(connection, event);
  }

  /** Copies the exchange of the last event. */
  add(exchange: Exchange): void {
    const { keepsRecords } = this.#options;
    // The records of a cluster's metadata have passwords and SCRAM credentials.
    const blanker = keepsRecords && !carriesMetadata(exchange) ? undefined : this.batches;
    const frames = messagesOf(exchange).map((message) => {
      const frame = copiedFrame(exchange, message, blanker);
      if (!message.isTruncated && frame.length !== message.frame!.bytes.length) this.resizedCount++;
      return frame;
    });
    this.exchanges++;
    this.#open.get(exchange.connection.id)!.copy(exchange, frames, this.#newNamesIn(exchange));
  }

  /** Writes what still waits. Call it after the last event. */
  end(): void {
    this.#settle?.();
    this.#settle = undefined;
  }

  /** Notes at the copy's end whether the original had traffic that can hide a client. Otherwise the copy could pass. */
  noteUnread(notRead: readonly Blindspot[]): void {
    if (notRead.some(({ mayHideClient }) => mayHideClient))
      this.#options.write(commentBlock(commentOf({ hadUnreadTraffic: true })));
  }

  /** Whether a connection belongs to the copy even without an exchange, as one that a broker refuses does. */
  #keepsIdle({ client, broker, hasStart }: ClientConnection, time: number): boolean {
    if (this.#options.leftOut || !hasStart || !this.#target.isInTime(time)) return false;
    return this.#hasAddress({ client: client.text, broker: broker.text } as Exchange);
  }

  /** Returns notes with the names of topic IDs, because the copy may lack the messages that have both. */
  #newNamesIn(exchange: Exchange): CopyNote[] {
    const notes: CopyNote[] = [];
    const topic = (name: string | undefined, topicId: string | undefined): undefined => {
      if (topicId === undefined || this.#named.has(topicId)) return;
      const known = this.#options.names.find(topicId);
      if (known !== undefined) this.#named.add(topicId);
      if (known !== undefined && name === undefined) notes.push({ topicId, topic: known });
    };
    for (const { layout, value } of messagesOf(exchange))
      if (layout) visitEntries(defaultCatalog(), layout.struct, value, { topic });
    return notes;
  }
}
