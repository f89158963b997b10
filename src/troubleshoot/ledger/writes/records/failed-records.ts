import { groupsOf, PairMap, type Some, sumOf } from "../../../../core/collections/index.ts";
import { behaviourOf } from "../../../advice/index.ts";
import type { SeenClient } from "../../connections/clients.ts";
import type { Partition } from "../../partitions/partition.ts";
import { isIdempotent, isLate, LATE_RETRY_SECONDS, type WriteTry } from "../write-try.ts";
import { recordsOf, standInOf } from "./contents.ts";
import { RESEND_SECONDS, type RepeatEvidence, type TopicHabits } from "./equal-records.ts";
import { FailureTimes } from "./failure-times.ts";
import { joinRetries } from "./join-retries.ts";
import { keepsTimestamps, offsetOfTry, type RecordTry, type SentRecord } from "./record-try.ts";

/** Records that have the same tries. Their first try has failed, or is in doubt. */
export interface Delivery {
  tries: Some<WriteTry>;
  count: number;
  /** The position of the first record in each try. */
  indexes: number[];
  /** The offsets at which the first record was seen, each with the exchange that shows it. */
  offsets: Map<number, number>;
  /** The lowest offset among the records that their producer first sent after them, unless they were stored before it. */
  overtaker: { write: WriteTry; offset: number } | undefined;
  /** Whether equal records followed. Only a timestamp tells those from a retry. */
  hasLaterTwin: boolean;
  /** Whether their batch or a later one can't be opened, so that a retry may have been missed. */
  mayBeHidden: boolean;
}

/** A later fetch can still add offsets. */
type RecordGroup = Omit<Delivery, "offsets">;

/** A record's first try keeps what later records have shown, because those are forgotten. */
type FollowedTry = RecordTry & Partial<Pick<Delivery, "overtaker" | "hasLaterTwin" | "mayBeHidden">>;
type FollowedRecord = SentRecord<FollowedTry>;

/** What a client has sent to a topic since a failure. */
interface Lane {
  tries: FollowedTry[];
  /** The contents of the records that may come again. */
  awaited: Set<number>;
  habits: TopicHabits;
}

const MAX_RECORD_TRIES = 100_000;
const MAX_FINISHED = 10_000;
const MAX_TRIES_EACH = 5;
/** It takes at least this many records between two sweeps. */
const SWEEP_RECORDS = 1000;

/** Opens a client's batches for a topic from its first failure on, until all of its failed records are stored. */
export class FailedRecords {
  readonly #onFull: () => void;
  #lanes = new PairMap<SeenClient, string, Lane>(Number.POSITIVE_INFINITY);
  readonly #finished: RecordGroup[] = [];
  /** Undefined if it has got records since the last sweep. */
  #unfinished: RecordGroup[] | undefined;
  #room = SWEEP_RECORDS;
  #now = 0;
  /** Whether the last sweep had to leave records out. */
  #isCrowded = false;

  /** @param onFull is called if records are left out */
  constructor(onFull: () => void) {
    this.#onFull = onFull;
  }

