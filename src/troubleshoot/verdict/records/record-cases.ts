import { groupsOf } from "../../../core/collections/index.ts";
import type { Harm } from "../../diagnosis/index.ts";
import { isConfirmed, isRecordConfirmed, keepsTimestamps, sequenceOf } from "../../ledger/index.ts";
import { overtakerOf, storedTriesOf } from "./overtaking.ts";
import type { ReplayFinder } from "./repeats.ts";
import { fateOf, offsetOf, type WatchedRecord, type WatchedTry } from "./watched-try.ts";

/**
 * What can be special about a record, besides harm.
 *
 * - `unconfirmed`: it is stored, but its producer doesn't know.
 * - `unanswered`: it went to a broker, which didn't say whether it stored it.
 * - `ambiguous`: it can't be told from an equal record.
 * - `aborted`: its transaction was aborted after an outage or a late response, perhaps on purpose.
 * - `torn`: the log has it as committed, but its producer never committed it.
 * - `unopened`: it has failed in a batch that is too large to open, so its retry may have been missed.
 * - `overtaken`: the application sent it again, after records with other keys.
 * - `keyless`: the application sent it again after later ones, but it has no key, so its order may or may not matter.
 */
export type RecordCase =
  Harm | "overtaken" | "keyless" | "unconfirmed" | "unanswered" | "ambiguous" | "aborted" | "torn" | "unopened";

/** Returns a try for each copy of a record in the log. A broker stores a sequence number once. */
export function copiesOf(record: WatchedRecord): WatchedTry[] {
  const stored = storedTriesOf(record);
  if (stored.length < 2) return stored;
  const placed = stored.filter((one) => offsetOf(one) !== undefined);
  const sequences = new Set(placed.map(sequenceOf));
  const unplaced = stored.filter((one) => offsetOf(one) === undefined && !sequences.has(sequenceOf(one) ?? ""));
  return [
    ...groupsOf(placed, (one) => `${offsetOf(one)} ${one.batch.partition.name}`),
    ...groupsOf(unplaced, (one) => sequenceOf(one) ?? one),
  ].map(([first]) => first);
}

/** Whether a record isn't committed because the application chose so, or will be made again from its input. */
export function isHarmlessAbort(tries: readonly WatchedTry[], replays: ReplayFinder): boolean {
  const last = tries.at(-1)!;
  const { write, trouble } = last.watched;
  if (!trouble || write.transaction!.state === "committed") return false;
  const isChosen = trouble.abort === "chosen" && tries.some(({ batch }) => isConfirmed(batch));
  return isChosen || trouble.producer.commitsOffsets || replays.between(last)?.isUncommitted === true;
}

function hasSameSequence(one: WatchedTry, other: WatchedTry): boolean {
  return one.batch.head.producerId >= 0 && sequenceOf(one) === sequenceOf(other);
}

/** Lists what is special about a record. */
export function casesOf(
  record: WatchedRecord,
  copies: readonly WatchedTry[],
  isRolledBack: boolean,
  replays: ReplayFinder,
): RecordCase[] {
  const { tries, hasTwins, mayBeRetry } = record;
  const cases: RecordCase[] = [];
  const wasConfirmed = tries.some(isRecordConfirmed);
  // A later try with the same sequence number settles an earlier one.
  const isOpen = (one: WatchedTry): boolean =>
    fateOf(one) === "maybe" && !copies.some((copy) => hasSameSequence(one, copy));
  if (copies.length > 1) cases.push("writtenTwice");
  const overtaker = overtakerOf(record, replays);
  if (overtaker) cases.push(overtaker.kind);
  if (copies.some(isTorn)) cases.push("torn");
  else if (copies.length < 2 && tries.some(isOpen)) cases.push("unanswered");
  else if (isRolledBack) return cases;
  else if (copies.length === 0 && tries.at(-1)!.watched.trouble?.abort === "unclear") cases.push("aborted");
  else if (copies.length === 0 && wasConfirmed) cases.push("lost");
  else if (mayBeRetry || (hasTwins && !wasConfirmed && !keepsTimestamps(tries[0]))) cases.push("ambiguous");
  else if (copies.length === 0) cases.push(tries[0].content < 0 ? "unopened" : "givenUp");
  else if (!wasConfirmed && !copies[0]!.watched.isImplied) cases.push("unconfirmed");
  return cases;
}

function isTorn({ batch: { transaction } }: WatchedTry): boolean {
  return transaction?.state === "aborted" || transaction?.state === "open";
}
