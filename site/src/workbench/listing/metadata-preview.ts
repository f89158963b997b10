import { defaultCatalog } from "../../../../src/core/catalog/index.ts";
import type { AnyRecord } from "../../../../src/core/protocol/index.ts";
import { escapeHidden } from "../../../../src/core/text/index.ts";
import { RecordDecoder } from "../../../../src/traffic/log/index.ts";

/** ConfigRecord's resource type for a topic. */
const TOPIC_RESOURCE = 2;
const MAX_TOPIC_LENGTH = 249;

/** The type of a record in Kafka's metadata log, and the fields that can name a topic. */
interface MetadataValue {
  name: string;
  data: { name?: string; topicId?: string; resourceType?: number; resourceName?: string };
}

/** Returns a function that names the type and the topic of a metadata record. Other values can be passwords. */
export function createMetadataPreview(): (record: AnyRecord) => string | undefined {
  const decoder = new RecordDecoder(defaultCatalog(), undefined);
  const topicNames = new Map<string | undefined, string | undefined>();
  return (record) => {
    const value = decoder.decodeMetadata(record);
    if (value === undefined) return undefined;
    if (typeof value !== "object") return "unknown record";
    const { name: type, data } = value as MetadataValue;
    if (type === "TopicRecord") topicNames.set(data.topicId, data.name);
    const isTopicConfig = type === "ConfigRecord" && data.resourceType === TOPIC_RESOURCE;
    // The topic can have been created in an earlier segment.
    const topic = isTopicConfig ? data.resourceName : (topicNames.get(data.topicId) ?? data.topicId);
    return topic === undefined ? type : `${type} ${escapeHidden(topic.slice(0, MAX_TOPIC_LENGTH))}`;
  };
}
