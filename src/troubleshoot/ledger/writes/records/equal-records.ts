// Judges records with the same key and value that nothing else connects. kafkajs and applications make a record again
// for a retry, with a new timestamp. But a program can also send equal records on purpose.
import { sumOf } from "../../../../core/collections/index.ts";
import { isConfirmed, isIdempotent, isLate, LATE_RETRY_SECONDS, TIMEOUT_SECONDS, type WriteTry } from "../write-try.ts";
import type { FailureTimes } from "./failure-times.ts";
import { hasFailedBy, isOverBy, keepsTimestamps, type RecordTry, type SentRecord } from "./record-try.ts";

/** What the earlier records of a topic show about its producers. */
export interface TopicHabits {
  /** The contents that are sent several times on purpose. */
  repeated: Set<number>;
  /** How many different contents were seen at once. */
  distinctCount: number;
  /** How many unique records were left out, because they need no joining. */
  singleCount?: number;
}

/**
 * Why a try has the content of an earlier record. Without evidence, the failures between both decide.
 *
 * - `sent-again`: it is that record, unless the topic is full of repeats.
 * - `may-be-sent-again`: it is that record if the topic's other records are unique.
 * - `on-purpose`: it is a new record.
 * - `on-purpose-if-alone`: it is a new record if no other content of the topic comes twice.
 */
export type RepeatEvidence = "sent-again" | "may-be-sent-again" | "on-purpose" | "on-purpose-if-alone" | undefined;

/** What only a reader of all records knows. With it, a record that was confirmed can count as sent again. */
export interface TopicContext<Try extends RecordTry> {
  habits: TopicHabits;
  failures: FailureTimes;
  explain?(record: SentRecord<Try>, next: Try): RepeatEvidence;
}

/** What a record is, if an equal one came before it. */
type Reading = "retry" | "twin" | "doubt";

/** A failure reaches the records that are this close to it. */
const NEAR_SECONDS = 1;
/** A client that has stopped waiting sends a record again within this time. */
export const RESEND_SECONDS = 30;
/** A consumer repeats its work within this time. A rebalance can take `max.poll.interval.ms`, which is 5 minutes. */
const REPLAY_SECONDS = 600;
/** With this many different records, and none repeated on purpose, equal content means the same record. */
const ENOUGH_DISTINCT = 20;
const MAX_RECORDS_PER_CONTENT = 3;
const MAX_REPEATED = 10_000;

/**
 * Joins the equal records of a topic that are really retries.
 * @param contents the records of each content, in the order of sending
 */
export function joinEqual<Try extends RecordTry>(
  contents: readonly SentRecord<Try>[][],
  { habits, failures, explain }: TopicContext<Try>,
): SentRecord<Try>[] {
  const repeats = contents.filter(({ length }) => length > 1);
  const mayBeSentAgain = (record: SentRecord<Try>, next: Try): boolean =>
    followsFailure(record, next, failures) || explain?.(record, next)?.startsWith("on-purpose") === false;
  const isOnPurpose = (records: SentRecord<Try>[]): boolean =>
    habits.repeated.has(records[0]!.tries[0].content) ||
    records.some((record, i) => i > 0 && !mayBeSentAgain(records[i - 1]!, record.tries[0]));
  const twins = new Set(contents.filter(isOnPurpose));
  for (const [record] of twins) if (habits.repeated.size < MAX_REPEATED) habits.repeated.add(record!.tries[0].content);
  const singles = habits.singleCount ?? 0;
  habits.distinctCount = Math.max(habits.distinctCount, contents.length + singles);
  const isUnique =
    habits.repeated.size === 0 &&
    habits.distinctCount >= ENOUGH_DISTINCT &&
    sumOf(contents, ({ length }) => length) + singles <= MAX_RECORDS_PER_CONTENT * habits.distinctCount;
  // If most repeats follow no failure, the others are probably on purpose too.
  const isRepetitive = 2 * twins.size > repeats.length;
  const readingOf = (record: SentRecord<Try>, next: Try): Reading => {
    const evidence = explain?.(record, next);
    if (evidence === "on-purpose" || (evidence === "on-purpose-if-alone" && repeats.length === 1)) return "twin";
    if (hasFailedBefore(record.tries.at(-1)!, next)) return "retry";
    if (isRepetitive) return "twin";
    return evidence === "sent-again" || isUnique ? "retry" : "doubt";
  };
  return contents.flatMap((records) => {
    if (!twins.has(records)) return joinRun(records, readingOf);
    for (const record of records) record.hasTwins = true;
    return records;
  });
}

/**
 * Joins equal records without knowing the topic's other records. A record only continues one whose last try has just failed.
 * @param records those of one content, in the order of sending
 */
