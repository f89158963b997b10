import { groupsByKey, groupsOf, highest, type Some, sumOf } from "../../../core/collections/index.ts";
import type { Blindspot } from "../../../traffic/analysis/index.ts";
import type { SeenClient } from "../connections/clients.ts";
import type { SeenDamage } from "../damage/damaged-batches.ts";
import { type PartitionReading, positionOf } from "../groups/group-readings.ts";
import type { Ledger } from "../ledger.ts";
import { percentileOf, type Sample } from "../measures/sample.ts";
import type { Partition } from "../partitions/partition.ts";
import { meaningOfReuse } from "../writes/losses.ts";
import type { OffsetReuse } from "../writes/reuses.ts";
import type { PartitionWriter } from "../writes/writers.ts";
import { unseenBrokersOf } from "./unseen.ts";

/** A number from the capture. It isn't exact if messages that could change it are missing. Undefined if nothing shows it. */
export type Amount = { value: number; isExact: boolean } | undefined;

/** What a group has read, or a client without one. */
export interface ReaderFlow {
  group: string | undefined;
  clients: SeenClient[];
  fetched: Amount;
  committed: Amount;
  /** The distance from the end to the commit. Without a commit, to the next offset that it needs. */
  lag: Amount;
  delays: Sample[];
  /** What the members of a share group have acknowledged. */
  share: { accepted: Amount; rejected: Amount } | undefined;
}

/** What became of the records of a partition. If the topic was created again, the counts cover both logs. */
export interface PartitionFlow {
  topic: string;
  partition: number;
  /** Whether a broker that the capture lacks leads partitions of its topic. */
  hasUnseenPeers: boolean;
  writers: SeenClient[];
  confirmed: Amount;
  /** The records that were sent with acks=0. */
  unconfirmed: Amount;
  /** The confirmed records whose offsets went to other records. */
  lost: Amount;
  bytes: number;
  end: Amount;
  readers: ReaderFlow[];
  /** The offset that each follower last asked for, by node ID. */
  followers: { nodeId: number; offset: number }[];
}

/** How far the numbers of a capture can be trusted. */
interface Trust {
  /** Whether it has all messages, so that totals are exact. */
  isWhole: boolean;
  /** A missing message can't have replaced a value that was seen after this time. */
  since: number;
}

/** Followers copy a record sooner, and the high watermark then covers it. */
const CATCH_UP_SECONDS = 1;

