import { BoundedMap, PairMap } from "../../../core/collections/index.ts";
import { bodiesOf, type Exchange } from "../../../traffic/dissect/index.ts";
import type { SeenClient } from "../connections/clients.ts";
import { Occurrences, Pace, type Sighting, startOf, timeOf } from "../measures/occurrences.ts";
import { Series } from "../measures/series.ts";
import type { Partition } from "../partitions/partition.ts";
import type { Partitions, TopicEntry } from "../partitions/partitions.ts";
import type { Readers } from "../reads/fetches.ts";
import type { PartitionReader } from "../reads/partition-reader.ts";
import type { TransactionState } from "../writes/transaction.ts";
import { Comparison } from "./comparison.ts";
import { noteCommit } from "./full-commits.ts";

/** The offset of a group in a partition. */
export interface GroupOffset {
  group: string;
  partition: Partition;
  /** The last offset that the broker accepted or reported. */
  latest: (Sighting & { offset: number }) | undefined;
  /** Whether a later commit got no response, so that the broker may have accepted it. */
  isInDoubt: boolean;
  /** The commits in the capture. */
  offsets: Series;
  /** The first clients that sent them. */
  clients: Set<SeenClient>;
  /** The commits that raised the offset. */
  pace: Pace;
  /** The commits that lowered it. */
  setbacks: Occurrences | undefined;
  /** How they fit the fetches from this partition, and from those with its number whose topic has no name. */
  comparisons: Map<Partition, Comparison>;
  /** The last offset that a client got from OffsetFetch. */
  reported: (Sighting & { offset: number }) | undefined;
  /** When the broker last said that the group has no offset. */
  unset: Sighting | undefined;
}

interface CommitEntry extends TopicEntry {
  partitions: readonly { partitionIndex: number; committedOffset?: bigint; errorCode?: number }[];
}

interface SentCommit {
  entry: GroupOffset;
  offset: number;
  client: SeenClient;
}

const MAX_ENTRIES = 20_000;
const MAX_CLIENTS = 20;
const MAX_COMPARISONS = 8;
const MAX_PENDING = 50_000;

/** The offsets that groups commit, also in transactions. */
export class Commits {
  readonly all: PairMap<Partition, string, GroupOffset> = new PairMap(MAX_ENTRIES);
  /** The commits of open transactions, by transactional ID. */
  readonly pending: BoundedMap<string, Map<GroupOffset, SentCommit>> = new BoundedMap(MAX_ENTRIES);
  /** Gets each commit that becomes the `latest` of its entry. */
  onAccept: ((entry: GroupOffset, client: SeenClient) => void) | undefined;
  readonly #groups = new BoundedMap<string, string>(MAX_ENTRIES);
  readonly #partitions: Partitions;
  readonly #readers: Readers;
  #pendingCount = 0;

  constructor(partitions: Partitions, readers: Readers) {
    this.#partitions = partitions;
    this.#readers = readers;
  }

  get isFull(): boolean {
    return this.all.isFull || this.pending.isFull || this.#groups.isFull;
  }