export function joinFailed<Try extends RecordTry>(records: readonly SentRecord<Try>[]): SentRecord<Try>[] {
  const joined: SentRecord<Try>[] = [];
  const queues = new Map<string, SentRecord<Try>[]>();
  const isPair = records.length === 2;
  for (const record of records) {
    const [next] = record.tries;
    const queue = queues.get(next.batch.client.key) ?? [];
    queues.set(next.batch.client.key, queue);
    while (queue[0] && isForgottenBy(queue[0].tries.at(-1)!.batch, next.batch)) queue.shift();
    // If a library keeps timestamps, only the application can have made a retry with a new one. It may as well repeat itself.
    const mayBeRetry = queue[0] && (isPair || !keepsTimestamps(next));
    const known = mayBeRetry && isResentBy(queue[0]!.tries.at(-1)!, next, isPair) ? queue.shift() : undefined;
    if (known) for (const one of record.tries) known.tries.push(one);
    else joined.push(record);
    const { batch } = record.tries.at(-1)!;
    if (isConfirmed(batch) ? isLate(batch) && !isIdempotent(batch) : batch.heard !== "unknown")
      queue.push(known ?? record);
  }
  return joined;
}

function isForgottenBy(last: WriteTry, next: WriteTry): boolean {
  return next.sentAt - last.endedAt > (isConfirmed(last) ? LATE_RETRY_SECONDS : RESEND_SECONDS);
}

/** @param isPair whether nothing shows that the content is repeated on purpose */
function isResentBy(last: RecordTry, next: RecordTry, isPair: boolean): boolean {
  if (last.batch.sentAt >= next.batch.sentAt) return false;
  // Most clients close their connection when they stop waiting for a late response.
  const hasLeft = last.batch.connection !== next.batch.connection && next.batch.sentAt < last.batch.endedAt;
  if (isConfirmed(last.batch)) return hasLeft || (isPair && isOverBy(last.batch, next.batch));
  return hasFailedBy(last, next) && (isOverBy(last.batch, next.batch) || last.batch.heard === "nothing");
}

function joinRun<Try extends RecordTry>(
  records: readonly SentRecord<Try>[],
  readingOf: (record: SentRecord<Try>, next: Try) => Reading,
): SentRecord<Try>[] {
  const joined = records.slice(0, 1);
  for (const record of records.slice(1)) {
    const { tries } = joined.at(-1)!;
    const reading = readingOf(joined.at(-1)!, record.tries[0]);
    if (reading === "retry") for (const one of record.tries) tries.push(one);
    else joined.push({ ...record, hasTwins: reading === "twin", mayBeRetry: reading === "doubt" });
  }
  return joined;
}

/** Whether something could have made a producer send a record again. */
function followsFailure({ tries }: SentRecord, next: RecordTry, failures: FailureTimes): boolean {
  const [first] = tries;
  const last = tries.at(-1)!;
  const { acks, fate, partition, sentAt, endedAt } = last.batch;
  const isInNewTopic = partition.isFormer && partition !== next.batch.partition;
  if ((acks === 0 && fate !== "stored") || isInNewTopic) return false;
  if (hasFailedBy(last, next)) return sentAt < next.batch.sentAt;
  // A program can copy the timestamp from its input.
  const [since, until] =
    first.timestamp === next.timestamp ? [first.batch.sentAt, next.batch.sentAt] : [createdAt(first), createdAt(next)];
  if (until <= since || until - since > REPLAY_SECONDS) return false;
  const wasWaiting = until - since >= TIMEOUT_SECONDS && until < endedAt;
  const reach = wasWaiting ? RESEND_SECONDS : until >= sentAt ? NEAR_SECONDS : 0;
  return failures.hasBetween(since - reach, until);
}

/** When the application gave a record to its producer. Its timestamp says so, unless the application set another time. */
export function createdAt({ timestamp, batch: { sentAt } }: RecordTry): number {
  const age = sentAt - timestamp / 1000;
  return age >= 0 && age < REPLAY_SECONDS ? timestamp / 1000 : sentAt;
}

/** Whether a try has failed, as far as its client knew when it sent the next one. */
function hasFailedBefore(last: RecordTry, next: RecordTry): boolean {
  const { client, hasFailedSibling, sentAt, endedAt, connection, partition } = last.batch;
  if (hasFailedBy(last, next)) return true;
  if (client !== next.batch.client || !isConfirmed(last.batch)) return false;
  if (hasFailedSibling) return true;
  if (partition !== next.batch.partition && next.timestamp === last.timestamp) return false;
  // The response was on its way when the client closed the connection.
  if (next.timestamp === last.timestamp && next.batch.connection !== connection) return true;
  const hasTimedOut = next.batch.sentAt < endedAt && next.batch.sentAt - sentAt >= TIMEOUT_SECONDS;
  return hasTimedOut && !keepsTimestamps(last);
}
