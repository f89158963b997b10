import { groupsOf, highest, type Some, sumOf } from "../../../../core/collections/index.ts";
import { amount, amountOf, capital, named } from "../../../../core/text/index.ts";
import { mayBe } from "../../../../traffic/analysis/index.ts";
import {
  type Ledger,
  type Partition,
  type PartitionReading,
  type PartitionWriter,
  seenBrokersOf,
} from "../../../ledger/index.ts";
import type { Check } from "../../check.ts";
import { partitionsOfTopic, readingsOfTopic } from "../../lookups.ts";
import { endLine } from "../../picture.ts";
import { theClients } from "../../words.ts";

/** The records that producers sent to the partitions of one topic. */
interface Spread {
  topic: string;
  /** The writers of the busiest partition. */
  hot: Some<PartitionWriter>;
  records: number;
  total: number;
  partitions: number;
  /** The share of the most frequent key in a sample. */
  keyShare: number;
}

const MIN_RECORDS = 100;
/** The busiest partition must have this share, and nearly twice its fair share. */
const MIN_SHARE = 0.7;
/** Without keys, a producer stays on one partition until a batch is full, or for some time. */
const STICKY_BYTES = 1 << 16;
const STICKY_SECONDS = 20;
/** One broker of several rarely leads so many partitions in a row. */
const MIN_WATCHED = 3;
const MAX_LINES = 6;

/** One partition gets most records of its topic. */
export const hotPartition: Check<Spread> = {
  id: "hot-partition",
  find: (ledger) =>
    groupsOf(ledger.producers.writes.all.values(), ({ partition }) => partition.topic).flatMap(
      (writers) => spreadOf(writers, ledger) ?? [],
    ),
  describe([{ topic, hot, records, total, partitions, keyShare }], ledger) {
    const [{ partition }] = hot;
    const clients = hot.map(({ client }) => client);
    const sample = ledger.producers.keys.all.get(topic);
    const isByKey = keyShare >= MIN_SHARE / 2;
    const readings = readingsOfTopic(topic, ledger).filter(
      (own) => own.named === partition && own.group !== undefined && own.readers.length > 0,
    );
    const members = readings.flatMap(({ group, readers }) => [group, readers[0]!.client.name]);
    const harm = readings.map((reading) => harmOf(reading, ledger)).find(Boolean);
    const isEmptyKey = isByKey && sample!.withEmptyKey >= keyShare * sample!.records;
    const others = partitionsOfTopic(topic, ledger).filter((own) => own !== partition);
    return {
      // A few busy keys are normal. With one key for everything, more partitions and consumers don't help.
      isNote: keyShare < 0.9 || !harm,
      subjects: [topic, ...clients.map(({ name }) => name)],
      affects: [topic, ...members],
      summary: `Partition ${partition.index} gets ${records === total ? "all" : "most"} records of ${named("topic", topic)}`,
      details: [
        `The partition got ${amount(records)} of ${amountOf(total, "record")}, although the topic has ${ledger.cluster.topics.has(topic) ? "" : "at least "}${partitions} partitions. One consumer has to handle them.`,
        isByKey
          ? `In a sample, ${Math.round(100 * keyShare)} % of the records have the same key.${isEmptyKey ? " That key is empty, which isn't the same as null." : ""}`
          : "No single key explains the imbalance. The producer may choose the partition itself.",
        harm ?? "The imbalance is fine if the records must stay in order, and one consumer keeps up.",
      ],
      fix: isByKey
        ? `Let ${theClients(clients)} send a key that varies. If the order doesn't matter, send a null key.`
        : `Check the partitioner of ${theClients(clients)}, and whether it passes a fixed partition.`,
      evidence: [partition.stored.last?.exchange ?? 0],
      fields: ["index"],
      picture: {
        title: `Ends of the partitions of ${topic}`,
        unit: "offset",
        lines: [partition, ...others]
          .map((own) => endLine(own, own.name))
          .filter(({ points }) => points.length > 0)
          .slice(0, MAX_LINES),
      },
    };
  },
};

