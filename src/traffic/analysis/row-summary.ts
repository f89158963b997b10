import { amount, amountOf } from "../../core/text/index.ts";
import {
  ACKNOWLEDGE_TYPES,
  acknowledgedRuns,
  bodiesOf,
  countRecords,
  type Exchange,
  isWhole,
  messagesOf,
  type TopicNames,
} from "../dissect/index.ts";
import { shownTopics, someOf } from "./row-text.ts";

type TopicEntry = { name?: string | null; topic?: string; topicId?: string };
type Summarize = (exchange: Exchange, names: TopicNames | undefined) => string | undefined;

/** Counts the partitions that a row mentions, and keeps the first one with its offset. */
class Places {
  count = 0;
  #topic: TopicEntry = {};
  #partition = 0;
  #offset = -1n;

  add(topic: TopicEntry, partition: number, offset: bigint = -1n): void {
    if (this.count++ > 0) return;
    this.#topic = topic;
    this.#partition = partition;
    this.#offset = offset;
  }

  /** `refunds-0, 2 records, offset 60`, or `refunds-0 +2, 14 records`. Undefined without a partition. */
  text(exchange: Exchange, names: TopicNames | undefined, records = Number.NaN): string | undefined {
    if (this.count === 0) return undefined;
    const { name, topic, topicId } = this.#topic;
    const only = exchange.topics.length === 1 ? exchange.topics[0] : undefined;
    let text = `${name ?? topic ?? only ?? names?.find(topicId!) ?? topicId}-${this.#partition}`;
    if (this.count > 1) text += ` +${this.count - 1}`;
    if (!Number.isNaN(records)) text += `, ${amountOf(records, "record")}`;
    return this.count === 1 && this.#offset >= 0n ? `${text}, offset ${this.#offset}` : text;
  }
}

const produce: Summarize = (exchange, names) => {
  const { request, response } = bodiesOf(exchange, "Produce");
  const places = new Places();
  const result = response?.responses[0]?.partitionResponses[0];
  for (const topic of request!.topicData)
    for (const { index } of topic.partitionData)
      places.add(topic, index, result?.errorCode === 0 ? result.baseOffset : undefined);
  const text = places.text(exchange, names, exchange.sent.recordCount);
  return text && request!.acks === 0 ? `${text}, acks=0` : text;
};

const fetch: Summarize = (exchange, names) => {
  const response = bodiesOf(exchange, "Fetch").response;
  if (!response) return undefined;
  const places = new Places();
  let count = 0;
  for (const topic of response.responses)
    for (const { partitionIndex, records } of topic.partitions) {
      const own = countRecords(records);
      if (own === 0) continue;
      count += own;
      places.add(topic, partitionIndex, own > 0 && places.count === 0 ? baseOffsetOf(records!) : undefined);
    }
  return (
    places.text(exchange, names, count) ?? (exchange.errors.length > 0 ? undefined : withTopics(exchange, "no records"))
  );
};

const shareFetch: Summarize = (exchange, names) => {
  const { response } = bodiesOf(exchange, "ShareFetch");
  const places = new Places();
  let count = 0;
  for (const topic of response?.responses ?? [])
    for (const { partitionIndex, acquiredRecords } of topic.partitions) {
      if (acquiredRecords.length > 0) places.add(topic, partitionIndex, acquiredRecords[0]!.firstOffset);
      for (const { firstOffset, lastOffset } of acquiredRecords) count += Number(lastOffset - firstOffset) + 1;
    }
  const none = response && exchange.errors.length === 0 ? "no records" : undefined;
  const acquired = places.text(exchange, names, count);
  const text = [acquired ?? none, ...acknowledgementTexts(exchange)].filter(Boolean).join(", ");
  return acquired ? text : text === "" ? undefined : withTopics(exchange, text);
};

const shareAcknowledge: Summarize = (exchange) => {
  const texts = acknowledgementTexts(exchange);
  if (bodiesOf(exchange, "ShareAcknowledge").request!.shareSessionEpoch === -1) texts.push("close session");
  return texts.length > 0 ? withTopics(exchange, texts.join(", ")) : undefined;
};

/** Counts the offsets of each type that a request acknowledges: `2 to accept`, `1 gap`. */
function acknowledgementTexts(exchange: Exchange): string[] {
  const request = bodiesOf(exchange, "ShareFetch").request ?? bodiesOf(exchange, "ShareAcknowledge").request;
  const counts = new Map<string, number>();
  for (const { partitions } of request!.topics)
    for (const { acknowledgementBatches } of partitions)
      for (const { start, end, type } of acknowledgementBatches.flatMap(acknowledgedRuns))
        counts.set(type, (counts.get(type) ?? 0) + end - start);
  return ACKNOWLEDGE_TYPES.flatMap((name) => {
    const count = counts.get(name);
    return count ? (name === "gap" ? amountOf(count, name) : `${amount(count)} to ${name}`) : [];
  });
}

const commit: Summarize = (exchange, names) => {
  const request = bodiesOf(exchange, "OffsetCommit").request ?? bodiesOf(exchange, "TxnOffsetCommit").request;
  const places = new Places();
  for (const topic of request!.topics)
    for (const { partitionIndex, committedOffset } of topic.partitions)
      places.add(topic, partitionIndex, committedOffset);
  return places.text(exchange, names);
};

