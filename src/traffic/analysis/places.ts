import type { Catalog } from "../../core/catalog/index.ts";
import {
  bodiesOf,
  countRecords,
  type Exchange,
  messagesOf,
  offsetsIn,
  type TopicNames,
  visitEntries,
} from "../dissect/index.ts";

/** A partition that an exchange is about, and a range of offsets there. Both offsets are -1 if it has none. */
export type ExchangePlace = readonly [topic: string, partition: number, first: number, last: number];

type TopicEntry = { name?: string | null; topic?: string; topicId?: string };
type AddPlace = (topic: TopicEntry, partition: number, first: number | bigint, last?: number) => void;

/**
 * Lists the places of an exchange: first those of its records, then the offsets that it names, then its other partitions.
 * Call it during the event of the exchange. The places of produced records need the bytes of the request.
 */
export function placesOf(catalog: Catalog, names: TopicNames, exchange: Exchange): ExchangePlace[] {
  const places: ExchangePlace[] = [];
  const listed = new Set<string>();
  const add: AddPlace = ({ name, topic, topicId = "" }, partition, first, last = Number(first)) => {
    const topicName = name ?? topic ?? names.find(topicId) ?? topicId;
    const key = `${partition} ${topicName}`;
    if (first >= 0 || !listed.has(key)) places.push([topicName, partition, Number(first), last]);
    listed.add(key);
  };
  addProduced(exchange, add);
  addFetched(exchange, add);
  addNamed(exchange, add);
  for (const { layout, value } of messagesOf(exchange))
    if (layout)
      visitEntries(catalog, layout.struct, value, {
        topic: (name, id) => name ?? names.find(id!) ?? id,
        partition: (name, partition) => add({ name }, partition, -1),
      });
  return places;
}

function addProduced(exchange: Exchange, add: AddPlace): void {
  const { request, response } = bodiesOf(exchange, "Produce");
  if (!request || !response) return;
  const counts = new Map<string, number>();
  for (const { name, topicId, partitionData } of request.topicData)
    for (const { index, records } of partitionData) counts.set(`${index} ${name ?? topicId}`, countRecords(records));
  for (const topic of response.responses)
    for (const { index, errorCode, baseOffset } of topic.partitionResponses) {
      // Before magic 2, only the records themselves tell how many there are.
      const count = counts.get(`${index} ${topic.name ?? topic.topicId}`) || Number.MAX_SAFE_INTEGER;
      if (errorCode === 0 && baseOffset >= 0n) add(topic, index, baseOffset, Number(baseOffset) + count - 1);
    }
}

function addFetched(exchange: Exchange, add: AddPlace): void {
  const response = bodiesOf(exchange, "Fetch").response ?? bodiesOf(exchange, "ShareFetch").response;
  for (const topic of response?.responses ?? [])
    for (const { partitionIndex, records } of topic.partitions) {
      const offsets = offsetsIn(records);
      if (offsets) add(topic, partitionIndex, offsets.first, offsets.last);
    }
}

/** Adds the offsets that a client asks for, commits, acknowledges or looks up. */
function addNamed(exchange: Exchange, add: AddPlace): void {
  for (const topic of bodiesOf(exchange, "Fetch").request?.topics ?? [])
    for (const { partition, fetchOffset } of topic.partitions) add(topic, partition, fetchOffset);
  for (const topic of bodiesOf(exchange, "ListOffsets").response?.topics ?? [])
    for (const { partitionIndex, offset = -1n } of topic.partitions) add(topic, partitionIndex, offset);
  const commit = bodiesOf(exchange, "OffsetCommit").request ?? bodiesOf(exchange, "TxnOffsetCommit").request;
  const { response: stored } = bodiesOf(exchange, "OffsetFetch");
  for (const { topics = [] } of commit ? [commit] : (stored?.groups ?? (stored ? [stored] : [])))
    for (const topic of topics)
      for (const { partitionIndex, committedOffset } of topic.partitions) add(topic, partitionIndex, committedOffset);
  const share = bodiesOf(exchange, "ShareFetch").request ?? bodiesOf(exchange, "ShareAcknowledge").request;
  for (const topic of share?.topics ?? [])
    for (const { partitionIndex, acknowledgementBatches } of topic.partitions)
      for (const { firstOffset, lastOffset } of acknowledgementBatches)
        add(topic, partitionIndex, firstOffset, Number(lastOffset));
}

/** The places of one topic, in less memory: a partition, a first and a last offset for each. */
export type TopicPlaces = readonly [topic: string, ...numbers: number[]];

/** Groups places by their topic. */
export function packPlaces(places: readonly ExchangePlace[]): TopicPlaces[] {
  return Array.from(
    Map.groupBy(places, ([topic]) => topic),
    ([topic, own]) => [topic, ...own.flatMap(([, ...numbers]) => numbers)],
  );
}

/** Reverses {@link packPlaces}. */
export function unpackPlaces(topics: readonly TopicPlaces[]): ExchangePlace[] {
  const places: ExchangePlace[] = [];
  for (const [topic, ...numbers] of topics)
    for (let at = 0; at < numbers.length; at += 3)
      places.push([topic, numbers[at]!, numbers[at + 1]!, numbers[at + 2]!]);
  return places;
}

/** Counts packed places. */
export function countPlaces(topics: readonly TopicPlaces[]): number {
  return topics.reduce((sum, { length }) => sum + (length - 1) / 3, 0);
}
