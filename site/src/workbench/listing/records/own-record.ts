import { defaultCatalog } from "kafka-wire/internal/catalog";
import { formatJson } from "kafka-wire/internal/codec";
import type { Side } from "kafka-wire/internal/payload";
import { LOG_TOPICS, logRecordJson } from "kafka-wire/internal/protocol";
import type { RecordStory } from "kafka-wire/internal/story";

/**
 * Returns the fields of a key or value in a coordinator's topic, such as `__consumer_offsets`, as JSON. Undefined for other
 * records, and for a tombstone's value.
 */
export function ownRecordJson(story: RecordStory, side: Side, indent?: number): string | undefined {
  const { topic, key, value } = story;
  if (!Object.hasOwn(LOG_TOPICS, topic) || LOG_TOPICS[topic]!.kind !== "coordinator-key") return undefined;
  const data = logRecordJson(defaultCatalog(), topic, key, value)?.[side]?.data;
  return data === undefined ? undefined : formatJson(data, indent);
}
