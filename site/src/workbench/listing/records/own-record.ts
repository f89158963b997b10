import { defaultCatalog } from "../../../../../src/core/catalog/index.ts";
import { formatJson } from "../../../../../src/core/codec/index.ts";
import type { Side } from "../../../../../src/core/payload/index.ts";
import { LOG_TOPICS, logRecordJson } from "../../../../../src/core/protocol/index.ts";
import type { RecordStory } from "../../../../../src/troubleshoot/story/index.ts";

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