/** Says how a group suffers from the busy partition. */
function harmOf({ group, partition, commit }: PartitionReading, { groups }: Ledger): string | undefined {
  const lags = (commit?.offsets.points ?? []).map(([time, offset]) => partition.end.at(time) - offset);
  if (lags.length > 1 && lags.at(-1)! - lags[0]! >= MIN_RECORDS)
    return `${capital(named("group", group!))} falls behind on this partition.`;
  const size = groups.all.get(group!)?.largestSize ?? 0;
  return size > 1
    ? `${capital(named("group", group!))} has ${size} members, but only one of them reads this partition.`
    : undefined;
}

function spreadOf(writers: Some<PartitionWriter>, ledger: Ledger): Spread | undefined {
  const { topic } = writers[0].partition;
  const listed = ledger.cluster.topics.get(topic);
  const sentTo = (own: readonly PartitionWriter[]): number => sumOf(own, ({ sent }) => sent);
  const hot = highest(
    groupsOf(writers, ({ partition }) => partition.index),
    sentTo,
  )!;
  const records = sentTo(hot);
  // Producers that aren't in the capture may fill the other partitions.
  // After a late start, its consumers may only have the topic's ID.
  const byId = readingsOfTopic(topic, ledger).flatMap(({ partition, named }) =>
    named.end.last === undefined ? partition : [],
  );
  const others = [...new Set([...partitionsOfTopic(topic, ledger), ...byId])].filter(
    (own) => own.index !== hot[0].partition.index,
  );
  const total = records + sumOf(others, (own) => Math.max(growthOf(own), sentTo(ledger.producers.writes.all.of(own))));
  const partitions = listed?.leaders.length ?? watchedCountOf([hot[0].partition, ...others]);
  if ((listed?.grownAt ?? 0) > 0 || partitions === 0 || records < MIN_RECORDS) return undefined;
  if (records / total < Math.max(MIN_SHARE, 1.9 / partitions)) return undefined;
  if (![...new Set(listed?.leaders)].every((id) => isCaptured(id, hot[0], ledger))) return undefined;
  const sample = ledger.producers.keys.all.get(topic);
  const keyShare = sample?.records
    ? (highest([...sample.trails.values()], (trail) => trail.records)?.records ?? 0) / sample.records
    : 0;
  const hasKeys = sample !== undefined && 2 * sample.withoutKey < sample.records;
  const isBeyondSticky =
    hot.some(({ bytes, first, last }) => bytes >= STICKY_BYTES && last - first >= STICKY_SECONDS) &&
    records / total >= 0.95;
  return hasKeys || isBeyondSticky ? { topic, hot, records, total, partitions, keyShare } : undefined;
}

/** Counts the partitions of a topic without Metadata. It's 0 if they may only be those of one broker. */
function watchedCountOf(partitions: readonly Partition[]): number {
  const indexes = new Set(partitions.flatMap(({ index, end }) => (end.last === undefined ? [] : index)));
  return indexes.size >= MIN_WATCHED && [...indexes].every((index) => index < indexes.size) ? indexes.size : 0;
}

function growthOf({ end: { points } }: Partition): number {
  return (points.at(-1)?.[1] ?? 0) - (points[0]?.[1] ?? 0);
}

/** Whether the capture would have the records that go to a leader. */
function isCaptured(leader: number, { partition }: PartitionWriter, ledger: Ledger): boolean {
  const { cluster, brokers } = ledger;
  if (leader === cluster.topics.get(partition.topic)!.leaders[partition.index]) return true;
  if (seenBrokersOf(ledger).unseen.includes(leader)) return false;
  const advertised = cluster.nodes.get(leader) ?? "";
  return [...brokers.all.values()].some(({ address, lastResponse }) => lastResponse > 0 && mayBe(advertised, address));
}
