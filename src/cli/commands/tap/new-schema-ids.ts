import { defaultCatalog } from "../../../core/catalog/index.ts";
import { inTopic, keyText, type SchemaKey, schemaKeyOf } from "../../../core/payload/index.ts";
import type { Registry } from "../../../live/registry/index.ts";
import type { Exchange, TopicNames } from "../../../traffic/dissect/index.ts";
import { carriedRecordsOf, listRecords, topicOf } from "../../../troubleshoot/story/index.ts";

/** Returns the schemas that the records of an exchange name, and that the registry would have to be asked for. */
export function newSchemaIdsIn(exchange: Exchange, names: TopicNames, registry: Registry): SchemaKey[] {
  const keys = new Map<string, SchemaKey>();
  for (const carried of carriedRecordsOf(exchange) ?? []) {
    const topic = topicOf(carried, names);
    listRecords(defaultCatalog(), carried, (listed) => {
      if (listed.record.control) return;
      const record = inTopic(listed.record, topic);
      for (const key of [schemaKeyOf(record, "key"), schemaKeyOf(record, "value")])
        if (key && !registry.knows(key)) keys.set(keyText(key), key);
    });
  }
  return [...keys.values()];
}
