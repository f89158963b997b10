import { BoundedMap } from "../../analysis/index.ts";
import { bodiesOf, type Exchange, type TopicNames } from "../../dissect/index.ts";
import { timeOf } from "./occurrences.ts";
import { Series } from "./series.ts";

/** A partition that clients write to or read from. */
export interface Partition {
  /** `orders-3`. */
  name: string;
  /** The topic's name, or its ID if `hasName` is false. */
  topic: string;
  hasName: boolean;
  /** Empty until a message has it. */
  topicId: string;
  index: number;
  /** The offset after its last record. */
  end: Series;
  /** The last stable offset. Undefined until it was below the end. */
  stable: Series | undefined;
  /** Set while a transaction holds the stable offset back. */
  held:
    | { offset: number; since: number; last: number; endThen: number; evidence: [first: number, last: number] }
    | undefined;
  /** The longest such time that has ended. */
  longestHeldSeconds: number;
}

/** A topic in a message. */
export type TopicEntry = { name?: string | null; topic?: string; topicId?: string };

const MAX_ENTRIES = 20_000;

/** The topics that exist, and the offsets and replicas of partitions. */
export class Partitions {
  readonly all: BoundedMap<string, Partition> = new BoundedMap(MAX_ENTRIES);
  /** When each topic was last seen without an error. */
  readonly topics: BoundedMap<string, { last: number }> = new BoundedMap(MAX_ENTRIES);
  /** The partitions that have had a replica out of sync. */
  readonly shrunk: BoundedMap<string, { replicas: number[]; inSync: number[]; exchange: number }> = new BoundedMap(
    MAX_ENTRIES,
  );
  readonly #names: TopicNames;

  constructor(names: TopicNames) {
    this.#names = names;
  }

  at({ name, topic = name ?? undefined, topicId = "" }: TopicEntry, index: number): Partition {
    const known = topic ?? this.#names.find(topicId);
    const key = `${known ?? topicId}-${index}`;
    const partition = this.all.at(key, () => ({
      name: key,
      topic: known ?? topicId,
      hasName: known !== undefined,
      topicId,
      index,
      end: new Series(),
      stable: undefined,
      held: undefined,
      longestHeldSeconds: 0,
    }));
    partition.topicId ||= topicId;
    return partition;
  }

  /** Returns a topic's name, or undefined if it is only an ID. */
  nameOf(topic: string | undefined): string | undefined {
    const isId = [...this.all.values()].some((partition) => partition.topic === topic && !partition.hasName);
    return isId ? undefined : topic;
  }

  addMetadata(exchange: Exchange): void {
    for (const { name, errorCode, partitions } of bodiesOf(exchange, "Metadata").response?.topics ?? []) {
      if (!name || errorCode !== 0) continue;
      this.topics.at(name, () => ({ last: 0 })).last = timeOf(exchange);
      for (const { partitionIndex, replicaNodes, isrNodes } of partitions)
        if (isrNodes.length < replicaNodes.length)
          this.shrunk.at(`${name}-${partitionIndex}`, () => ({
            replicas: replicaNodes.slice(0, 9),
            inSync: isrNodes.slice(0, 9),
            exchange: exchange.number,
          }));
    }
  }
}

/** Notes that a partition has grown to an offset. */
export function addEnd({ end }: Partition, offset: number, exchange: Exchange): void {
  if (offset >= 0) end.add(timeOf(exchange), Math.max(offset, end.last ?? 0), exchange.number);
}

/** Notes the last stable offset and the high watermark of a Fetch response. */
export function addStable(partition: Partition, offset: number, end: number, exchange: Exchange): void {
  const { held } = partition;
  const time = timeOf(exchange);
  if (offset < 0 || (held && offset < held.offset)) return;
  if (offset < end) partition.stable ??= new Series();
  partition.stable?.add(time, offset, exchange.number);
  if (held?.offset === offset) {
    held.last = time;
    held.evidence[1] = exchange.number;
    return;
  }
  if (held) partition.longestHeldSeconds = Math.max(partition.longestHeldSeconds, time - held.since);
  partition.held =
    offset < end
      ? { offset, since: time, last: time, endThen: end, evidence: [exchange.number, exchange.number] }
      : undefined;
}
