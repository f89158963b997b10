import { PairMap } from "../../../core/collections/index.ts";
import { errorCodes } from "../../../core/messages/index.ts";
import type { Exchange } from "../../../traffic/dissect/index.ts";
import type { SeenClient } from "../connections/clients.ts";
import { isUnheard, timeOf } from "../measures/occurrences.ts";
import { Series } from "../measures/series.ts";
import type { Partition } from "../partitions/partition.ts";
import type { Partitions } from "../partitions/partitions.ts";
import type { StoredRange } from "../partitions/stored-ranges.ts";
import { type OffsetReuse, Reuses } from "./reuses.ts";
import { isIdempotent, type WriteTry } from "./write-try.ts";

/** A client that writes to a partition. Its numbers count records. */
export interface PartitionWriter {
  client: SeenClient;
  partition: Partition;
  /** Each retry counts again. */
  sent: number;
  bytes: number;
  /** A retry that gets the same offsets counts once. */
  confirmed: number;
  /** False if kwire couldn't count some records, or couldn't tell whether they were a retry. */
  isExact: boolean;
  /** The total over time of those with acks=0, which get no response. */
  acks0: Series | undefined;
  first: number;
  last: number;
  /** The last batch that was stored, if it has a producer ID. */
  latest: WriteTry | undefined;
}

const MAX_WRITERS = 20_000;
/** All partitions share this many ranges, but each has between the next two numbers. */
const MAX_RANGES = 50_000;
const FEWEST_RANGES = 8;
const MOST_RANGES = 512;
/** A mock of a broker gives offset 0 to every batch. Each would otherwise begin a new log, until the ledger is full. */
const MAX_RENEWALS = 20;

/** Counts what producers send and get confirmed, and checks that no offset is given out twice. */
export class Writes {
  readonly all: PairMap<Partition, SeenClient, PartitionWriter> = new PairMap(MAX_WRITERS);
  readonly #reuses: Reuses;
  readonly #partitions: Partitions;

  constructor(partitions: Partitions) {
    this.#partitions = partitions;
    this.#reuses = new Reuses(partitions);
  }

  /** The reuses of offsets that may have hit confirmed records. */
  get reuses(): OffsetReuse[] {
    return this.#reuses.all.filter(({ records, isExact, isFork }) => records > 0 || !isExact || isFork);
  }

  /** Whether reuses were left out. */
  get isFull(): boolean {
    return this.#reuses.isFull;
  }

  of(partition: Partition, client: SeenClient): PartitionWriter {
    return this.all.at(partition, client, newWriter);
  }

  /**
   * Takes a batch that has its result, whatever that is.
   * @param isPlaced whether the client's response has its offset
   */
  send(write: WriteTry, isPlaced: boolean): void {
    const { partition, client, broker, head, sentAt, acks, exchange } = write;
    const writer = this.of(partition, client);
    writer.sent += head.count;
    writer.bytes += head.size;
    writer.first ||= sentAt;
    writer.last = Math.max(writer.last, sentAt);
    this.#addUnplaced(write, isPlaced);
    if (write.heard === "success" && !isPlaced) confirmUnplaced(write, writer);
    if (write.errorCode === errorCodes.NOT_LEADER_OR_FOLLOWER) partition.leaders.resign(broker);
    if (acks !== 0) return;
    writer.acks0 ??= new Series();
    writer.acks0.add(sentAt, (writer.acks0.last ?? 0) + head.count, exchange);
  }

