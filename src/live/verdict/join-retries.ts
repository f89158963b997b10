// Tells a retry from a new record. A record has no ID, so the evidence is its content, its timestamp and its sequence number.
import { groupsOf } from "../../core/collections/index.ts";
import { isConfirmed, offsetOfTry, type RecordTry, type SentRecord, sequenceOf } from "./batch-try.ts";
import { joinEqual, type TopicHabits } from "./equal-records.ts";
import type { FailureTimes } from "./failure-times.ts";

interface FailedTry {
  failed: RecordTry;
  record: SentRecord;
}

/** Joins the tries of each record of a topic. Both lists are in the order of sending. */
export function joinRetries(tries: readonly RecordTry[], habits: TopicHabits, failures: FailureTimes): SentRecord[] {
  const contents = groupsOf(tries, ({ content }) => content).map(joinExact);
  const joined = joinEqual(contents, habits, failures);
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
