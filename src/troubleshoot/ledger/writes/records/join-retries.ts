// Tells a retry from a new record. A record has no ID, so the evidence is its content, its timestamp and its sequence number.
import { groupsOf } from "../../../../core/collections/index.ts";
import { isConfirmed } from "../write-try.ts";
import { joinEqual, joinFailed, type TopicContext } from "./equal-records.ts";
import {
  hasFailedBy,
  isOverBy,
  isRecordConfirmed,
  offsetOfTry,
  type RecordTry,
  type SentRecord,
  sequenceOf,
} from "./record-try.ts";

interface FailedTry<Try extends RecordTry> {
  failed: Try;
  record: SentRecord<Try>;
}

/** A proxy passes a request on before this many equal records follow. */
const MAX_RELAYED = 100;

/** Joins the tries of each record of a topic. Both lists are in the order of sending. */
export function joinRetries<Try extends RecordTry>(
  tries: readonly Try[],
  context?: TopicContext<Try>,
): SentRecord<Try>[] {
  const contents = groupsOf(tries, ({ content }) => content).map(joinExact);
  const joined = context ? joinEqual(contents, context) : contents.flatMap(joinFailed);
  joined.sort(({ tries: [a] }, { tries: [b] }) => a.batch.number - b.batch.number || a.index - b.index);
  return joined;
}

/** Joins the tries of one content that have the same sequence number, or the same timestamp after a failure. */
function joinExact<Try extends RecordTry>(tries: readonly Try[]): SentRecord<Try>[] {
  if (tries.length === 1) return [recordOf(tries[0]!)];
  const records: SentRecord<Try>[] = [];
  const bySequence = new Map<string | undefined, SentRecord<Try>>();
  const queues = new Map<string, FailedTry<Try>[]>();
  const lastBySequence = new Map(tries.map((one) => [sequenceOf(one), one]));
  for (const next of tries) {
    const sequence = sequenceOf(next);
    const key = `${next.timestamp} ${next.batch.partition.name} ${next.batch.client.key}`;
    const queue = queues.get(key) ?? [];
    const known = bySequence.get(sequence) ?? takeRetried(queue, next) ?? findRelayed(records, next);
    const record = known ?? recordOf(next);
    if (known) known.tries.push(next);
    else records.push(record);
    if (sequence) bySequence.set(sequence, record);
    // If its sequence number comes again, that is its retry. An equal record in between is another one.
    if (isRecordConfirmed(next) || (sequence && lastBySequence.get(sequence) !== next)) continue;
    queue.push({ failed: next, record });
    queues.set(key, queue);
  }
  return records;
}

/** A capture of both sides of a proxy has a record twice at one offset: to the proxy, and from there to the broker. */
function findRelayed<Try extends RecordTry>(records: SentRecord<Try>[], next: Try): SentRecord<Try> | undefined {
  const { broker, partition, sentAt, offset } = next.batch;
  if (offset === undefined) return undefined;
  const isSame = (one: Try): boolean =>
    offsetOfTry(one) === offsetOfTry(next) &&
    one.batch.partition.name === partition.name &&
    one.batch.broker !== broker &&
    sentAt <= one.batch.endedAt;
  return records.slice(-MAX_RELAYED).find(({ tries }) => isSame(tries.at(-1)!));
}

/** Takes the oldest failed record out of a queue, if its producer knew of the failure when it sent a try. */
function takeRetried<Try extends RecordTry>(queue: FailedTry<Try>[], next: Try): SentRecord<Try> | undefined {
  while (queue[0] && !mayBeRetried(queue[0], next)) queue.shift();
  const last = queue[0]?.failed.batch;
  return last && last !== next.batch && isOverBy(last, next.batch) ? queue.shift()!.record : undefined;
}

function mayBeRetried({ failed, record }: FailedTry<RecordTry>, next: RecordTry): boolean {
  return record.tries.at(-1) === failed && (!isConfirmed(failed.batch) || hasFailedBy(failed, next));
}

function recordOf<Try extends RecordTry>(first: Try): SentRecord<Try> {
  return { tries: [first], hasTwins: false, mayBeRetry: false };
}
