import { groupsByKey } from "../../../core/collections/index.ts";
import type { Ledger, PartitionReading } from "../../../traffic/ledger/index.ts";
import type { SentBatches } from "../records/sent-batches.ts";
import type { GroupWatch, Pass } from "./group-watch.ts";

/** How a group has read a partition in this test. */
export interface Input extends PartitionReading {
  /** In the order of their start. */
  passes: Pass[];
}

/** What a consumer group has read in this test, and what it may have written. */
export interface GroupWork {
  group: string;
  inputs: Input[];
  /** The topics that it reads, without internal ones. */
  topics: string[];
  /** Nothing on the wire links a producer to a group. These are the topics that were first written after it got records. */
  outputs: string[];
  /** When one of them was last written; 0 without any. */
  lastOutput: number;
}

/** Lists the consumer groups that have got records. */
export function groupWorkOf(ledger: Ledger, watch: GroupWatch, batches: SentBatches): GroupWork[] {
  if (watch.passes.size === 0) return [];
  const written = writeTimesOf(batches);
  const all = ledger.readings
    .filter(({ readers }) => !readers[0]?.share)
    .map((reading): Input => {
      const passes = reading.readers.flatMap((reader) => watch.passes.get(reader) ?? []);
      return { ...reading, passes: passes.sort((a, b) => a.time - b.time) };
    });
  return [...groupsByKey(all, ({ group }) => group)].flatMap(([group, inputs]): GroupWork | [] => {
    const start = inputs.reduce(
      (time, { passes }) => Math.min(time, passes[0]?.time ?? time),
      Number.POSITIVE_INFINITY,
    );
    if (group === undefined || !Number.isFinite(start)) return [];
    const topics = [...new Set(inputs.filter(({ readers }) => readers.length > 0).map(({ named }) => named.topic))];
    const outputs = [...written].filter(
      ([topic, { first }]) => first >= start && !topics.includes(topic) && !isInternal(topic, group),
    );
    const lastOutput = outputs.reduce((time, [, { last }]) => Math.max(time, last), 0);
    return {
      group,
      inputs,
      topics: topics.filter((topic) => !isInternal(topic, group)),
      outputs: outputs.map(([topic]) => topic),
      lastOutput,
    };
  });
}

/** Whether a topic is one that Kafka Streams makes for an application, whose ID is its group. */
export function isInternal(topic: string, group: string): boolean {
  return topic.startsWith(`${group}-`) && (topic.endsWith("-changelog") || topic.endsWith("-repartition"));
}

function writeTimesOf(batches: SentBatches): Map<string, { first: number; last: number }> {
  const times = new Map<string, { first: number; last: number }>();
  for (const { model, sentAt } of batches.rows()) {
    const { topic } = model.write.partition;
    const own = times.get(topic);
    if (own) own.last = sentAt;
    else times.set(topic, { first: sentAt, last: sentAt });
  }
  return times;
}

/** Counts the different records that a group has fetched. Where passes overlap, the markers of transactions can blur it. */
export function inputCountOf({ group, inputs }: GroupWork): number {
  let count = 0;
  for (const { passes } of inputs.filter(({ named }) => !isInternal(named.topic, group))) {
    let reached = 0;
    for (const { start, end, records } of passes.toSorted((a, b) => a.start - b.start || b.end - a.end)) {
      count += start >= reached ? records : Math.min(Math.max(end - reached, 0), records);
      reached = Math.max(reached, end);
    }
  }
  return count;
}