/** Lists the partitions that clients use, by topic and number. */
export function flowsOf(ledger: Ledger, notRead: readonly Blindspot[] = []): PartitionFlow[] {
  const trust = trustOf(ledger, notRead);
  const readings = groupsByKey(ledger.readings, ({ named }) => named.name);
  const reuses = groupsByKey(ledger.producers.writes.reuses, ({ partition }) => partition);
  const unseen = unseenBrokersOf(ledger);
  const mayHaveAlias = aliasFinder(ledger);
  const namedOf = (log: Partition): Partition => ledger.twins.get(log) ?? log;
  const flows = groupsOf(ledger.partitions.all, (log) => namedOf(log).name).flatMap((logs): PartitionFlow | [] => {
    const { name, topic, index } = namedOf(logs[0]);
    const own = readings.get(name) ?? [];
    const writers = logs.flatMap((log) => ledger.producers.writes.all.of(log));
    if (own.length + writers.length === 0) return [];
    const all = [...new Set([...logs, ...own.map(({ partition }) => partition)])];
    const cuts = logs
      .flatMap((log) => reuses.get(log) ?? [])
      .map((reuse) => ({ ...reuse, fate: meaningOfReuse(reuse, ledger) }));
    const losses = cuts.filter(({ fate }) => fate === "lost");
    const isOneLog = !ledger.cluster.topics.get(topic)?.isShared && !cuts.some(({ isFork }) => isFork);
    // While another broker leads, the capture shows nothing of the partition. Its commits go to the coordinator.
    const isWhole = trust.isWhole && !all.some(unseen.hasPartition);
    const written = writers.length > 0 ? writers.map(({ partition }) => partition) : logs;
    const isExact = isWhole && writers.every((writer) => writer.isExact) && !written.some(mayHaveAlias);
    // Nothing shows how many records a damaged batch has.
    const mayHaveDamage = logs.some((log) => ledger.damage.sent.of(log).some(mayBeStored));
    // Records that no producer in the capture wrote were confirmed to others.
    const isSeen = writers.length > 0 || all.every(hasNotGrown);
    const total = (value: number, isSure = true): Amount =>
      isSeen ? { value, isExact: isExact && isSure } : undefined;
    const end =
      isOneLog && !mayHaveDamage
        ? endOf(all, writers, all.some(unseen.hasPartition) ? Number.POSITIVE_INFINITY : trust.since)
        : undefined;
    const confirmedCount = sumOf(writers, ({ confirmed }) => confirmed);
    return {
      topic,
      partition: index,
      hasUnseenPeers: unseen.hasTopic(topic),
      writers: [...new Set(writers.map(({ client }) => client))],
      confirmed: mayHaveDamage ? undefined : total(confirmedCount, isOneLog),
      unconfirmed: mayHaveDamage ? undefined : total(sumOf(writers, ({ acks0 }) => acks0?.last ?? 0)),
      lost: total(
        sumOf(losses, ({ records }) => records),
        isOneLog && !all.some((log) => log.hasUnsureRecords || hasUnreadableEnd(log)) && cuts.every(isCounted),
      ),
      bytes: sumOf(writers, ({ bytes }) => bytes),
      end,
      readers: groupsOf(own, ({ group, readers }) => group ?? readers[0]!.client).map((same) =>
        readerFlowOf(same, end, { ...trust, isWhole }, hasFetchedDamage(same, ledger)),
      ),
      followers: Array.from(logs.at(-1)!.followers ?? [], ([nodeId, { offset }]) => ({ nodeId, offset })),
    };
  });
  return flows.sort((a, b) => Number(a.topic > b.topic) - Number(a.topic < b.topic) || a.partition - b.partition);
}

/** Estimates the median time from a Produce request to the response that gives its records to a reader. */
export function delayOf(readers: readonly ReaderFlow[]): number | undefined {
  const median = percentileOf(
    readers.flatMap(({ delays }) => delays),
    0.5,
  );
  return Number.isNaN(median) ? undefined : Math.round(median * 10) / 10;
}

function trustOf({ gaps, overflows }: Ledger, notRead: readonly Blindspot[]): Trust {
  const faults = notRead.filter(({ isFault, kind }) => isFault && kind !== "file");
  // The ledger knows the time of the gaps in connections that it could read.
  const isPlaced = ({ kind }: Blindspot): boolean => gaps.has() && (kind === "lost-bytes" || kind === "damaged");
  const isFull = overflows.some((kind) => ["clients", "connections", "partitions", "group members"].includes(kind));
  const since = isFull || !faults.every(isPlaced) ? Number.POSITIVE_INFINITY : (gaps.last ?? -1);
  return { isWhole: since < 0, since };
}

/**
 * Returns a function that says whether producers may also write to a partition under another name. Without Metadata, a
 * topic is listed twice if some use its name and others its ID.
 */
function aliasFinder({ producers }: Ledger): (partition: Partition) => boolean {
  const [byName, byId] = [new Set<number>(), new Set<number>()];
  for (const { partition } of producers.writes.all.values())
    if (!partition.hasName) byId.add(partition.index);
    else if (partition.topicId === "") byName.add(partition.index);
  return ({ hasName, topicId, index }) => (hasName ? topicId === "" && byId.has(index) : byName.has(index));
}

/** Whether the capture shows how many records a reuse of offsets has lost. */
function isCounted({ fate, isExact, isAdjacent, successor }: OffsetReuse & { fate: string }): boolean {
  return fate === "deleted" || (fate === "lost" && isExact && (isAdjacent || successor.start === 0));
}

