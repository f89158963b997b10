// Finds the committed records that reached an output topic during a test, but not through the tap.
import type { ClusterClient } from "../../../live/cluster/index.ts";
import type { RecordHistory } from "../records/record-history.ts";
import { LogCopy } from "./log-copy.ts";
import type { PartitionLog } from "./partition-log.ts";
import type { TopicEnds } from "./read-ends.ts";
import { readLog } from "./read-log.ts";

/** A partition with records that bypassed the tap. */
export interface Bypass {
  log: PartitionLog;
  /** The offsets of those records, in ascending order. */
  offsets: number[];
}

/** What the tap knows about a test's writes, and the requests that it couldn't read. */
type SeenWrites = { history: RecordHistory; unread: ReadonlyMap<number, unknown> };

const LIMITS = { records: 1_000_000, ms: 5000 };

/**
 * Compares the outputs with the tap's own writes. It reads into a copy of its own, so that it can't change a verdict.
 * @param startEnds where the outputs ended when the test began
 * @param verdictCopy what the verdict has read
 */
export async function findBypasses(
  run: SeenWrites,
  startEnds: TopicEnds,
  verdictCopy: LogCopy,
  brokers: ClusterClient,
): Promise<Bypass[]> {
  const copy = new LogCopy();
  const logs: PartitionLog[] = [];
  const startOf = (topic: string, index: number): number => startEnds.get(topic)!.get(index) ?? 0;
  for (const { name, partitionCount = 0 } of verdictCopy.topics.values()) {
    if (!startEnds.has(name) || verdictCopy.problemOf(name)) continue;
    for (let index = 0; index < partitionCount; index++) {
      const start = startOf(name, index);
      const known = verdictCopy.find(name, index);
      if (known && known.range.start <= start) logs.push(known);
      else if (Number.isFinite(start)) copy.want(name, index, start).needsKeys = true;
    }
  }
  if (copy.topics.size > 0) await readLog(copy, brokers, async () => {}, LIMITS);
  const readLogs = [...logs, ...copy.partitions.filter(({ problem }) => !problem)];
  return Array.from(markTappedRows(run, readLogs)).flatMap(([log, isTapped]) => {
    const offsets: number[] = [];
    for (const row of log.storedFrom(startOf(log.topic, log.index)))
      if (!isTapped[row] && !log.origins.has(row)) offsets.push(log.offsets.at(row));
    return offsets.length > 0 ? { log, offsets } : [];
  });
}

/** Marks the rows that came through the tap. It leaves out a log if the tap doesn't know the offset of each write. */
function markTappedRows({ history, unread }: SeenWrites, logs: readonly PartitionLog[]): Map<PartitionLog, Uint8Array> {
  if (history.hasMissed || history.hasDamaged || history.batches.start > 0 || unread.size > 0) return new Map();
  const logsByName = new Map(logs.map((log) => [log.name, log]));
  const marks = new Map(logs.map((log) => [log, new Uint8Array(log.length)]));
  for (const { model, offset, count } of history.batches.rows()) {
    const { partition, fate } = model.write;
    if (!partition.hasName) return new Map();
    const log = logsByName.get(partition.name);
    if (!log || fate === "not-stored") continue;
    if (offset === undefined) marks.delete(log);
    else marks.get(log)?.fill(1, log.firstRowFrom(offset), log.firstRowFrom(offset + count));
  }
  return marks;
}
