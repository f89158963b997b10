import { bodiesOf } from "./bodies.ts";
import type { Exchange } from "./exchange.ts";
import { joined, NONE } from "./fact-finder.ts";
import { isTopicName, type TopicNames } from "./topic-names.ts";

/** Further partitions of a session aren't followed. */
const MAX_PARTITIONS = 100_000;

/** A topic in a request or a response. */
interface TopicEntry {
  topic?: string;
  topicId?: string;
  partitions: readonly { partition?: number; partitionIndex?: number }[];
}

/**
 * The fetch session of a connection. After the first request of a session, requests only have the partitions that changed.
 * @source KIP-227
 */
export class FetchSession {
  /** The number of partitions. */
  size = 0;
  /** The partitions of each topic, by its name or ID as on the wire. */
  readonly #topics = new Map<string, { isId: boolean; partitions: Set<number> }>();
  /** The same lists serve all exchanges until the topics change. */
  #lists: { all: readonly string[]; unnamed: readonly string[] } | undefined;

  /** Applies a Fetch exchange to the session, and gives it the session's topics. */
  follow(exchange: Exchange, names: TopicNames): void {
    const { request, response } = bodiesOf(exchange, "Fetch");
    const epoch = request?.sessionEpoch ?? -1;
    if (!request || (epoch < 0 && !request.sessionId)) return;
    if (epoch === 0) this.#clear();
    this.#addAll(request.topics);
    if (response) this.#addAll(response.responses);
    if (request.forgottenTopicsData?.length)
      for (const { topic, topicId, partitions } of request.forgottenTopicsData)
        this.#forget(topic ?? topicId!, partitions);
    if (!this.#lists || this.#lists.unnamed.some((id) => names.find(id))) {
      const all = Array.from(this.#topics.keys(), (topic) => names.find(topic) ?? topic);
      this.#lists = { all, unnamed: all.filter((topic) => this.#topics.get(topic)?.isId) };
    }
    const { all, unnamed } = this.#lists;
    exchange.sessionTopics = all;
    exchange.unnamedTopics = exchange.unnamedTopics === NONE ? unnamed : joined(unnamed, [...exchange.unnamedTopics]);
    // Epoch -1 closes the session.
    if (epoch < 0) this.#clear();
  }

  #addAll(entries: readonly TopicEntry[]): void {
    for (let i = 0; i < entries.length; i++) {
      const { topic, topicId, partitions } = entries[i]!;
      const known = this.#topics.get(topic ?? topicId!)?.partitions;
      for (let k = 0; k < partitions.length; k++) {
        const partition = partitions[k]!.partition ?? partitions[k]!.partitionIndex!;
        if (!known?.has(partition)) this.#add(entries[i]!, partition);
      }
    }
  }

  #add({ topic, topicId }: TopicEntry, partition: number): void {
    const key = topic ?? topicId!;
    let known = this.#topics.get(key);
    if (known?.partitions.has(partition) || this.size === MAX_PARTITIONS) return;
    if (!known) {
      if (!isTopicName(key)) return;
      known = { isId: topic === undefined, partitions: new Set() };
      this.#topics.set(key, known);
      this.#lists = undefined;
    }
    known.partitions.add(partition);
    this.size++;
  }

  #forget(key: string, partitions: readonly number[]): void {
    const known = this.#topics.get(key)?.partitions;
    for (const partition of partitions) if (known?.delete(partition)) this.size--;
    if (known?.size !== 0) return;
    this.#topics.delete(key);
    this.#lists = undefined;
  }

  #clear(): void {
    this.#topics.clear();
    this.#lists = undefined;
    this.size = 0;
  }
}
