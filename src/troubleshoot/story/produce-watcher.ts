import type { Ledger, WriteTry } from "../ledger/index.ts";
import { type BatchScanner, batchesIn } from "./batch-scanner.ts";
import type { CommitLog } from "./commit-log.ts";
import type { Sightings } from "./sightings.ts";

/** What the watchers of a search share. */
export interface Watch {
  ledger: Ledger;
  scanner: BatchScanner;
  sightings: Sightings;
  commits: CommitLog;
}

/** Notes each record of a try that matches. */
export function addSends(watch: Watch, batch: WriteTry, records: Uint8Array, isSelected: boolean): void {
  const { scanner, sightings, commits } = watch;
  let before = 0;
  for (const scanned of batchesIn(records)) {
    scanner.scan(scanned, batch.partition.topic, (record, position) => {
      const index = before + position;
      const offset = batch.offset === undefined ? undefined : batch.offset + index;
      // The sends of one content are joined on their own, so they need no hash.
      sightings.addSend(record, { batch, index, content: 0, timestamp: Number(record.timestamp), offset, isSelected });
      commits.follow(batch.partition, offset);
    });
    before += scanned.head?.count ?? 0;
  }
}