const vote: Summarize = (exchange) => {
  const { request, response } = bodiesOf(exchange, "Vote");
  const asked = request!.topics[0]?.partitions[0];
  if (!asked) return undefined;
  // v0 doesn't name the voter. With it, a row of 80 columns has no room for the word "node".
  const { voterId = -1 } = request!;
  const whose = voterId < 0 ? "for node" : `of ${voterId} for`;
  const text = `${asked.preVote ? "pre-vote" : "vote"} ${whose} ${asked.replicaId}, epoch ${asked.replicaEpoch}`;
  const result = response?.topics[0]?.partitions[0];
  return result && exchange.errors.length === 0 ? `${text}: ${result.voteGranted ? "granted" : "refused"}` : text;
};

const quorumEpoch: Summarize = (exchange) => {
  const api = exchange.apiName as "BeginQuorumEpoch" | "EndQuorumEpoch";
  const { request, response } = bodiesOf(exchange, api);
  const told = request!.topics[0]?.partitions[0];
  if (!told) return undefined;
  const text = `leader ${told.leaderId}, epoch ${told.leaderEpoch}`;
  return response?.topics[0]?.partitions[0] && exchange.errors.length === 0 ? `${text}: accepted` : text;
};

const SUMMARIES: Readonly<Record<string, Summarize>> = {
  Produce: produce,
  Fetch: fetch,
  ShareFetch: shareFetch,
  ShareAcknowledge: shareAcknowledge,
  OffsetCommit: commit,
  TxnOffsetCommit: commit,
  OffsetFetch(exchange, names) {
    const { response } = bodiesOf(exchange, "OffsetFetch");
    if (!response || exchange.errors.length > 0) return undefined;
    const places = new Places();
    for (const { topics = [] } of response.groups ?? [response])
      for (const topic of topics)
        for (const { partitionIndex, committedOffset } of topic.partitions)
          if (committedOffset >= 0n) places.add(topic, partitionIndex, committedOffset);
    return places.text(exchange, names) ?? withTopics(exchange, "no offsets");
  },
  ListOffsets(exchange, names) {
    const places = new Places();
    for (const topic of bodiesOf(exchange, "ListOffsets").response?.topics ?? [])
      for (const { partitionIndex, offset, errorCode } of topic.partitions)
        places.add(topic, partitionIndex, errorCode === 0 ? offset : undefined);
    return places.text(exchange, names);
  },
  Metadata(exchange) {
    const { response } = bodiesOf(exchange, "Metadata");
    return response && withTopics(exchange, amountOf(response.brokers.length, "broker"));
  },
  FindCoordinator(exchange) {
    const { response } = bodiesOf(exchange, "FindCoordinator");
    const { nodeId = -1 } = (response?.coordinators?.length === 1 ? response.coordinators[0] : response) ?? {};
    return nodeId < 0 || exchange.errors.length > 0 ? undefined : `broker ${nodeId}`;
  },
  JoinGroup(exchange) {
    const { generationId, members = [] } = bodiesOf(exchange, "JoinGroup").response ?? {};
    const text = generationText(generationId);
    return text && members.length > 0 ? `${text}, ${amountOf(members.length, "member")}` : text;
  },
  SyncGroup: (exchange) => generationText(bodiesOf(exchange, "SyncGroup").request!.generationId),
  Heartbeat: (exchange) => generationText(bodiesOf(exchange, "Heartbeat").request!.generationId),
  ConsumerGroupHeartbeat(exchange) {
    const { response } = bodiesOf(exchange, "ConsumerGroupHeartbeat");
    if (response?.errorCode !== 0) return undefined;
    if (response.memberEpoch < 0) return "left";
    const assigned = response.assignment?.topicPartitions.reduce((sum, { partitions }) => sum + partitions.length, 0);
    return `epoch ${response.memberEpoch}${assigned === undefined ? "" : `, ${amountOf(assigned, "partition")}`}`;
  },
  InitProducerId(exchange) {
    const { response } = bodiesOf(exchange, "InitProducerId");
    return response?.errorCode === 0 ? `producer ${response.producerId}, epoch ${response.producerEpoch}` : undefined;
  },
  EndTxn: (exchange) => (bodiesOf(exchange, "EndTxn").request!.committed ? "commit" : "abort"),
  Vote: vote,
  BeginQuorumEpoch: quorumEpoch,
  EndQuorumEpoch: quorumEpoch,
};

/**
 * Says what happened in an exchange, such as `refunds-0, 2 records, offset 60`. For other APIs and damaged messages, it only
 * names the topics. It leaves out groups and errors. Call it during the event of the exchange.
 * @param names for a message that has the IDs of several topics
 */
export function summaryOf(exchange: Exchange, names?: TopicNames): string {
  const summarize = SUMMARIES[exchange.apiName ?? ""];
  const isReadable = exchange.flaws.length === 0 && messagesOf(exchange).every(isWhole);
  return (isReadable ? summarize?.(exchange, names) : undefined) ?? someOf(shownTopics(exchange), 1);
}

function withTopics(exchange: Exchange, text: string): string {
  const topics = shownTopics(exchange);
  return topics.length === 0 ? text : `${someOf(topics, 1)}, ${text}`;
}

function generationText(generation = -1): string | undefined {
  return generation < 0 ? undefined : `generation ${generation}`;
}

function baseOffsetOf(batch: Uint8Array): bigint {
  return new DataView(batch.buffer, batch.byteOffset).getBigInt64(0);
}
