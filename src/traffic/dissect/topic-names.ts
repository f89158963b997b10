import { METADATA_TOPIC, METADATA_TOPIC_ID } from "../../core/protocol/index.ts";

/** Further IDs stay without a name. */
const MAX_NAMES = 200_000;

/** Whether Kafka allows a text as the name of a topic. Topic IDs pass too. */
export function isTopicName(text: string): boolean {
  return /^[\w.-]{1,249}$/.test(text);
}

/** The names of topic IDs, from messages that have both. */
export class TopicNames {
  readonly #names = new Map([[METADATA_TOPIC_ID, METADATA_TOPIC]]);

  learn(id: string, name: string): void {
    if (this.#names.size < MAX_NAMES && this.#names.get(id) !== name && isTopicName(name)) this.#names.set(id, name);
  }

  find(id: string): string | undefined {
    return this.#names.get(id);
  }
}
