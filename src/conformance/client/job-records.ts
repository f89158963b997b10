import type { ScriptedCluster, ScriptedLog } from "../cluster/index.ts";
import type { AdapterEvent, AdapterRecord } from "./contract.ts";
import { toContent } from "./record-content.ts";

const DAY_MS = 86_400_000;

/** A record of a job, and what the adapter said about it. */
export interface JobRecord extends AdapterRecord {
  id: number;
  topic: string;
  partition: number | null;
  outcome?: Extract<AdapterEvent, { event: "confirmed" | "failed" }>;
}

/** A round of a job, and how the adapter said that it ended. */
export interface JobRound {
  pauseMs: number;
  end: "wait" | "continue" | "commit" | "abort" | "close";
  records: JobRecord[];
  mayFail: boolean;
  committed?: boolean;
}

/** What a check asks of a producer. */
export interface ProducerTraits {
  idempotent: boolean;
  mayGiveUp: boolean;
  /** Whether a fault may have dropped a write, which the cluster then doesn't know of. */
  hasFaults: boolean;
}

/** Finds a record of a partition in the job by its value. If the library has changed that, the key and the timestamp do. */
export function findSent(
  records: readonly JobRecord[],
  log: ScriptedLog,
  content: AdapterRecord,
): JobRecord | undefined {
  const candidates = records.filter((record) => isAddressedTo(record, log));
  return (
    candidates.find(({ value }) => value === content.value) ??
    candidates.find(({ value }) => !value && !content.value) ??
    candidates.find(({ key, timestamp }) => key === content.key && timestamp === content.timestamp)
  );
}

/** Whether a record may go to this partition. */
export function isAddressedTo({ topic, partition }: JobRecord, log: ScriptedLog): boolean {
  return log.topic === topic && log.index === (partition ?? log.index);
}

/** Whether a library has used its clock, or no timestamp. A job's timestamps are years ago. */
export function isLibraryTime(timestamp: number): boolean {
  return timestamp === -1 || Math.abs(Date.now() - timestamp) < DAY_MS;
}

/** Returns each try to write one of a job's records. */
export function listWrites(
  { writes }: ScriptedCluster,
  rounds: readonly JobRound[],
  sent: JobRecord,
): ScriptedCluster["writes"] {
  const records = rounds.flatMap((round) => round.records);
  return writes.filter(
    ({ partition, batch }) =>
      isAddressedTo(sent, partition) &&
      batch.records.some((record) => findSent(records, partition, toContent(record)) === sent),
  );
}

/** `a-0`, or undefined if the library chooses. */
export function namePartition({ topic, partition }: JobRecord): string | undefined {
  return partition === null ? undefined : `${topic}-${partition}`;
}
