// Which readers get the same records again without progress. Only the repeats decide that, and no guess at their cause.
import { groupsOf, highest } from "../../../../core/collections/index.ts";
import type { GroupMember, Ledger, PartitionReader, PartitionReading, Rewind } from "../../../ledger/index.ts";
import { readingsOfGroup } from "../../lookups.ts";
import { commitsTooLow } from "../commits/wrong-commits.ts";

/** A reading that has gone back to an offset. */
export interface Rewinder {
  reading: PartitionReading;
  /** The one that fetched last. */
  reader: PartitionReader;
  rewind: Rewind;
}

/** An application may retry a few times. */
const MIN_REPEATS = 4;
/** Consumers with the same client ID read a new record at the same moment. */
const MIN_SECONDS = 3;
/** Two repeats are enough if it has been at the offset for this long. */
const LONG_SECONDS = 10;

/** Lists the readings that keep going back. */
export function listStuckRewinders(ledger: Ledger): Rewinder[] {
  return ledger.readings.flatMap((reading) => {
    const stuck = listRewinders(reading).filter((rewinder) => isStuck(rewinder, ledger));
    // A group and its members count the same repeats.
    return groupsOf(stuck, ({ rewind }) => rewind.offset)
      .map((sameOffset) => highest(sameOffset, ({ rewind }) => rewind.fetches.count))
      .filter((rewinder) => !repeatsLastRecord(rewinder, ledger));
  });
}

/** Whether it gets newer records for a while before it goes back. */
export function readsOn({ reader, rewind }: Rewinder): boolean {
  return reader.runs.some(
    ({ start, steps, time, last }) => start === rewind.offset && steps > 2 && last - time >= MIN_SECONDS,
  );
}

/** Whether most repeats came on a new connection. */
export function restarts({ seeks, fetches }: Rewind): boolean {
  return 2 * seeks.count < fetches.count;
}

/** A commit that is one too low brings the last record back at each restart. That has its own finding. */
function repeatsLastRecord({ reading, rewind }: Rewinder, ledger: Ledger): boolean {
  return rewind.offset + 1 === rewind.dataEnd && restarts(rewind) && commitsTooLow(reading, ledger);
}

function listRewinders(reading: PartitionReading): Rewinder[] {
  return reading.readers.flatMap((reader) =>
    [reader.groupRewinds, reader.rewinds].flatMap((rewinds) =>
      rewinds?.latest?.next && rewinds.client === reader.client ? { reading, reader, rewind: rewinds.latest } : [],
    ),
  );
}

/** Whether a member's timeouts account for its repeats: it can't commit then. One that crashes also reconnects. */
export function repeatsAfterTimeouts({ client, forced }: GroupMember, group: string, ledger: Ledger): boolean {
  return readingsOfGroup(group, ledger)
    .flatMap(listRewinders)
    .filter(({ reader, rewind }) => reader.client === client && !restarts(rewind))
    .some(({ rewind }) => forced > 0 && rewind.fetches.count < 2 * forced + MIN_REPEATS);
}

function isStuck({ reading, reader, rewind }: Rewinder, { groups }: Ledger): boolean {
  const isMember = groups.findMember(reader.client, reading.group) !== undefined;
  const passedAt = findProgress(reading, rewind);
  // A group starts again at its commit. Other new connections can be those of a tool that is run again.
  const { count, first, last, seconds, series } = isMember && !passedAt ? rewind.fetches : rewind.seeks;
  const repeats = count - series.valueBy(passedAt);
  const isRecent = (reader.fetched.points.at(-1)?.[0] ?? last) - last <= seconds;
  const isLong = isMember && repeats >= 2 && last - Math.max(rewind.since, passedAt) >= LONG_SECONDS;
  return isRecent && (isLong || (repeats >= MIN_REPEATS && last - Math.max(first, passedAt) >= MIN_SECONDS));
}

/** Returns when the group first committed its highest offset, or 0 if it hasn't passed the rewind. */
function findProgress({ commit }: PartitionReading, rewind: Rewind): number {
  if (!commit || (commit.offsets.last ?? -1) <= rewind.offset) return 0;
  return highest(commit.offsets.points, ([, offset]) => offset)![0];
}
