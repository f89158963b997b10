import { groupsByKey, groupsOf, highest, sumOf } from "../../../../core/collections/index.ts";
import { cached, type Ledger, type PartitionReading } from "../../../ledger/index.ts";
import { wholeFlows } from "../../lookups.ts";

/** The lag of a reader on all partitions of a topic, at a time and at the end. The rates are in records per second. */
export interface TotalLag {
  before: number;
  /** The same number as in the table. */
  now: number;
  partitions: number;
  seconds: number;
  written: number;
  read: number;
}

const flowsIn = cached((ledger) => groupsByKey(wholeFlows(ledger), ({ topic, partition }) => `${topic}-${partition}`));

/** Adds up the partitions of one reader and topic. Those without a commit in the capture count too. */
export function totalLagOf(readings: readonly PartitionReading[], time: number, ledger: Ledger): TotalLag {
  // On a pipe, a partition has a second reading if its topic's name comes late.
  const parts = groupsOf(readings, ({ named }) => named.name).flatMap((same) => {
    const reading = same.find(({ commit }) => commit?.latest) ?? same[0];
    const { named, group, readers } = reading;
    const [flow] = flowsIn(ledger).get(named.name) ?? [];
    const { lag } =
      flow?.readers.find(
        (own) => own.group === group && (group !== undefined || own.clients[0] === readers[0]!.client),
      ) ?? {};
    if (!flow?.end || !lag) return [];
    const logs = same.flatMap((own) => [own.partition.end, own.named.end]).filter(({ last }) => last !== undefined);
    const earliest = highest(logs, ({ points }) => -points[0]![0]);
    const latest = highest(logs, ({ points }) => points.at(-1)![0]);
    if (!earliest || !latest) return [];
    const log = latest.points[0]![0] <= time ? latest : earliest;
    const end = { before: Math.round(log.at(time)), now: flow.end.value, time: latest.points.at(-1)![0] };
    const now = end.now - lag.value;
    return { end, now, before: Math.min(progressAt(reading, time) ?? now, end.before, now) };
  });
  const seconds = (highest(parts, ({ end }) => end.time)?.end.time ?? time) - time;
  return {
    before: sumOf(parts, (part) => part.end.before - part.before),
    now: sumOf(parts, (part) => part.end.now - part.now),
    partitions: parts.length,
    seconds,
    written: sumOf(parts, ({ end }) => end.now - end.before) / seconds,
    read: readRateOf(readings, time),
  };
}

/** Where a reader was at a time: at its commit, or without one at its fetch. */
function progressAt({ commit, readers }: PartitionReading, time: number): number | undefined {
  if (!commit?.latest) return readers[0]?.fetched.points.length ? Math.round(readers[0].fetched.at(time)) : undefined;
  const { points } = commit.offsets;
  const earlier = points.findLast(([at]) => at <= time)?.[1];
  const reported = commit.reported && commit.reported.time <= time ? commit.reported.offset : undefined;
  return earlier ?? reported ?? points[0]?.[1];
}

/** Commits show what a reader has handled. If the capture has none, its fetches are the only sign. */
function readRateOf(readings: readonly PartitionReading[], time: number): number {
  const commits = readings.flatMap(({ commit }) => (commit?.offsets.last === undefined ? [] : commit.offsets));
  const fetches = readings.flatMap(({ readers: [reader] }) =>
    reader?.fetched.last === undefined ? [] : reader.fetched,
  );
  const all = commits.length > 0 ? commits : fetches;
  const last = all.reduce((latest, { points }) => Math.max(latest, points.at(-1)![0]), time);
  return last > time ? sumOf(all, (own) => Math.max(own.last! - own.at(time), 0)) / (last - time) : 0;
}