  get deliveries(): Delivery[] {
    this.#unfinished ??= toGroups(this.#sweep());
    const deliveries = [...this.#finished, ...this.#unfinished].map((own) => ({ ...own, offsets: offsetsOf(own) }));
    return deliveries.sort((a, b) => a.tries[0].number - b.tries[0].number);
  }

  /** Takes each try in the order of sending, if possible with its result. */
  add(write: WriteTry, bytes: Uint8Array): void {
    const { client, partition, head, sentAt } = write;
    this.#now = sentAt;
    if (!mayComeAgain(write) && !this.#lanes.get(client, partition.topic)) return;
    const lane = this.#lanes.at(client, partition.topic, newLane);
    const all = recordsOf(write, bytes) ?? [
      { batch: write, index: 0, content: standInOf(bytes), timestamp: head.baseTimestamp },
    ];
    if (mayComeAgain(write) && this.#isCrowded) this.#onFull();
    else if (mayComeAgain(write)) for (const { content } of all) lane.awaited.add(content);
    // One new record is enough to show that the batch has overtaken others.
    const firstNew = mayComeAgain(write) ? undefined : all.find(({ content }) => !lane.awaited.has(content));
    const tries = all.filter((one) => one === firstNew || lane.awaited.has(one.content));
    for (const one of tries) lane.tries.push(one);
    this.#unfinished = undefined;
    this.#room -= tries.length;
    if (this.#room < 0) this.#sweep();
  }

  /** Joins the tries, and forgets the records that won't come again. Returns the others. */
  #sweep(): FollowedRecord[] {
    const lanes = [...this.#lanes.values()];
    const kept: FollowedRecord[] = [];
    let keptTries = 0;
    this.#lanes = new PairMap(Number.POSITIVE_INFINITY);
    for (const { tries, habits } of lanes) {
      const retried: FollowedRecord[] = [];
      tries.sort((a, b) => a.batch.number - b.batch.number || a.index - b.index);
      const records = joinRetries(tries, { habits, failures: new FailureTimes(), explain: explainRepeat });
      noteOvertakers(records);
      noteDoubts(records);
      for (const record of records) {
        const { batch } = record.tries[0];
        dropMiddleTries(record);
        if (this.#isFinished(record)) {
          if (record.tries.length > 1 && !isIdempotent(batch)) retried.push(record);
        } else if (keptTries >= MAX_RECORD_TRIES) this.#onFull();
        else {
          const lane = this.#lanes.at(batch.client, batch.partition.topic, () => ({ ...newLane(), habits }));
          for (const one of record.tries) lane.tries.push(one);
          lane.awaited.add(record.tries[0].content);
          keptTries += record.tries.length;
          kept.push(record);
        }
      }
      for (const group of toGroups(retried))
        if (this.#finished.length < MAX_FINISHED) this.#finished.push(group);
        else this.#onFull();
    }
    this.#isCrowded = keptTries >= MAX_RECORD_TRIES;
    this.#room = Math.max(keptTries, SWEEP_RECORDS);
    return kept;
  }

  #isFinished({ tries }: FollowedRecord): boolean {
    const { batch: last } = tries.at(-1)!;
    if (tries.some(({ batch }) => batch.exchange === 0)) return false;
    return !mayComeAgain(last) || (last.heard === "success" && this.#now - last.endedAt > LATE_RETRY_SECONDS);
  }
}

/** Whether a client has a reason to send the records of a try again. */
export function mayComeAgain(write: WriteTry): boolean {
  const { heard, hasFailedSibling, isRepeated, client } = write;
  if (heard !== "success") return heard !== "unknown";
  if (hasFailedSibling && behaviourOf(client).mixesUpSends) return true;
  return !isIdempotent(write) && (isLate(write) || isRepeated);
}

function newLane(): Lane {
  return { tries: [], awaited: new Set(), habits: { repeated: new Set(), distinctCount: 0 } };
}

/** A confirmed record only counts as sent again with its whole batch, because a program can also repeat a record. */
function explainRepeat({ tries }: FollowedRecord, next: FollowedTry): RepeatEvidence {
  const last = tries.at(-1)!;
  const { heard, sentAt, endedAt, connection, partition, identity, hasFailedSibling } = last.batch;
  const hasSameTime = last.timestamp === next.timestamp;
  if (last.batch === next.batch || (partition.isRepetitive && !hasSameTime)) return "on-purpose";
  const isMuchLater = next.batch.sentAt - (Number.isFinite(endedAt) ? endedAt : sentAt) > RESEND_SECONDS;
  // A broker responds in order. So if it responded to the later try, the capture only lacks the earlier response.
  const wasAnswered = heard === "cut-off" && connection === next.batch.connection && next.batch.heard === "success";
  if (!hasSameTime && (wasAnswered || (isMuchLater && keepsTimestamps(last)))) return "on-purpose";
  if (heard !== "success" || !mayComeAgain(last.batch)) return undefined;
  const isSoon = next.batch.sentAt - endedAt <= LATE_RETRY_SECONDS;
  const isSameBatch = hasFailedSibling || identity === next.batch.identity;
  return isSoon && isSameBatch && (hasSameTime || !keepsTimestamps(last)) ? "sent-again" : undefined;
}

/** The last try says how it ended, and the tries that may be stored say how often. */
function dropMiddleTries({ tries }: FollowedRecord): void {
  while (tries.length > MAX_TRIES_EACH) {
    const rejected = tries.findLastIndex(({ batch }, i) => i < tries.length - 1 && batch.fate === "not-stored");
    tries.splice(rejected > 0 ? rejected : -2, 1);
  }
}

function noteOvertakers(records: readonly FollowedRecord[]): void {
  const lowest = new Map<Partition, Delivery["overtaker"]>();
  const withRetries = new Set(records.flatMap(({ tries }) => tries.slice(1).map(({ batch }) => batch)));
  for (const { tries, hasTwins } of records.toReversed()) {
    const stored = tries.find(({ batch }) => batch.offset !== undefined);
    const { batch } = stored ?? tries.at(-1)!;
    const offset = stored ? offsetOfTry(stored)! : Number.POSITIVE_INFINITY;
    const later = lowest.get(batch.partition);
    if (later && later.offset < offset) tries[0].overtaker ??= later;
    // If its batch has retries, a record with a twin may be a retry too.
    else if (stored && !(hasTwins && withRetries.has(batch))) lowest.set(batch.partition, { write: batch, offset });
  }
}

function noteDoubts(records: readonly FollowedRecord[]): void {
  const lastUses = new Map(records.map(({ tries: [first] }) => [first.content, first.batch.number]));
  const lastUnopened = records.findLast(({ tries }) => tries[0].content < 0)?.tries[0].batch.number ?? 0;
  for (const { tries } of records) {
    const [first] = tries;
    if (lastUses.get(first.content)! > tries.at(-1)!.batch.number) first.hasLaterTwin = true;
    if (lastUnopened >= first.batch.number) first.mayBeHidden = true;
  }
}

function toGroups(records: readonly FollowedRecord[]): RecordGroup[] {
  const keyOf = ({ tries }: FollowedRecord): string =>
    `${tries.map(({ batch }) => batch.number)} ${tries[0].hasLaterTwin}`;
  return groupsOf(records, keyOf).map((group) => {
    const [{ tries }] = group;
    const [{ overtaker, hasLaterTwin = false, mayBeHidden = false }] = tries;
    return {
      tries: tries.map(({ batch }) => batch) as Some<WriteTry>,
      count: sumOf(group, ({ tries: [{ content, batch }] }) => (content < 0 ? batch.head.count : 1)),
      indexes: tries.map(({ index }) => index),
      overtaker,
      hasLaterTwin,
      mayBeHidden,
    };
  });
}

function offsetsOf({ tries, indexes }: RecordGroup): Map<number, number> {
  const offsets = new Map<number, number>();
  for (const [i, { offset, exchange }] of tries.entries())
    if (offset !== undefined) offsets.set(offset + indexes[i]!, exchange);
  for (const [i, { fetchedAt = [] }] of tries.entries())
    for (const [offset, exchange] of fetchedAt) offsets.set(offset + indexes[i]!, exchange);
  return offsets;
}
