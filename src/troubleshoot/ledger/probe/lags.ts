import { groupsByKey, groupsOf, sumOf } from "../../../core/collections/index.ts";
import type { Ledger } from "../ledger.ts";
import type { Point } from "../measures/point.ts";
import type { Partition } from "../partitions/partition.ts";
import type { DescribedGroup } from "./described-group.ts";
import type { DescribedMember } from "./group-descriptions.ts";

/** A group's place in a partition at one time. */
export interface LagSample {
  time: number;
  exchange: number;
  offset: number;
  end: number;
  /** The end for a group that may not read open transactions. */
  readableEnd: number;
}

/** How a group keeps up with a partition over the samples of a probe. */
export interface PartitionLag {
  group: DescribedGroup;
  partition: Partition;
  /** The member that has it, or last had it. The members of a share group have no partitions of their own. */
  owner: DescribedMember | undefined;
  /** Without a commit, the samples have the partition's first end as their offset. The true lag can be higher. */
  hasCommit: boolean;
  samples: LagSample[];
  first: LagSample;
  last: LagSample;
  /** The times of the samples whose offset is new. */
  moves: number[];
}

/** The partitions of one member, or those of a group that no member has. */
export interface MemberLag {
  group: DescribedGroup;
  member: DescribedMember | undefined;
  /** Whether the partitions are in topics that no member subscribes to any more. */
  isFormer: boolean;
  lags: PartitionLag[];
  /** The times of the samples that show a new commit. */
  moves: number[];
}

/** The responses of several brokers that are this close belong to one sample. */
const SAMPLE_SECONDS = 0.5;
/** The limit for the subscribed partitions of all groups together. */
const MAX_SUBSCRIBED = 200_000;

/** Joins the offsets of the chosen groups with the ends of their partitions and with their members. */
export function memberLagsOf({ probe, partitions }: Ledger): MemberLag[] {
  const byTopic = groupsByKey(
    partitions.all.filter(({ isFormer }) => !isFormer),
    ({ topic }) => topic,
  );
  let room = MAX_SUBSCRIBED;
  return probe.chosenGroups.flatMap((group) => {
    // Without a description, the group would seem to have no members.
    if (!group.latest) return [];
    const owners = new Map<Partition, DescribedMember>();
    for (const member of group.type === "share" || group.members.length === 0 ? [] : group.lastOwners)
      for (const { topic, partitions: indexes } of member.assigned ?? [])
        for (const partition of indexes.flatMap((index) => partitions.find(topic, index) ?? []))
          owners.set(partition, member);
    const topics = new Set(group.isSettled && room > 0 ? group.members.flatMap((member) => member.topics) : []);
    const subscribed = [...topics].flatMap((topic) => byTopic.get(topic) ?? []);
    room -= subscribed.length;
    const ownTopics = new Set(group.topics);
    const unread = [...group.unread.keys()].filter(({ topic }) => ownTopics.has(topic));
    const all = [...new Set([...group.offsets.keys(), ...owners.keys(), ...subscribed, ...unread])].filter(
      ({ topic }) => probe.namedTopics.has(topic) || !probe.relatedTopics.has(topic),
    );
    const lags = all.flatMap((partition) => lagOf(group, partition, owners.get(partition)) ?? []);
    const { formerTopics } = group;
    return groupsOf(lags, ({ owner, partition }) => owner ?? formerTopics.has(partition.topic)).map((own) => ({
      group,
      member: own[0].owner,
      isFormer: formerTopics.has(own[0].partition.topic),
      lags: own,
      moves: movesOf(own),
    }));
  });
}

/** Returns the times of the samples in which one of the offsets is new. */
export function movesOf(lags: readonly PartitionLag[]): number[] {
  const times = [...new Set(lags.flatMap(({ moves }) => moves))].sort((a, b) => a - b);
  return times.filter((time, i) => (times[i + 1] ?? Number.POSITIVE_INFINITY) - time > SAMPLE_SECONDS);
}

/** Adds up a number of each partition's last sample up to a time. */
export function sumAt(lags: readonly PartitionLag[], time: number, numberOf: (sample: LagSample) => number): number {
  return sumOf(lags, ({ samples, first }) =>
    numberOf(samples.findLast((one) => one.time <= time + SAMPLE_SECONDS) ?? first),
  );
}

/** The distance from a sample's offset to the end. */
export function lagIn({ offset, end }: LagSample): number {
  return Math.max(end - offset, 0);
}

/** How fast an offset rose over all samples, summed over partitions. Undefined with a single sample. */
export function rateOf(lags: readonly PartitionLag[], key: "offset" | "end"): number | undefined {
  const watched = lags.filter(({ first, last }) => last.time - first.time > SAMPLE_SECONDS);
  const rate = ({ first, last }: PartitionLag): number =>
    Math.max(last[key] - first[key], 0) / (last.time - first.time);
  return watched.length === 0 ? undefined : sumOf(watched, rate);
}

function lagOf(
  group: DescribedGroup,
  partition: Partition,
  owner: DescribedMember | undefined,
): PartitionLag | undefined {
  const ends = partition.end.points;
  const stables = partition.stable?.points ?? [];
  const commits = group.offsets.get(partition)?.points ?? [];
  const unknown = Math.min(ends[0]?.[1] ?? 0, commits[0]?.[1] ?? Number.POSITIVE_INFINITY);
  const early = (group.unread.get(partition) ?? group.samples).points.filter(
    ([time]) => time < (commits[0]?.[0] ?? Number.POSITIVE_INFINITY),
  );
  const offsets = [...early.map(([time, , exchange]): Point => [time, unknown, exchange]), ...commits];
  // The probe asks for the end after the offsets, so that no lag is negative. Without such an end, a sample is useless.
  const samples = offsets.flatMap(([time, offset, exchange], i): LagSample | [] => {
    const next = offsets[i + 1]?.[0] ?? Number.POSITIVE_INFINITY;
    const isInSample = ([at]: Point): boolean => at >= time && at < next;
    const end = ends.find(isInSample)?.[1];
    if (end === undefined) return [];
    const stable = stables.find(isInSample)?.[1] ?? end;
    return { time, exchange, offset, end, readableEnd: offset > stable ? end : Math.min(stable, end) };
  });
  if (samples.length === 0) return undefined;
  const moves = samples.filter(({ offset }, i) => i > 0 && offset !== samples[i - 1]!.offset).map(({ time }) => time);
  return {
    group,
    partition,
    owner,
    hasCommit: commits.length > 0,
    samples,
    first: samples[0]!,
    last: samples.at(-1)!,
    moves,
  };
}
