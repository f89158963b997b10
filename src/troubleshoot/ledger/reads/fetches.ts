import { BoundedMap, PairMap } from "../../../core/collections/index.ts";
import { errorCodes } from "../../../core/messages/index.ts";
import { type Bodies, bodiesOf, type Exchange, followerIdOf } from "../../../traffic/dissect/index.ts";
import type { SeenClient } from "../connections/clients.ts";
import type { OpenConnection } from "../connections/connections.ts";
import type { Assignments } from "../groups/assignments.ts";
import type { Groups } from "../groups/groups.ts";
import { isUnheard, Occurrences, timeOf } from "../measures/occurrences.ts";
import type { Partition } from "../partitions/partition.ts";
import type { Partitions, TopicEntry } from "../partitions/partitions.ts";
import type { Deliveries } from "../writes/deliveries.ts";
import { countFetched, type FetchedRecords, findNextRecord, type OffsetSpan } from "./fetched-records.ts";
import { PartitionReader, type ShareCounts } from "./partition-reader.ts";
import { type RecordFetch, Rewinds } from "./rewinds.ts";
import { acknowledgementReader, acquisitionsIn, type ShareFetchResponse } from "./share-messages.ts";
import { type Acknowledgement, type Acquisition, SharedRecords, type ShareRange } from "./shared-records.ts";

type FetchRequest = NonNullable<Bodies<"Fetch">["request"]>;
type FetchedPartition = NonNullable<Bodies<"Fetch">["response"]>["responses"][number]["partitions"][number];

/** Gets each partition of a response, with the offset up to which its reader may read. */
type FetchListener = (
  reader: PartitionReader,
  fetched: FetchedRecords | undefined,
  end: number,
  exchange: Exchange,
) => void;

/** Gets what the members of share groups do with their records. */
interface ShareListener {
  /** @param earlier what these offsets were before, as far as they had been delivered */
  addAcquired(shared: SharedRecords, reader: PartitionReader, acquisition: Acquisition, earlier: ShareRange[]): void;
  addAcknowledged(shared: SharedRecords, acknowledgement: Acknowledgement, hasFinished: boolean): void;
}

const MAX_READERS = 20_000;
const MAX_UNNAMED = 8;
/** @source KIP-227 */
const FINAL_EPOCH = -1;
const MAX_SHARE_RANGES = 100_000;

/** Reads what consumers, share consumers and followers fetch. */
export class Readers {
  readonly all: PairMap<Partition, SeenClient, PartitionReader> = new PairMap(MAX_READERS);
  /** The repeated fetches of each group. */
  readonly groupRewinds: PairMap<Partition, string, Rewinds> = new PairMap(MAX_READERS);
  /** What each share group has acquired and acknowledged. */
  readonly shared: PairMap<Partition, string, SharedRecords> = new PairMap(MAX_READERS);
  readonly listeners: FetchListener[] = [];
  shareListener: ShareListener | undefined;
  readonly #shareRanges = { left: MAX_SHARE_RANGES };
  /** The readers of a share group share one string for its ID, however long that is. */
  readonly #groups = new BoundedMap<string, string>(MAX_READERS);
  /** The readers of topics without a name, by their client and the partition's number. */
  readonly #unnamed = new PairMap<SeenClient, number, PartitionReader[]>(MAX_READERS);
  readonly #partitions: Partitions;
  readonly #deliveries: Deliveries;
  readonly #members: Groups;
  readonly #assignments: Assignments;

  constructor(partitions: Partitions, deliveries: Deliveries, groups: Groups, assignments: Assignments) {
    this.#members = groups;
    this.#assignments = assignments;
    this.#partitions = partitions;
    this.#deliveries = deliveries;
  }

  /** The first readers of a client for a partition's number, in topics that had no name when it began to read them. */
  unnamed(client: SeenClient, index: number): readonly PartitionReader[] {
    return this.#unnamed.get(client, index) ?? [];
  }

