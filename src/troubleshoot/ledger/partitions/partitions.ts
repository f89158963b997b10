import { BoundedMap } from "../../../core/collections/index.ts";
import { ZERO_UUID } from "../../../core/wire/index.ts";
import { bodiesOf, type Exchange, type TopicNames } from "../../../traffic/dissect/index.ts";
import { timeOf } from "../measures/occurrences.ts";
import { Partition } from "./partition.ts";

/** A topic in a message. */
export type TopicEntry = { name?: string | null; topic?: string; topicId?: string };

/** A topic, from its creation to its deletion. */
interface Topic {
  /** The ID, until the name is known. */
  name: string;
  hasName: boolean;
  /** Empty until a message has it. */
  id: string;
  /** When Metadata first and last had this ID. */
  idSince: number;
  idSeenAt: number;
  /** Whether an earlier topic had its name. */
  isSuccessor: boolean;
  partitions: Map<number, Partition>;
}

const MAX_ENTRIES = 20_000;
/** No topic has a name of this length, so longer ones are truncated. */
const MAX_NAME = 250;
const LATEST = -1n;
const EARLIEST = -2n;

/** Finds the partition that a message means, by the name or the ID of its topic. */
export class Partitions {
  /** Also those of topics that were deleted. */
  readonly all: Partition[] = [];
  readonly #byName = new BoundedMap<string, Topic>(MAX_ENTRIES);
  readonly #byId = new BoundedMap<string, Topic>(MAX_ENTRIES);
  readonly #names: TopicNames;
  #hasRefused = false;

  constructor(names: TopicNames) {
    this.#names = names;
  }

  get isFull(): boolean {
    return this.#hasRefused || this.#byName.isFull || this.#byId.isFull;
  }

  /** Returns a partition, and makes it if it is new. If there are too many, a new one isn't kept. */
  at(entry: TopicEntry, index: number): Partition {
    const topic = this.#topicOf(entry);
    return topic.partitions.get(index) ?? this.#add(topic, index);
  }

  /** Returns a partition if clients have used it. */
  find(topic: string, index: number): Partition | undefined {
    return (this.#byName.get(topic) ?? this.#byId.get(topic))?.partitions.get(index);
  }

  /** Returns a topic's name, or undefined if it is only an ID. */
  nameOf(topic: string | undefined): string | undefined {
    return topic !== undefined && this.#byId.get(topic)?.hasName === false ? undefined : topic;
  }

  /** Whether Metadata has shown the ID of a partition's topic both before and after a span of time. */
  hasKeptId({ topicId }: Partition, from: number, to: number): boolean {
    const topic = this.#byId.get(topicId);
    return topic !== undefined && topic.idSince < from && topic.idSeenAt > to;
  }

  /** Begins a new log for a partition whose offsets start again. */
  renew(partition: Partition, time: number): Partition {
    const topic = this.#byId.get(partition.topicId) ?? this.#topicOf({ name: partition.topic });
    const renewed = this.#add(topic, partition.index);
    renewed.succeed(partition, time);
    return renewed;
  }

  /** Notices topics that were created again, in Metadata, CreateTopics and DeleteTopics. */
  addTopics(exchange: Exchange): void {
    const time = timeOf(exchange);
    for (const { name, topicId, errorCode } of bodiesOf(exchange, "Metadata").response?.topics ?? [])
      if (name && topicId && topicId !== ZERO_UUID && errorCode === 0 && !this.#byId.isFull) {
        const topic = this.#topicOf({ name, topicId });
        topic.idSince = Math.min(topic.idSince, time);
        topic.idSeenAt = time;
      }
    const { request, response } = bodiesOf(exchange, "CreateTopics");
    const created = request?.validateOnly ? [] : (response?.topics ?? []);
    for (const { name, errorCode } of [...created, ...(bodiesOf(exchange, "DeleteTopics").response?.responses ?? [])]) {
      const topic = errorCode === 0 && name ? this.#byName.get(name) : undefined;
      // The response to CreateTopics can come after the first records.
      const isOld = ({ end }: Partition): boolean => (end.points[0]?.[0] ?? time) < exchange.time / 1e6;
      if (topic && [...topic.partitions.values()].some(isOld)) this.#replace(topic, Number.POSITIVE_INFINITY);
    }
  }

  /** Takes the first and the last offsets that a client asks for. */
  addListOffsets(exchange: Exchange): void {
    const { request, response } = bodiesOf(exchange, "ListOffsets");
    if (!request || !response) return;
    const asked = new Map<Partition, bigint>();
    for (const topic of request.topics)
      for (const { partitionIndex, timestamp } of topic.partitions)
        asked.set(this.at(topic, partitionIndex), timestamp);
    for (const topic of response.topics)
      for (const { partitionIndex, errorCode, offset = -1n } of topic.partitions) {
        const partition = this.at(topic, partitionIndex);
        if (errorCode !== 0 || offset < 0n) continue;
        if (asked.get(partition) === EARLIEST) partition.start = Number(offset);
        // With read_committed, the latest offset is the last stable one.
        else if (asked.get(partition) === LATEST && request.isolationLevel !== 1)
          partition.addWatermark(Number(offset), exchange);
      }
  }

  #add(topic: Topic, index: number): Partition {
    const partition = new Partition(topic.name, topic.hasName, index);
    partition.topicId = topic.id;
    partition.isSuccessor = topic.isSuccessor;
    this.#hasRefused ||= this.all.length === MAX_ENTRIES;
    if (this.isFull) return partition;
    topic.partitions.set(index, partition);
    this.all.push(partition);
    return partition;
  }

  #topicOf({ name, topic = name ?? undefined, topicId: id = "" }: TopicEntry): Topic {
    if (id === "" || id === ZERO_UUID) return this.#named(topic ?? "");
    const known = this.#byId.get(id);
    if (known?.hasName) return known;
    const found = topic ?? this.#names.find(id);
    return found === undefined && known ? known : this.#addId(id, found);
  }

  /** Takes an ID that is new, or that has got its name. */
  #addId(id: string, found: string | undefined): Topic {
    if (found === undefined) return this.#byId.at(id, () => ({ ...newTopic(id), hasName: false, id }));
    const known = this.#byId.get(id);
    let named = this.#named(found);
    if (named.id !== "") named = this.#replace(named, named.idSeenAt);
    named.id = id;
    for (const partition of named.partitions.values()) partition.topicId = id;
    // On a pipe, the name can come after the first records.
    for (const [index, partition] of known?.partitions ?? []) {
      Object.assign(partition, { topic: found, hasName: true });
      if (!named.partitions.has(index)) named.partitions.set(index, partition);
    }
    this.#byId.delete(id);
    return this.#byId.at(id, () => named);
  }

  #named(whole: string): Topic {
    // A slice would keep the whole string in memory.
    const name = whole.length > MAX_NAME ? [...whole.slice(0, MAX_NAME)].join("") : whole;
    return this.#byName.at(name, newTopic);
  }

  /** Gives a topic's name to a new one. That takes over the partitions whose offsets have started again after a time. */
  #replace(old: Topic, time: number): Topic {
    this.#byName.delete(old.name);
    const topic = this.#named(old.name);
    topic.isSuccessor = true;
    for (const [index, partition] of old.partitions)
      if (partition.renewedAt > time) topic.partitions.set(index, partition);
      else partition.isFormer = true;
    return topic;
  }
}

function newTopic(name: string): Topic {
  return {
    name,
    hasName: true,
    id: "",
    idSince: Number.POSITIVE_INFINITY,
    idSeenAt: 0,
    isSuccessor: false,
    partitions: new Map(),
  };
}
