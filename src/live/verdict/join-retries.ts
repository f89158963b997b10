// Tells a retry from a new record. A record has no ID, so the evidence is its content, its timestamp and its sequence number.
import { groupsOf, type Some } from "../../traffic/ledger/index.ts";
import { isConfirmed, offsetOfTry, type RecordTry, TIMEOUT_SECONDS } from "./batch-try.ts";

/** A record, with each try to write it. */
export interface SentRecord {
  tries: Some<RecordTry>;
  /** Whether another record has the same content, so that a retry of this one may have been missed. */
  hasTwins: boolean;
  /** Whether it equals a confirmed record, and may be a retry of it. */
  mayBeRetry: boolean;
  /** The tries that a broker confirmed with the offset of another record, because they had its sequence number. */
  swallowed?: RecordTry[];
}

interface FailedTry {
  failed: RecordTry;
  record: SentRecord;
}

/** What the earlier records of a topic show about its producers. */
export interface TopicHabits {
  /** The contents that are sent several times on purpose. */
  repeated: Set<number>;
  hasRepeats: boolean;
  /** How many different contents were seen at once. */
  distinctCount: number;
}

/** A client that has missed a confirmation sends the record again within this time. */
export const RESEND_SECONDS = 30;
/** After this many records without a repeat, equal content means the same record. */
const ENOUGH_DISTINCT = 20;
/** If it comes this soon, the failure was the cause. */
const PROMPT_SECONDS = 5;
const MAX_REPEATED = 10_000;
/** These libraries keep the timestamp of a record when they send it again. */
const KEEPS_TIMESTAMPS: readonly unknown[] = ["Java", "librdkafka", "franz-go"];

/** Joins the tries of each record of a topic. Both lists are in the order of sending. */
export function joinRetries(tries: readonly RecordTry[], habits: TopicHabits): SentRecord[] {
  const contents = groupsOf(tries, ({ content }) => content).map(joinExact);
  for (const records of contents) {
    if (records.length === 1 || !isRepeatedOnPurpose(records)) continue;
    habits.hasRepeats = true;
    if (habits.repeated.size < MAX_REPEATED) habits.repeated.add(records[0]!.tries[0].content);
  }
  habits.distinctCount = Math.max(habits.distinctCount, contents.length);
  const isUnique = !habits.hasRepeats && habits.distinctCount >= ENOUGH_DISTINCT;
  const joined = contents.flatMap((records) => {
    const isRepeated = habits.repeated.has(records[0]!.tries[0].content) || isRepeatedOnPurpose(records);
    if (!isRepeated) return joinSimilar(records, isUnique);
    for (const record of records) record.hasTwins = true;
    return records;
  });
  joined.sort(({ tries: [a] }, { tries: [b] }) => a.batch.number - b.batch.number || a.index - b.index);
  markSwallowed(joined);
  return joined;
}

/** Joins the tries of one content that have the same sequence number, or the same timestamp after a failure. */
function joinExact(tries: readonly RecordTry[]): SentRecord[] {
  if (tries.length === 1) return [recordOf(tries[0]!)];
  const records: SentRecord[] = [];
  const bySequence = new Map<string | undefined, SentRecord>();
  const queues = new Map<string, FailedTry[]>();
  for (const next of tries) {
    const sequence = sequenceOf(next);
    const key = `${next.timestamp} ${next.batch.partition.name} ${next.batch.client.key}`;
    const queue = queues.get(key) ?? [];
    const known = bySequence.get(sequence) ?? takeRetried(queue, next);
    const record = known ?? recordOf(next);
    if (known) known.tries.push(next);
    else records.push(record);
    if (sequence) bySequence.set(sequence, record);
    if (isConfirmed(next)) continue;
    queue.push({ failed: next, record });
    queues.set(key, queue);
  }
  return records;
}

