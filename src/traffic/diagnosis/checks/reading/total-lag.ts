import { groupsByKey, groupsOf, highest, sumOf } from "../../../../core/collections/index.ts";
import { flowsOf, type Ledger, type PartitionReading } from "../../../ledger/index.ts";
import { cached } from "../../lookups.ts";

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

const flowsIn = cached((ledger) => groupsByKey(flowsOf(ledger), ({ topic, partition }) => `${topic}-${partition}`));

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
  // Records that it has handled since its last commit don't show yet.
  const lastSteps = readings.map(({ commit, readers }) => commit?.latest?.time ?? readers[0]?.pace.last ?? 0);
  const readSeconds = lastSteps.reduce((latest, step) => Math.max(latest, step), time) - time || seconds;
  return {
    before: sumOf(parts, (part) => part.end.before - part.before),
    now: sumOf(parts, (part) => part.end.now - part.now),
    partitions: parts.length,
    seconds,
    written: sumOf(parts, ({ end }) => end.now - end.before) / seconds,
    read: sumOf(parts, ({ now, before }) => now - before) / readSeconds,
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
