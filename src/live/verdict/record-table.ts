import { crc32 } from "node:zlib";
import { groupsOf } from "../../core/collections/index.ts";
import type { LazyRecord } from "../../core/records/index.ts";
import { crc32c } from "../../core/wire/index.ts";
import {
  FailureTimes,
  isRecordConfirmed,
  joinRetries,
  NEAR_SECONDS,
  RESEND_SECONDS,
  type TopicHabits,
  visitRecords,
} from "../../traffic/ledger/index.ts";
import { markOvertaking } from "./overtaking.ts";
import { isHarmlessAbort, Tally } from "./tally.ts";
import type { WatchedBatch, WatchedRecord, WatchedTry } from "./watched-try.ts";

/** With this many tries, those of finished records are counted and forgotten. */
const SWEEP_AT = 100_000;
/** A batch takes as much memory as this many of its records. */
const BATCH_COST = 5;
const EMPTY = new Uint8Array(0);

/** The records that may still be sent again, with their tries, in bounded memory. */
export class RecordTable {
  /** Whether it has forgotten records that weren't finished. */
  isFull = false;
  /** Whether it has forgotten confirmed records that their client might still send again. */
  wasCrowded = false;
  hasUnreadable = false;
  readonly failures: FailureTimes = new FailureTimes();
  #tries: WatchedTry[] = [];
  readonly #sweepAt: number;
  /** If more are left after a sweep, the table is full. */
  readonly #maxKept: number;
  #room: number;
  readonly #finished = new Tally();
  readonly #habits = new Map<string, TopicHabits>();

  constructor(sweepAt: number = SWEEP_AT) {
    this.#sweepAt = sweepAt;
    this.#maxKept = 2 * sweepAt;
    this.#room = sweepAt;
  }

  /** Counts records that were stored at their first try, without reading them. */
  countUnread(count: number): void {
    this.#finished.sent += count;
    this.#finished.stored += count;
  }

  /** Reads the records of a batch. */
  read(watched: WatchedBatch, bytes: Uint8Array): void {
    const batch = watched.write;
    let index = 0;
    const isRead = visitRecords(bytes, (record) => {
      const timestamp = Number(record.timestamp);
      this.#tries.push({
        batch,
        watched,
        index,
        content: contentOf(record),
        timestamp,
        overtakenAt: Number.POSITIVE_INFINITY,
      });
      return ++index < this.#sweepAt + this.#maxKept;
    });
    this.hasUnreadable ||= !isRead || index < batch.head.count;
    this.#room -= index + BATCH_COST;
    if (this.#room < 0) this.#sweep(batch.sentAt);
  }

  /** Says what has become of all records so far. It learns no habits, because later traffic can still explain a repeat. */
  tally(): Tally {
    const tally = this.#finished.copy();
    for (const record of this.#records(structuredClone(this.#habits))) tally.add(record);
    return tally;
  }

  #records(allHabits: Map<string, TopicHabits>): WatchedRecord[] {
    this.#tries.sort((a, b) => a.batch.number - b.batch.number || a.index - b.index);
    const records = groupsOf(this.#tries, ({ batch }) => batch.partition.topic).flatMap((tries) => {
      const { topic } = tries[0].batch.partition;
      const habits = allHabits.get(topic) ?? { repeated: new Set(), distinctCount: 0 };
      allHabits.set(topic, habits);
      return joinRetries(tries, { habits, failures: this.failures });
    });
    markOvertaking(records);
    return records;
  }

  #sweep(now: number): void {
    const records = this.#records(this.#habits);
    const open = records.filter((record) => !isFinished(record) || this.#mayComeAgain(record, now));
    const openTries = open.flatMap(({ tries }) => tries);
    const cost = openTries.length + BATCH_COST * new Set(openTries.map(({ batch }) => batch)).size;
    const isCrowded = cost > this.#maxKept;
    this.wasCrowded ||= isCrowded;
    // A confirmed record is only kept in case its client sends it again, so those go first.
    const kept = new Set(isCrowded ? open.filter((record) => !isFinished(record)) : open);
    this.#tries = [...kept].flatMap(({ tries }) => tries);
    if (this.#tries.length > this.#maxKept) {
      this.isFull = true;
      this.#tries = [];
    }
    for (const record of records) if (!kept.has(record)) this.#finished.add(record);
    this.#room = this.#sweepAt;
  }

  #mayComeAgain({ tries }: WatchedRecord, now: number): boolean {
    const { sentAt, endedAt } = tries.at(-1)!.batch;
    return now - endedAt < RESEND_SECONDS && this.failures.hasBetween(sentAt - NEAR_SECONDS, endedAt + NEAR_SECONDS);
  }
}

function isFinished({ tries }: WatchedRecord): boolean {
  const last = tries.at(-1)!;
  if (!tries.every(({ watched }) => watched.isSettled)) return false;
  return isRecordConfirmed(last) || (last.batch.transaction?.state === "aborted" && isHarmlessAbort(tries));
}

/** Hashes the key and the value to 53 bits. Headers are left out, because tracing changes them in each try. */
function contentOf(record: LazyRecord): number {
  const key = record.key ?? EMPTY;
  const value = record.value ?? EMPTY;
  const low = crc32c(value) ^ Math.imul(crc32c(key) + key.length, 31);
  return crc32(value, crc32(key)) * 2 ** 21 + (low >>> 11);
}