  /** Takes a batch that a broker has stored at an offset. */
  store(write: WriteTry, offset: number, exchange: Exchange): void {
    const { client, head, identity, connection, sentAt, acks } = write;
    const range: StoredRange = {
      start: offset,
      end: offset + head.count,
      records: head.count,
      confirmed: isUnheard(exchange) ? 0 : head.count,
      identity,
      timestamp: head.baseTimestamp,
      client,
      acks,
      broker: exchange.broker,
      connection,
      sentAt,
      confirmedAt: timeOf(exchange),
      lastConfirmedAt: timeOf(exchange),
      exchange: exchange.number,
    };
    const earlier = write.partition.stored.find(range.start, range.end);
    const writer = this.of(write.partition, client);
    if (earlier && isRetry(write, range, earlier)) return confirmAgain(writer, range, earlier);
    if (earlier && mayBeMergedRetry(write, earlier, writer)) return skipMergedRetry(write, range, earlier, writer);
    const owner = this.of(this.#place(write, range, earlier, exchange), client);
    owner.confirmed += range.confirmed;
    if (isIdempotent(write)) owner.latest = write;
  }

  /** Puts a new batch into its log, and returns that log. */
  #place(write: WriteTry, range: StoredRange, earlier: StoredRange | undefined, exchange: Exchange): Partition {
    let { partition } = write;
    const { last } = partition.stored;
    const isRetriable = isIdempotent(write);
    const isFill = earlier !== undefined && fillsHole(range, earlier, isRetriable);
    // Only a retry can get an offset below a batch that was confirmed before it was sent.
    const isBehind = !isRetriable && last !== undefined && last.start >= range.end && last.confirmedAt < range.sentAt;
    const isReuse = earlier ? !isFill : isBehind;
    if (isReuse && partition.renewals >= MAX_RENEWALS) {
      partition.hasUnsureRecords = true;
      partition.isEndInDoubt = true;
      return partition;
    }
    // A late response can come from a log that has been truncated since. Its batch may or may not be in the new one.
    if ((earlier && isReuse && isOlder(range, earlier)) || partition.isOutdated(exchange)) {
      partition.hasUnsureRecords ||= range.confirmed > 0;
      return partition;
    }
    // A late retry in a merged range looks the same as the first batch after a truncation.
    partition.hasUnsureRecords ||= isFill && range.sentAt > earlier.lastConfirmedAt;
    if (partition.leaders.add(range)) this.#reuses.fork(partition, range);
    if (isReuse) partition = this.#reuses.cut(partition, range, isRetriable, exchange);
    else partition.checkAppend(range.start, isRetriable, exchange);
    this.#reuses.follow(partition, range);
    const share = Math.floor(MAX_RANGES / this.#partitions.all.length);
    partition.stored.add(range, Math.min(Math.max(share, FEWEST_RANGES), MOST_RANGES));
    partition.reach(range.end, exchange);
    return partition;
  }

  /** Notes the offsets that a batch may take without a response that shows them. */
  #addUnplaced({ partition, broker, head, sentAt, fate }: WriteTry, isPlaced: boolean): void {
    if (fate === "not-stored") return;
    // The marker of a transaction can come at any later time.
    if (head.isTransactional) partition.leaders.addUnplaced("", 1, Number.POSITIVE_INFINITY);
    if (isPlaced) return;
    partition.leaders.addUnplaced(broker, head.count, sentAt);
    this.#reuses.doubt(partition, broker, sentAt);
  }
}

function newWriter(partition: Partition, client: SeenClient): PartitionWriter {
  const counts = { sent: 0, bytes: 0, confirmed: 0 };
  return { client, partition, ...counts, isExact: true, acks0: undefined, first: 0, last: 0, latest: undefined };
}

/** Counts a batch that was confirmed without an offset, as DUPLICATE_SEQUENCE_NUMBER does for a retry. */
function confirmUnplaced({ head }: WriteTry, writer: PartitionWriter): void {
  const latest = writer.latest?.head;
  const isSameProducer = latest?.producerId === head.producerId && latest.producerEpoch === head.producerEpoch;
  // Its first try may have been counted.
  if (isSameProducer && head.baseSequence <= latest.baseSequence) writer.isExact = false;
  else writer.confirmed += head.count;
}

/** Whether a batch is a retry that got the offsets of its first try. */
function isRetry(write: WriteTry, range: StoredRange, earlier: StoredRange): boolean {
  if (earlier.identity !== range.identity || earlier.start !== range.start || earlier.end !== range.end) return false;
  // Without idempotence, a broker stores a retry at new offsets. But a capture can have both sides of a proxy.
  return isIdempotent(write) || (earlier.broker !== range.broker && earlier.timestamp === range.timestamp);
}

/** Counts a retry if its producer didn't hear the response to the first try. */
function confirmAgain(writer: PartitionWriter, range: StoredRange, earlier: StoredRange): void {
  writer.confirmed += Math.max(range.confirmed - earlier.confirmed, 0);
  earlier.confirmed = Math.max(earlier.confirmed, range.confirmed);
}

/** Whether a batch may be a retry whose first try has been merged with other batches. */
function mayBeMergedRetry(write: WriteTry, earlier: StoredRange, { latest }: PartitionWriter): boolean {
  if (earlier.identity !== undefined || !isIdempotent(write)) return false;
  const { producerId, producerEpoch, baseSequence } = write.head;
  if (latest?.head.producerId !== producerId) return true;
  return producerEpoch <= latest.head.producerEpoch && baseSequence <= latest.head.baseSequence;
}

/** Leaves such a batch out. The count stays exact only if its first try was surely confirmed. */
function skipMergedRetry(write: WriteTry, range: StoredRange, earlier: StoredRange, writer: PartitionWriter): void {
  const isKnown = writer.latest?.head.producerId === write.head.producerId;
  if (isKnown && earlier.broker === range.broker && earlier.confirmed === earlier.end - earlier.start) return;
  writer.isExact = false;
  write.partition.isEndInDoubt = true;
  if (!isKnown) writer.latest = write;
}

/** A response that was overtaken can fall into a merged range. So can the response to a retry. */
function fillsHole(range: StoredRange, earlier: StoredRange, mayBeRetry: boolean): boolean {
  const isInside = range.start > earlier.start && range.end < earlier.end;
  const hasRoom = earlier.records + range.records <= earlier.end - earlier.start;
  return isInside && hasRoom && (mayBeRetry || range.sentAt <= earlier.lastConfirmedAt);
}

/** After a lost packet, an exchange can be read much later than newer ones. */
function isOlder(range: StoredRange, other: StoredRange): boolean {
  return range.sentAt < other.sentAt || range.confirmedAt < other.lastConfirmedAt;
}