/** Takes the oldest failed record out of a queue, if its producer knew of the failure when it sent a try. */
function takeRetried(queue: FailedTry[], { batch }: RecordTry): SentRecord | undefined {
  while (queue[0] && queue[0].record.tries.at(-1) !== queue[0].failed) queue.shift();
  const last = queue[0]?.failed.batch;
  const isOver = last && (last.connection !== batch.connection || last.endedAt <= batch.sentAt);
  return isOver ? queue.shift()!.record : undefined;
}

/** Whether a content was sent again although nothing could have made the producer retry. */
function isRepeatedOnPurpose(records: readonly SentRecord[]): boolean {
  return records.some(({ tries: [next] }, i) => {
    const before = records[i - 1]?.tries;
    if (!before) return false;
    const last = before.at(-1)!;
    // The next one was already on its way.
    if (last.batch.number >= next.batch.number || last.batch.sentAt === next.batch.sentAt) return true;
    if (!isConfirmed(last)) return false;
    const isSettled = !last.batch.isNearFailure || next.batch.sentAt - last.batch.endedAt > RESEND_SECONDS;
    const isInNewTopic = last.batch.partition.isFormer && last.batch.partition !== next.batch.partition;
    return isSettled || isInNewTopic || last.batch.isUnasked;
  });
}

/** Joins records of one content with other timestamps. kafkajs and applications make a record again for a retry. */
function joinSimilar(records: readonly SentRecord[], isUnique: boolean): SentRecord[] {
  const joined = records.slice(0, 1);
  for (const record of records.slice(1)) {
    const { tries } = joined.at(-1)!;
    const [last, next] = [tries.at(-1)!, record.tries[0]];
    const isPrompt = last.batch.client === next.batch.client && next.batch.sentAt - last.batch.endedAt < PROMPT_SECONDS;
    if ((isUnique && isPrompt) || hasFailedBefore(last, next)) for (const one of record.tries) tries.push(one);
    else joined.push({ ...record, mayBeRetry: true });
  }
  return joined;
}

/** Whether a try has failed, as far as its client knew when it sent the next one. */
function hasFailedBefore(last: RecordTry, next: RecordTry): boolean {
  const { client, hasFailedSibling, sentAt, endedAt, connection } = last.batch;
  if (!isConfirmed(last)) return true;
  if (client !== next.batch.client) return false;
  if (hasFailedSibling) return true;
  // The response was on its way when the client closed the connection.
  if (next.timestamp === last.timestamp && next.batch.connection !== connection) return true;
  const hasTimedOut = next.batch.sentAt < endedAt && next.batch.sentAt - sentAt >= TIMEOUT_SECONDS;
  return hasTimedOut && !KEEPS_TIMESTAMPS.includes(client.library);
}

/** A producer can use a sequence number again for other records. The broker then takes them for a retry, and drops them. */
function markSwallowed(records: readonly SentRecord[]): void {
  const failed = new Map<string, SentRecord>();
  for (const record of records)
    for (const one of record.tries) {
      const isNeeded = one.batch.offset !== undefined && (failed.size > 0 || !one.batch.isConfirmed);
      const sequence = isNeeded && sequenceOf(one);
      if (!sequence) continue;
      const key = `${sequence} ${offsetOfTry(one)}`;
      const owner = failed.get(key);
      if (owner && owner !== record) record.swallowed = [...(record.swallowed ?? []), one];
      else if (!one.batch.isConfirmed) failed.set(key, record);
    }
}

function recordOf(first: RecordTry): SentRecord {
  return { tries: [first], hasTwins: false, mayBeRetry: false };
}

/** Undefined without idempotence. */
export function sequenceOf({ batch: { head, partition }, index }: RecordTry): string | undefined {
  if (head.producerId < 0) return undefined;
  return `${head.producerId} ${head.producerEpoch} ${partition.name} ${head.baseSequence + index}`;
}

/** Whether a retry of this record by its library would have been recognized among equal records. */
export function isTraceable({ tries: [{ batch }] }: SentRecord): boolean {
  return KEEPS_TIMESTAMPS.includes(batch.client.library);
}