  addCommit(exchange: Exchange, client: SeenClient): void {
    const { request, response } = bodiesOf(exchange, "OffsetCommit");
    for (const commit of request ? this.#sentIn(request, response, client) : [])
      if (response) this.#accept(commit, exchange);
      else doubt(commit, exchange);
  }

  /** Takes TxnOffsetCommit. Its offsets count when the transaction is committed. */
  addPending(exchange: Exchange, client: SeenClient): void {
    const { request, response } = bodiesOf(exchange, "TxnOffsetCommit");
    if (!request) return;
    const pending = this.pending.at(request.transactionalId, () => new Map());
    for (const commit of this.#sentIn(request, response, client)) {
      this.pending.isFull ||= this.#pendingCount === MAX_PENDING;
      if (!response) doubt(commit, exchange);
      if (!response || this.pending.isFull) continue;
      const before = pending.get(commit.entry);
      // The transaction before this one has ended unseen, because another broker coordinates it.
      if (before && before.offset !== commit.offset) doubt(before, exchange);
      if (!before) this.#pendingCount++;
      pending.set(commit.entry, commit);
    }
  }

  /** Takes what an exchange says about the transaction of an ID. */
  addEnd(id: string, state: TransactionState, exchange: Exchange): void {
    const pending = this.pending.get(id);
    if (!pending || state === "open") return;
    for (const commit of pending.values())
      if (state === "committed") this.#accept(commit, exchange);
      else if (state === "maybe") doubt(commit, exchange);
    // The client will try again.
    if (state === "maybe") return;
    this.#pendingCount -= pending.size;
    this.pending.delete(id);
  }

  /** Takes OffsetFetch, which shows offsets that were committed before the capture or by others. */
  addFetched(exchange: Exchange): void {
    const { request, response } = bodiesOf(exchange, "OffsetFetch");
    if (!request || !response) return;
    const groups = response.groups ?? [{ groupId: request.groupId!, topics: response.topics! }];
    const sighting = { time: timeOf(exchange), exchange: exchange.number };
    for (const { groupId, topics } of groups)
      for (const topic of topics)
        for (const { partitionIndex, committedOffset, errorCode } of topic.partitions) {
          if (errorCode !== 0) continue;
          const entry = this.#at(topic, partitionIndex, groupId);
          // A commit may have been accepted while this request waited.
          if (entry.latest && entry.latest.time >= startOf(exchange)) continue;
          entry.isInDoubt = false;
          entry.latest = committedOffset < 0n ? undefined : { offset: Number(committedOffset), ...sighting };
          if (committedOffset < 0n) entry.unset = sighting;
          else entry.reported = entry.latest;
        }
  }

  /** Lists the offsets of a request, apart from those that the response rejects. */
  #sentIn(
    { groupId, topics }: { groupId: string; topics: readonly CommitEntry[] },
    response: { topics: readonly CommitEntry[] } | undefined,
    client: SeenClient,
  ): SentCommit[] {
    const rejected = new Set<Partition>();
    for (const topic of response?.topics ?? [])
      for (const { partitionIndex, errorCode } of topic.partitions)
        if (errorCode !== 0) rejected.add(this.#partitions.at(topic, partitionIndex));
    return topics.flatMap((topic) =>
      topic.partitions.flatMap(({ partitionIndex, committedOffset = -1n }) => {
        const entry = this.#at(topic, partitionIndex, groupId);
        if (entry.clients.size < MAX_CLIENTS) entry.clients.add(client);
        const isTaken = committedOffset >= 0n && !rejected.has(entry.partition);
        return isTaken ? { entry, offset: Number(committedOffset), client } : [];
      }),
    );
  }

  #accept({ entry, offset, client }: SentCommit, exchange: Exchange): void {
    const time = timeOf(exchange);
    const sighting = { time, exchange: exchange.number };
    // After a lost packet, an exchange can be read much later than newer ones.
    if (entry.latest && time < entry.latest.time) return;
    const before = entry.offsets.last;
    if (before === undefined || offset > before) entry.pace.step(time);
    else if (offset < before) {
      entry.setbacks ??= new Occurrences();
      entry.setbacks.add(exchange);
    }
    const reader = this.#readers.all.get(entry.partition, client);
    if (reader) compare(entry, reader, offset, sighting);
    else for (const own of this.#readers.unnamed(client, entry.partition.index)) compare(entry, own, offset, sighting);
    entry.offsets.add(time, offset, exchange.number);
    entry.latest = { offset, ...sighting };
    entry.isInDoubt = false;
    this.onAccept?.(entry, client);
  }

  #at(topic: TopicEntry, index: number, id: string): GroupOffset {
    // Entries share one string for their group, however long that is.
    const group = this.#groups.at(id, () => id);
    const partition = this.#partitions.at(topic, index);
    return this.#groups.has(id) ? this.all.at(partition, group, newOffset) : newOffset(partition, group);
  }
}

function newOffset(partition: Partition, group: string): GroupOffset {
  return {
    group,
    partition,
    latest: undefined,
    isInDoubt: false,
    offsets: new Series(),
    clients: new Set(),
    pace: new Pace(),
    setbacks: undefined,
    comparisons: new Map(),
    reported: undefined,
    unset: undefined,
  };
}

/** Compares a new commit with what its client has fetched. */
function compare(entry: GroupOffset, reader: PartitionReader, offset: number, sighting: Sighting): void {
  const { comparisons, latest } = entry;
  if (!reader.isSteady) return;
  if (!comparisons.has(reader.partition) && comparisons.size < MAX_COMPARISONS)
    comparisons.set(reader.partition, new Comparison());
  comparisons.get(reader.partition)?.add(reader, offset, latest?.offset ?? 0, sighting);
  noteCommit(reader, entry, offset, sighting);
}

/** The end of the capture leaves a commit undecided, and not in doubt. */
function doubt({ entry, offset }: SentCommit, exchange: Exchange): void {
  const isLatest = startOf(exchange) >= (entry.latest?.time ?? 0);
  entry.isInDoubt ||= isLatest && exchange.outcome !== "waiting" && offset !== entry.latest?.offset;
}