  /** Returns whether the response has records. */
  addFetch(exchange: Exchange, client: SeenClient, connection: OpenConnection): boolean {
    const { request, response } = bodiesOf(exchange, "Fetch");
    if (!request) return false;
    const follower = followerIdOf(exchange);
    const closesSession = request.sessionEpoch === FINAL_EPOCH && request.topics.length === 0;
    if (!closesSession) client.lastFetch = Math.max(client.lastFetch, timeOf(exchange));
    for (const topic of request.topics)
      for (const { partition, fetchOffset } of topic.partitions)
        if (follower < 0) this.#at(topic, partition, client).ask(Number(fetchOffset), exchange, connection);
        else this.#partitions.at(topic, partition).addFollower(follower, Number(fetchOffset), exchange);
    let hasRecords = false;
    for (const topic of response?.responses ?? [])
      for (const entry of topic.partitions) {
        const partition = this.#partitions.at(topic, entry.partitionIndex);
        hasRecords ||= !!entry.records?.length;
        if (entry.errorCode === 0) partition.addWatermark(Number(entry.highWatermark), exchange);
        if (follower >= 0) continue;
        const reader = this.all.at(partition, client, this.#newReader);
        this.#addEntry(reader, request, entry, exchange, connection);
      }
    return hasRecords;
  }

  /** Takes ShareFetch and ShareAcknowledge. Returns whether the response has records. */
  addShared(exchange: Exchange, client: SeenClient): boolean {
    const { request, response } = bodiesOf(exchange, "ShareFetch");
    const acknowledging = request ?? bodiesOf(exchange, "ShareAcknowledge").request;
    const id = acknowledging?.groupId;
    if (!id) return false;
    const group = this.#groups.at(id, () => id);
    if (!this.#groups.has(id)) {
      this.all.isFull = true;
      return false;
    }
    const readerAt = (topic: TopicEntry, index: number): PartitionReader & { share: ShareCounts } => {
      const reader = this.#at(topic, index, client);
      reader.share ??= { group, accepted: 0, rejected: 0, redeliveries: new Occurrences(), worst: undefined };
      return reader as PartitionReader & { share: ShareCounts };
    };
    const sharedAt = (topic: TopicEntry, index: number): SharedRecords => {
      const shared = this.#sharedAt(topic, index, group);
      if (!this.all.isFull) shared.clients.add(client);
      return shared;
    };
    const listAcknowledgements = acknowledgementReader(exchange);
    for (const topic of acknowledging.topics)
      for (const { partitionIndex, acknowledgementBatches } of topic.partitions) {
        const { share } = readerAt(topic, partitionIndex);
        const shared = sharedAt(topic, partitionIndex);
        for (const acknowledgement of listAcknowledgements(topic.topicId, partitionIndex, acknowledgementBatches)) {
          const { start, end, type, result } = acknowledgement;
          if (result === "confirmed" && type === "accept") share.accepted += end - start;
          if (result === "confirmed" && type === "reject") share.rejected += end - start;
          const hasFinished = shared.acknowledge(acknowledgement);
          this.shareListener?.addAcknowledged(shared, acknowledgement, hasFinished);
        }
      }
    let hasRecords = false;
    for (const topic of isUnheard(exchange) ? [] : (response?.responses ?? []))
      for (const entry of topic.partitions) {
        const { partitionIndex, records, acquiredRecords } = entry;
        if (!records?.length || acquiredRecords.length === 0) continue;
        const reader = readerAt(topic, partitionIndex);
        const wanted = acquiredRecords
          .map(({ firstOffset, lastOffset }) => ({ start: Number(firstOffset), end: Number(lastOffset) + 1 }))
          .sort((a, b) => a.start - b.start);
        // The batches can have records that other members get, and old records come again.
        const position = reader.position ?? wanted[0]!.start;
        const end = Math.max(wanted.at(-1)!.end, position);
        reader.maxWaitMs = exchange.maxWaitMs;
        const fetched = { ...this.#count(reader, records, wanted, null, exchange), end };
        reader.receive(position, fetched, exchange);
        for (const listener of this.listeners) listener(reader, fetched, end, exchange);
        reader.fetched.advance(timeOf(exchange), end, exchange.number);
        addRedeliveries(reader.share, acquiredRecords, exchange);
        const shared = sharedAt(topic, partitionIndex);
        for (const acquisition of acquisitionsIn(entry, response!, request!.memberId ?? "", timeOf(exchange))) {
          const earlier = shared.acquire(acquisition);
          this.shareListener?.addAcquired(shared, reader, acquisition, earlier);
        }
        hasRecords = true;
      }
    return hasRecords;
  }

  /** Takes a ShareFetch response as the broker sent it. Only a tap sees those that never reach their member. */
  addOffered(group: string, response: ShareFetchResponse, time: number): void {
    for (const topic of response.responses)
      for (const entry of topic.partitions) {
        const shared = this.#sharedAt(topic, entry.partitionIndex, group);
        for (const acquisition of acquisitionsIn(entry, response, "", time)) shared.offer(acquisition);
      }
  }

  #sharedAt(topic: TopicEntry, index: number, group: string): SharedRecords {
    const shared = this.shared.at(this.#partitions.at(topic, index), group, this.#newShared);
    this.all.isFull ||= this.shared.isFull;
    return shared;
  }

  #addEntry(
    reader: PartitionReader,
    request: FetchRequest,
    entry: FetchedPartition,
    exchange: Exchange,
    connection: OpenConnection,
  ): void {
    const {
      errorCode,
      highWatermark,
      lastStableOffset = -1,
      logStartOffset = -1,
      abortedTransactions,
      records,
    } = entry;
    const { partition } = reader;
    const offset = reader.offsetIn(exchange, connection);
    const time = timeOf(exchange);
    reader.isReadCommitted = request.isolationLevel === 1;
    reader.maxWaitMs = request.maxWaitMs;
    reader.minBytes = request.minBytes;
    if (offset !== undefined) reader.fetched.advance(time, offset, exchange.number);
    reader.noticeGap(connection);
    if (errorCode === errorCodes.OFFSET_OUT_OF_RANGE && offset !== undefined) reader.fallOut(offset, exchange);
    if (errorCode === 0) reader.isRedirected = (entry.preferredReadReplica ?? -1) >= 0;
    if (errorCode !== 0 || reader.isRedirected) return reader.interrupt();
    if (logStartOffset >= 0) partition.start = Number(logStartOffset);
    partition.addStable(Number(lastStableOffset), Number(highWatermark), exchange);
    if (isUnheard(exchange)) return;
    const wanted = [{ start: offset ?? 0, end: Number.POSITIVE_INFINITY }];
    const aborted = reader.isReadCommitted ? abortedTransactions : null;
    const fetched = records?.length ? this.#count(reader, records, wanted, aborted, exchange) : undefined;
    // The offset of a session only stays the same while no records come. So the first batch begins there.
    const start = offset ?? fetched?.first?.baseOffset;
    if (start !== undefined) reader.receive(start, fetched, exchange);
    else reader.loseTrack();
    if (start !== undefined) {
      const { client } = reader;
      if (fetched)
        this.#countRepeats(reader, { offset: start, dataEnd: fetched.dataEnd ?? 0, exchange, connection, client });
      for (const rewinds of [reader.rewinds, reader.groupRewinds])
        if (rewinds?.follow(start) && fetched)
          rewinds.latest!.next = { ...findNextRecord(records!, start, aborted), apiVersion: exchange.apiVersion };
    }
    const readable = Number(reader.isReadCommitted ? lastStableOffset : highWatermark);
    for (const listener of this.listeners) listener(reader, fetched, readable, exchange);
    if (offset === undefined && fetched && !isWhollyNew(fetched, reader, exchange)) reader.isExact = false;
    if ((fetched?.end ?? readable) < readable) reader.waitedSeconds += (exchange.latencyMs ?? 0) / 1000;
    if (fetched?.count && waitsForMore(request, exchange)) {
      reader.fullWaits ??= new Occurrences();
      reader.fullWaits.add(exchange);
    }
  }

  /** A Fetch doesn't name its group. It counts for the one from which its client last got partitions of the topic. */
  #countRepeats(reader: PartitionReader, fetch: RecordFetch): void {
    const { client, partition } = reader;
    const group = this.#assignments.latestGroups.get(client, partition.topic)?.id;
    const ofGroup = group === undefined ? undefined : this.groupRewinds.at(partition, group, () => new Rewinds());
    // A tool can join a new group at each start.
    const isFirstOfGroup = ofGroup !== undefined && !ofGroup.client && reader.groupRewinds !== undefined;
    reader.rewinds.add(fetch, group ?? client.group, this.#members, isFirstOfGroup);
    ofGroup?.add(fetch, group, this.#members);
    reader.groupRewinds = ofGroup;
  }

  /** Counts the records of a response, and measures how long the first one took from its producer. */
  #count(
    reader: PartitionReader,
    records: Uint8Array,
    wanted: readonly OffsetSpan[],
    aborted: FetchedPartition["abortedTransactions"],
    exchange: Exchange,
  ): FetchedRecords {
    const { partition } = reader;
    // The consumer can get a batch before its producer gets the response.
    let unconfirmedSince: number | undefined;
    const onBatch: Parameters<typeof countFetched>[3] = (bytes, batch) => {
      const sentAt = this.#deliveries.addFetched(partition, bytes, batch, exchange);
      unconfirmedSince ??= sentAt;
    };
    const fetched = countFetched(records, wanted, aborted, this.#deliveries.isOpen(partition) ? onBatch : undefined);
    if (!fetched.first) return fetched;
    const { baseOffset, endOffset } = fetched.first;
    const range = partition.stored.find((baseOffset + (fetched.dataEnd ?? endOffset) - 1) / 2);
    const sentAt = range ? range.sentAt : unconfirmedSince;
    const time = timeOf(exchange);
    // Records from before its first request are a backlog, and not a delay.
    if (sentAt !== undefined && sentAt >= (reader.runs[0]?.time ?? time) && (!range || range.identity !== undefined))
      reader.delays.add(time, 1000 * (time - sentAt), exchange.number);
    return fetched;
  }

  #at(topic: TopicEntry, index: number, client: SeenClient): PartitionReader {
    return this.all.at(this.#partitions.at(topic, index), client, this.#newReader);
  }

  readonly #newShared = (partition: Partition, group: string): SharedRecords =>
    new SharedRecords(partition, group, this.#shareRanges);

  readonly #newReader = (partition: Partition, client: SeenClient): PartitionReader => {
    const reader = new PartitionReader(partition, client);
    const own = partition.hasName || this.all.isFull ? undefined : this.#unnamed.at(client, partition.index, () => []);
    if (own && own.length < MAX_UNNAMED) own.push(reader);
    return reader;
  };
}

/** Whether a consumer whose offset is unknown needs all of the first batch. After a seek, it may be inside an old one. */
function isWhollyNew(
  { first, isExact }: FetchedRecords,
  { client, partition, offset }: PartitionReader,
  { connection }: Exchange,
): boolean {
  if (!first || !isExact) return isExact;
  // The offset was in the capture. Since then, a consumer with the same client ID has asked, or the topic is new.
  if (offset !== undefined || connection.hasStart || partition.isSuccessor) return false;
  const { baseOffset, endOffset, maxTimestamp } = first;
  return endOffset - baseOffset === 1 || maxTimestamp / 1000 >= client.first || !!partition.stored.find(baseOffset);
}

function waitsForMore({ minBytes, maxWaitMs }: FetchRequest, { responseBytes, latencyMs }: Exchange): boolean {
  return minBytes > 1 && (responseBytes ?? 0) < minBytes && (latencyMs ?? 0) >= 0.9 * maxWaitMs;
}

function addRedeliveries(
  share: ShareCounts,
  acquired: readonly { firstOffset: bigint; deliveryCount: number }[],
  exchange: Exchange,
): void {
  const again = acquired.filter(({ deliveryCount }) => deliveryCount > 1);
  if (again.length > 0) share.redeliveries.add(exchange);
  for (const { firstOffset, deliveryCount } of again)
    if (deliveryCount > (share.worst?.deliveries ?? 0))
      share.worst = { offset: Number(firstOffset), deliveries: deliveryCount };
}
