import type { Catalog } from "../../core/catalog/index.ts";
import { coordinatorTopicOf, readRecords } from "../../core/protocol/index.ts";
import { bodiesOf } from "./bodies.ts";
import type { Exchange } from "./exchange.ts";
import { followerIdOf } from "./followers.ts";
import type { TopicNames } from "./topic-names.ts";

/** An ID whose first responses don't tell its topic keeps no name. */
const MAX_TRIES = 5;
const MAX_IDS = 10_000;
const MAX_BYTES = 1 << 20;

/** Recognizes Kafka's own topics by their records. Followers copy them by ID, and no client asks for their names. */
export class OwnTopics {
  readonly #catalog: Catalog;
  readonly #names: TopicNames;
  readonly #tries = new Map<string, number>();

  constructor(catalog: Catalog, names: TopicNames) {
    this.#catalog = catalog;
    this.#names = names;
  }

  /** Learns names from a follower's Fetch. Call it while the bytes of the response are valid. */
  add(exchange: Exchange): void {
    if (followerIdOf(exchange) < 0) return;
    for (const { topicId, partitions } of bodiesOf(exchange, "Fetch").response?.responses ?? []) {
      const records = partitions.find((own) => own.records?.length)?.records;
      if (topicId === undefined || !records || records.length > MAX_BYTES || this.#names.find(topicId)) continue;
      const tries = this.#tries.get(topicId) ?? 0;
      if (tries === MAX_TRIES || this.#tries.size === MAX_IDS) continue;
      this.#tries.set(topicId, tries + 1);
      const topic = this.#topicOf(records);
      if (topic !== undefined) this.#names.learn(topicId, topic);
    }
  }

  /** All records with a value must belong to the same topic. */
  #topicOf(records: Uint8Array): string | undefined {
    const topics = new Set<string | undefined>();
    readRecords(this.#catalog, records, ({ key, value, control }) => {
      if (!control && value !== null && topics.size < 2) topics.add(coordinatorTopicOf(this.#catalog, key, value));
    });
    return topics.size === 1 ? [...topics][0] : undefined;
  }
}
