/** What became of records and requests: sent, confirmed, fetched and committed, by whom and when. @module */

export { type BatchHead, batchHeadAt, isOldFormatAt, visitRecords } from "./batch-head.ts";
export type { Broker, Rejection, Strays } from "./brokers.ts";
export type { Call, Hang, SeenMistake, SlowResponses } from "./calls.ts";
export type { SeenClient } from "./clients.ts";
export { mayBe, type ReplicaState } from "./cluster.ts";
export type { GroupOffset } from "./commits.ts";
export type { Family } from "./connections.ts";
export { type Attempt, type Delivery, isIdempotent } from "./deliveries.ts";
export { CLOSED, type ClientFailure } from "./failures.ts";
export { type AbortedTransaction, abortFinder } from "./fetched-records.ts";
export {
  countText,
  flowDelayText,
  flowRowsOf,
  legendOf,
  type PartitionFigures,
  partitionFiguresOf,
  readerText,
  selectFlows,
  type TopicFlow,
  topicFlowsOf,
} from "./flow-tables.ts";
export { flowsOf } from "./flows.ts";
export type { ConsumerGroup, GroupMember, Joining } from "./groups.ts";
export type { KeySample, KeyTrail } from "./keys.ts";
export { Ledger } from "./ledger.ts";
export { groupsByKey, groupsOf, highest, type Some, sumOf } from "./lists.ts";
export { fateOf } from "./losses.ts";
export { isUnheard, type Occurrences, type Pace, type Sighting, startOf, timeOf } from "./occurrences.ts";
export { type FlowOverview, flowOverviewOf, type ProducerFigures, type TopicOverview } from "./overview.ts";
export type { Partition } from "./partition.ts";
export type { TopicEntry } from "./partitions.ts";
export type { Point } from "./point.ts";
export { type Producer, resultOf } from "./producers.ts";
export type { PartitionReader, ReadRun } from "./reader.ts";
export { type PartitionReading, positionOf } from "./readings.ts";
export type { OffsetReuse } from "./reuses.ts";
export { percentileOf, type Sample } from "./sample.ts";
export type { Seat } from "./seats.ts";
export type { Series } from "./series.ts";
export type { Silence, Witness } from "./silences.ts";
export type { Transaction, TransactionStart } from "./transactions.ts";
export { unseenBrokersOf } from "./unseen.ts";
export type { PartitionWriter } from "./writes.ts";