function mayBeStored({ isAccepted, errorCode }: SeenDamage): boolean {
  return isAccepted || errorCode === 0;
}

function hasFetchedDamage(readings: readonly PartitionReading[], { damage }: Ledger): boolean {
  return readings.some(({ readers }) => readers.some(({ partition, client }) => damage.fetched.get(partition, client)));
}

function hasNotGrown({ end: { points } }: Partition): boolean {
  return points.every(([, offset]) => offset === points[0]![1]);
}

/** Whether confirmed records are beyond the high watermark of another broker, or beyond one that has fallen. */
function hasUnreadableEnd({ stored: { last }, watermark, isFormer, leaders, hasFallen }: Partition): boolean {
  if (!last || !watermark || isFormer || watermark.offset >= last.end) return false;
  if (watermark.broker === last.broker) return hasFallen && watermark.since > last.confirmedAt + CATCH_UP_SECONDS;
  return watermark.time > (leaders.since ?? last.sentAt);
}

function endOf(logs: readonly Partition[], writers: readonly PartitionWriter[], since: number): Amount {
  const current = logs.filter(({ isFormer, end }) => !isFormer && end.last !== undefined);
  const log = highest(current, ({ end }) => end.points.at(-1)![0]);
  if (!log) return undefined;
  // No response shows where records with acks=0 have gone.
  const isOutdated = writers.some(({ acks0, last }) => acks0 && last > log.end.points.at(-1)![0]);
  return {
    value: log.end.last!,
    isExact: log.endAskedAt > since && !isOutdated && !log.setback && !log.isEndInDoubt && !hasUnreadableEnd(log),
  };
}

function readerFlowOf(
  readings: Some<PartitionReading>,
  end: Amount,
  { isWhole, since }: Trust,
  hasDamage: boolean,
): ReaderFlow {
  const [{ group }] = readings;
  const readers = readings.flatMap((reading) => reading.readers);
  const current = readings.filter(({ named }) => !named.isFormer);
  const commit = highest(
    current.flatMap((reading) => reading.commit ?? []),
    ({ latest }) => latest?.time ?? 0,
  );
  const committed = commit?.latest && {
    value: commit.latest.offset,
    isExact: commit.latest.time > since && !commit.isInDoubt,
  };
  const isOnlyOne = !readings.some(({ isGuessed }) => isGuessed);
  const isExact =
    isWhole && (group === undefined || isOnlyOne) && readers.every((reader) => reader.isExact && !reader.isRedirected);
  const position = hasDamage ? undefined : current.map(positionOf).findLast((offset) => offset !== undefined);
  const shares = readers.flatMap(({ share }) => share ?? []);
  // The lag of a consumer group is that of its commit. Its fetches only show a part of that.
  const isPositionEnough = isExact && isOnlyOne && (group === undefined || shares.length > 0);
  const progress = committed ?? (position === undefined ? undefined : { value: position, isExact: isPositionEnough });
  const acknowledged = (key: "accepted" | "rejected"): Amount => ({
    value: sumOf(shares, (share) => share[key]),
    isExact,
  });
  return {
    group,
    clients: [
      ...new Set([
        ...readers.map(({ client }) => client),
        ...readings.flatMap((own) => [...(own.commit?.clients ?? [])]),
      ]),
    ],
    fetched:
      readers.length > 0 && !hasDamage ? { value: sumOf(readers, ({ records }) => records), isExact } : undefined,
    committed,
    lag: end &&
      progress && {
        value: Math.max(end.value - progress.value, 0),
        // An offset beyond the end shows that the end is outdated.
        isExact: end.isExact && progress.isExact && end.value >= progress.value,
      },
    delays: readers.map(({ delays }) => delays),
    share: shares.length > 0 ? { accepted: acknowledged("accepted"), rejected: acknowledged("rejected") } : undefined,
  };
}
