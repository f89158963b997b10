import { groupsByKey, groupsOf, sumOf } from "../../../core/collections/index.ts";
import type { Blindspot } from "../../../traffic/analysis/index.ts";
import type { Ledger } from "../ledger.ts";
import type { PartitionWriter } from "../writes/writers.ts";
import { type PartitionFigures, partitionFiguresOf, type TopicFlow, topicFlowsOf } from "./flow-tables.ts";
import { flowsOf } from "./flows.ts";

/** What the clients with one ID have written to a topic. */
export interface ProducerFigures {
  clientId: string;
  /** Those that were confirmed, or sent with acks=0. */
  records: number;
  /** Each retry counts again. */
  sent: number;
}

/** A topic with its producers and its readers. */
export interface TopicOverview {
  topic: string;
  partitionCount: number;
  /** The busiest first. */
  producers: ProducerFigures[];
  /** A row for each reader, or one row without a reader. */
  flows: TopicFlow[];
}

/** How records flow from producers through topics to groups. It is plain data. */
export interface FlowOverview {
  /** How long the traffic lasted. */
  seconds: number;
  /** The busiest first. */
  topics: TopicOverview[];
  partitions: PartitionFigures[];
  /** Pairs of a topic's ID and its name. */
  topicNames: [id: string, name: string][];
}

/** Sums up who writes and reads each topic. The numbers are those of `kwire capture --summary`. */
export function flowOverviewOf(ledger: Ledger, notRead: readonly Blindspot[] = []): FlowOverview {
  const flows = flowsOf(ledger, notRead);
  const partitions = groupsByKey(flows, ({ topic }) => topic);
  const writers = groupsByKey(ledger.producers.writes.all.values(), ({ partition }) => partition.topic);
  const topics = Array.from(
    groupsByKey(topicFlowsOf(flows), ({ topic }) => topic),
    ([topic, own]): TopicOverview => ({
      topic,
      partitionCount: partitions.get(topic)!.length,
      producers: producersOf(writers.get(topic) ?? []),
      flows: own,
    }),
  );
  const named = ledger.partitions.all.filter(({ hasName, topicId }) => hasName && topicId !== "");
  return {
    seconds: ledger.end - ledger.start,
    topics: topics.sort((a, b) => trafficOf(b) - trafficOf(a)),
    partitions: flows.map(partitionFiguresOf),
    topicNames: [...new Map(named.map(({ topicId, topic }) => [topicId, topic]))],
  };
}

function producersOf(writers: readonly PartitionWriter[]): ProducerFigures[] {
  return groupsOf(writers, ({ client }) => client.name)
    .map((own) => ({
      clientId: own[0].client.name,
      records: sumOf(own, ({ confirmed, acks0 }) => confirmed + (acks0?.last ?? 0)),
      sent: sumOf(own, ({ sent }) => sent),
    }))
    .sort((a, b) => b.sent - a.sent);
}

function trafficOf({ producers, flows }: TopicOverview): number {
  return sumOf(producers, ({ sent }) => sent) + sumOf(flows, ({ read, seen }) => read ?? seen?.read ?? 0);
}
