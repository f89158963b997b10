import { groupsOf } from "../../core/collections/index.ts";
import type { Harm } from "../../traffic/diagnosis/index.ts";
import {
  fateOfRecord,
  isConfirmed,
  isRecordConfirmed,
  keepsTimestamps,
  offsetOfTry,
  sequenceOf,
} from "../../traffic/ledger/index.ts";
import { firstOffsetOf, storedTriesOf } from "./overtaking.ts";
import type { WatchedRecord, WatchedTry } from "./watched-try.ts";

/**
 * What can be special about a record, besides harm.
 *
 * - `unconfirmed`: it is stored, but its producer doesn't know.
 * - `unanswered`: it went to a broker, which didn't say whether it stored it.
 * - `ambiguous`: it can't be told from an equal record.
 * - `aborted`: its transaction was aborted after an outage or a late response, perhaps on purpose.
 * - `repeated`: it equals another record, and counts as a new one.
 */
export type RecordCase = Harm | "unconfirmed" | "unanswered" | "ambiguous" | "aborted" | "repeated";

/** The records of one client and topic that have the same case. */
export interface CaseGroup {
  kind: RecordCase;
  count: number;
  example: WatchedRecord;
}

const MAX_GROUPS = 1000;

/** Counts what became of records. */
export class Tally {
  /** A record counts once, however often it was sent. */
  sent = 0;
  stored = 0;
  readonly #groups = new Map<string, CaseGroup>();

  get groups(): CaseGroup[] {
    return [...this.#groups.values()];
  }

  countOf(kind: RecordCase): number {
    return this.groups.reduce((sum, group) => sum + (group.kind === kind ? group.count : 0), 0);
  }

  copy(): Tally {
    const copy = Object.assign(new Tally(), this);
    for (const [key, group] of this.#groups) copy.#groups.set(key, { ...group });
    return copy;
  }

  add(record: WatchedRecord): void {
    const copies = copiesOf(record);
    this.sent++;
    if (copies.length > 0) this.stored++;
    for (const kind of casesOf(record, copies)) {
      const { client, partition } = record.tries[0].batch;
      const own = `${kind} ${partition.topic} ${client.key}`;
      const key = this.#groups.has(own) || this.#groups.size < MAX_GROUPS ? own : kind;
      const group = this.#groups.get(key) ?? { kind, count: 0, example: record };
      group.count++;
      this.#groups.set(key, group);
    }
  }
}

/** Returns a try for each copy of a record in the log. A broker stores a sequence number once. */
export function copiesOf(record: WatchedRecord): WatchedTry[] {
  const stored = storedTriesOf(record);
  if (stored.length < 2) return stored;
  const placed = stored.filter((one) => offsetOfTry(one) !== undefined);
  const sequences = new Set(placed.map(sequenceOf));
  const unplaced = stored.filter((one) => offsetOfTry(one) === undefined && !sequences.has(sequenceOf(one) ?? ""));
  return [
    ...groupsOf(placed, (one) => `${offsetOfTry(one)} ${one.batch.partition.name}`),
    ...groupsOf(unplaced, (one) => sequenceOf(one) ?? one),
  ].map(([first]) => first);
}

/** Whether a record isn't committed because the application chose so, or will be made again from its input. */
export function isHarmlessAbort(tries: readonly WatchedTry[]): boolean {
  const { write, trouble } = tries.at(-1)!.watched;
  if (!trouble || write.transaction!.state === "committed") return false;
  const isChosen = trouble.abort === "chosen" && tries.some(({ batch }) => isConfirmed(batch));
  return isChosen || trouble.producer.commitsOffsets;
}

function hasSameSequence(one: WatchedTry, other: WatchedTry): boolean {
  return one.batch.head.producerId >= 0 && sequenceOf(one) === sequenceOf(other);
}

function casesOf(record: WatchedRecord, copies: readonly WatchedTry[]): RecordCase[] {
  const { tries, hasTwins, mayBeRetry } = record;
  const cases: RecordCase[] = [];
  const wasConfirmed = tries.some(isRecordConfirmed);
  // A later try with the same sequence number settles an earlier one.
  const isOpen = (one: WatchedTry): boolean =>
    fateOfRecord(one) === "maybe" && !copies.some((copy) => hasSameSequence(one, copy));
  if (copies.length > 1) cases.push("writtenTwice");
  if (isOvertaken(record)) cases.push("reordered");
  if (copies.length < 2 && tries.some(isOpen)) cases.push("unanswered");
  else if (copies.length === 0 && isHarmlessAbort(tries)) return cases;
  else if (copies.length === 0 && tries.at(-1)!.watched.trouble?.abort === "unclear") cases.push("aborted");
  else if (mayBeRetry || (hasTwins && !wasConfirmed && !keepsTimestamps(tries[0]))) cases.push("ambiguous");
  else if (copies.length === 0) cases.push(wasConfirmed ? "lost" : "givenUp");
  else if (!wasConfirmed) cases.push("unconfirmed");
  if (hasTwins) cases.push("repeated");
  return cases;
}

/** Only a retry can change the order of one producer's records. After an abort, the application chooses a new one. */
function isOvertaken(record: WatchedRecord): boolean {
  const [first] = record.tries;
  if (isRecordConfirmed(first) || first.batch.transaction?.state === "aborted") return false;
  const offset = firstOffsetOf(record);
  return Number.isFinite(offset) && first.overtakenAt < offset;
}
