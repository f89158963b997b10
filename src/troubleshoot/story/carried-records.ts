import { bodiesOf, type Exchange, type TopicNames } from "../../traffic/dissect/index.ts";
import type { AbortedTransaction, TopicEntry } from "../ledger/index.ts";

/** The records of one partition in a Produce request, or in the response to a fetch. */
export interface CarriedRecords {
  topic: TopicEntry;
  partition: number;
  /** Record batches. They are valid during the event. */
  bytes: Uint8Array;
  /** Whether a producer sends them. Their offsets aren't those of the log then. */
  isSent?: true;
  /** What the broker said to a Produce request. */
  result?: { errorCode: number; baseOffset: bigint } | undefined;
  /** The transactions whose records a consumer with read_committed drops. */
  aborted?: readonly AbortedTransaction[] | null | undefined;
  /** The offsets that a member of a share group gets. */
  acquired?: readonly { firstOffset: bigint; lastOffset: bigint; deliveryCount: number }[] | undefined;
}

/**
 * Lists the records in an exchange. It needs the bytes of the request.
 * @returns undefined if a message that may have records can't be decoded
 */
export function carriedRecordsOf(exchange: Exchange): CarriedRecords[] | undefined {
  const { apiName, received } = exchange;
  if (apiName === "Produce") return producedIn(exchange);
  if (apiName === "Fetch" && received) return fetchedIn(exchange);
  return apiName === "ShareFetch" && received ? acquiredIn(exchange) : [];
}

function producedIn(exchange: Exchange): CarriedRecords[] | undefined {
  const { request, response } = bodiesOf(exchange, "Produce");
  if (!request) return undefined;
  const results = new Map<string, CarriedRecords["result"]>();
  for (const { name, topicId, partitionResponses } of response?.responses ?? [])
    for (const result of partitionResponses) results.set(`${result.index} ${name ?? topicId}`, result);
  const all: CarriedRecords[] = [];
  for (const topic of request.topicData)
    for (const { index: partition, records: bytes } of topic.partitionData)
      if (bytes?.length)
        all.push({
          topic,
          partition,
          bytes,
          isSent: true,
          result: results.get(`${partition} ${topic.name ?? topic.topicId}`),
        });
  return all;
}

function fetchedIn(exchange: Exchange): CarriedRecords[] | undefined {
  const { request, response } = bodiesOf(exchange, "Fetch");
  if (!response) return undefined;
  const all: CarriedRecords[] = [];
  for (const topic of response.responses)
    for (const { partitionIndex: partition, records: bytes, abortedTransactions } of topic.partitions)
      if (bytes?.length)
        all.push({ topic, partition, bytes, aborted: request?.isolationLevel === 1 ? abortedTransactions : null });
  return all;
}

function acquiredIn(exchange: Exchange): CarriedRecords[] | undefined {
  const { response } = bodiesOf(exchange, "ShareFetch");
  if (!response) return undefined;
  const all: CarriedRecords[] = [];
  for (const topic of response.responses)
    for (const { partitionIndex: partition, records: bytes, acquiredRecords: acquired } of topic.partitions)
      if (bytes?.length) all.push({ topic, partition, bytes, acquired });
  return all;
}

/** Returns how often a share group has got a record, or undefined if the member hasn't acquired it. */
export function deliveryIn(acquired: CarriedRecords["acquired"], offset: number): number | undefined {
  return acquired?.find(({ firstOffset, lastOffset }) => firstOffset <= offset && offset <= lastOffset)?.deliveryCount;
}

/** Returns the name of a topic, or its ID if no name is known. */
export function topicOf({ topic: { name, topic, topicId = "" } }: CarriedRecords, names: TopicNames): string {
  return name ?? topic ?? names.find(topicId) ?? topicId;
}

/**
 * Returns a function that says whether a consumer takes the record at an offset. A response has whole batches, so it can have
 * others too. In a session, a request may not name its offset: then all count as taken.
 */
export function takenIn(
  { topic, partition, acquired }: CarriedRecords,
  exchange: Exchange,
): (offset: number) => boolean {
  if (acquired) return (offset) => deliveryIn(acquired, offset) !== undefined;
  const { fetchOffset = 0n } =
    bodiesOf(exchange, "Fetch")
      .request?.topics.find((own) => own.topic === topic.topic && own.topicId === topic.topicId)
      ?.partitions.find((own) => own.partition === partition) ?? {};
  return (offset) => offset >= fetchOffset;
}
