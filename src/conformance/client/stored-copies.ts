import { groupsOf } from "../../core/collections/index.ts";
import type { ScriptedBatch, ScriptedCluster, ScriptedLog } from "../cluster/index.ts";
import type { AdapterRecord } from "./contract.ts";
import { findSent, isAddressedTo, type JobRecord } from "./job-records.ts";
import { toContent } from "./record-content.ts";

/** A record in a log. */
export interface StoredCopy {
  log: ScriptedLog;
  batch: ScriptedBatch;
  offset: bigint;
  content: AdapterRecord;
  /** The record of the job that it is, if the job sends that to this log. */
  sent: JobRecord | undefined;
}

/** Lists the records of all logs, and finds each of them in a producer's job. */
export function listStored({ logs }: ScriptedCluster, records: readonly JobRecord[]): StoredCopy[] {
  const stored = logs.flatMap((log) =>
    log.batches
      .filter(({ control }) => !control)
      .flatMap((batch) =>
        batch.records.map((record) => {
          const content = toContent(record);
          return { log, batch, offset: record.offset, content, sent: findSent(records, log, content) };
        }),
      ),
  );
  // A topic that is created again has two logs for one partition of the job.
  for (const copies of groupsOf(stored, ({ log }) => log.name)) {
    const confirmed = records.filter(
      (record) => record.outcome?.event === "confirmed" && isAddressedTo(record, copies[0].log),
    );
    // A library may confuse null and empty values, or change both a value and its timestamp.
    matchByOrder(
      copies.filter(({ sent }) => sent && !sent.value),
      confirmed.filter(({ value }) => !value),
    );
    matchByOrder(
      copies.filter((copy) => !copy.sent && !findMisplaced(copy, records)),
      confirmed.filter((record) => !stored.some(({ sent }) => sent === record)),
    );
  }
  return stored;
}

/** Returns the record of the job that a copy is, if the job sends it to another partition. */
export function findMisplaced({ sent, content }: StoredCopy, records: readonly JobRecord[]): JobRecord | undefined {
  return sent ? undefined : records.find(({ key, value }) => key === content.key && value === content.value);
}

function matchByOrder(copies: readonly StoredCopy[], records: readonly JobRecord[]): void {
  if (copies.length === records.length) for (const [index, copy] of copies.entries()) copy.sent = records[index];
}
