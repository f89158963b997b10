// How a client moves: into groups, between partitions, and within them.
import { sumOf } from "../../../core/collections/index.ts";
import { bodiesOf, type Exchange } from "../../../traffic/dissect/index.ts";
import type { PartitionSet } from "../groups/assignments.ts";
import { memberHeartbeatOf } from "../groups/groups.ts";
import type { PartitionReader } from "../reads/partition-reader.ts";
import type { Activity } from "./activity.ts";
import type { Timeline } from "./timeline.ts";

/** Seeks in several partitions within this time are one event. */
const TOGETHER_SECONDS = 1;
/** A member goes to its committed offsets within this time after a rebalance. */
const RESUME_SECONDS = 5;
const SAME_TIME_SECONDS = 0.001;
/** Members and their partitions together. */
const MAX_HELD = 50_000;
const MAX_MEMBER_ID = 300;

/** Notes an exchange with which a client has joined a group. */
export function addJoin({ timeline }: Activity, exchange: Exchange): void {
  const [group] = exchange.groups;
  if (group === undefined || exchange.errors.length > 0) return;
  const classic = bodiesOf(exchange, "JoinGroup").response;
  const { request, response } = memberHeartbeatOf(exchange);
  const generation = classic?.generationId ?? (request?.memberEpoch === 0 ? response?.memberEpoch : undefined);
  if (generation === undefined) return;
  timeline.at(classic?.members.length ? "led" : "joined", group, generation)?.times.add(exchange);
}

/** Notes a seek, if the last response to a reader has begun a new run. */
export function addSeek(activity: Activity, reader: PartitionReader, exchange: Exchange): void {
  const { runs, partition, reset } = reader;
  const run = runs[runs.length - 1];
  if (run?.exchange !== exchange.number || reader.switches > 0 || reader.isShared) return;
  const before = runs.at(-2);
  const isReset = reset?.evidence[1] === run.exchange;
  const from = isReset ? reset.from : before?.end;
  // After a lost packet, an exchange can be read later than those that follow it on another connection.
  if (from === undefined || (!isReset && run.time < before!.last - SAME_TIME_SECONDS)) return;
  // It also goes on further ahead if the capture lacks a response, or if another member had the partition in between.
  const rebalancedAt = Math.max(activity.assignedAt, activity.joins?.last ?? 0);
  const isResumed = rebalancedAt > (before?.time ?? 0) && run.time - rebalancedAt < RESUME_SECONDS;
  const isSeek = run.seekFrom !== undefined && !isResumed && activity.isFollowed(before!.last, run.time);
  if (!isReset && run.start > from && !isSeek) return;
  const kind = isReset ? "reset" : run.start > from ? "ahead" : isResumed ? "resumed" : "back";
  const seek = activity.timeline.at(kind, partition.topic, run.start);
  if (!seek) return;
  const { times, partitions } = seek;
  if (times.count === 0) seek.from = from;
  const isSame = times.count > 0 && run.time - times.last < TOGETHER_SECONDS;
  if (!isSame || (partitions.size === 1 && partitions.has(partition.index))) {
    times.addAt(run.time, run.exchange);
    if (kind === "ahead") activity.timeline.addPremise(seek, before!.last, run.time);
  }
  activity.timeline.addPartition(seek, partition.index);
}

/** Compares each assignment of a member with the one before. */
export class HeldPartitions {
  /** By member ID, the oldest first. */
  readonly #held = new Map<string, PartitionSet>();
  #size = 0;

  add({ timeline }: Activity, memberId: string, assigned: PartitionSet, exchange: Exchange): void {
    // A member that joins again can keep its ID, but not its partitions.
    const before = memberHeartbeatOf(exchange).request?.memberEpoch === 0 ? undefined : this.#held.get(memberId);
    // With the newer protocols, a member always begins without partitions.
    if (assigned.size === 0 && exchange.apiName === "SyncGroup")
      timeline.at("unassigned", exchange.groups[0]!)?.times.add(exchange);
    if (before) addDifference(timeline, "lost", before, assigned, exchange);
    addDifference(timeline, "gained", assigned, before, exchange);
    this.#forget(memberId);
    if (memberId.length > MAX_MEMBER_ID) return;
    this.#held.set(memberId, assigned);
    this.#size += sizeOf(assigned);
    for (const oldest of this.#held.keys()) {
      if (this.#size <= MAX_HELD) return;
      this.#forget(oldest);
    }
  }

  #forget(memberId: string): void {
    const held = this.#held.get(memberId);
    if (held) this.#size -= sizeOf(held);
    this.#held.delete(memberId);
  }
}

function addDifference(
  timeline: Timeline,
  kind: "gained" | "lost",
  all: PartitionSet,
  without: PartitionSet | undefined,
  exchange: Exchange,
): void {
  for (const [topic, partitions] of all) {
    const own = [...partitions].filter((index) => !without?.get(topic)?.has(index)).sort((a, b) => a - b);
    const change = own.length > 0 ? timeline.at(kind, topic, 0, own.join()) : undefined;
    if (!change) continue;
    change.times.add(exchange);
    for (const index of own) timeline.addPartition(change, index);
  }
}

/** A member costs as much as 10 partitions, and a name as one for each 16 characters. */
function sizeOf(assigned: PartitionSet): number {
  return 10 + sumOf([...assigned], ([topic, { size }]) => size + (topic.length >> 4));
}
