import type { Catalog } from "../catalog/index.ts";
import type { JsonObject } from "../codec/index.ts";
import { isHarmless, isHarmlessConfig } from "../edit/index.ts";
import { logRecordJson } from "../protocol/index.ts";
import type { AnyRecord } from "./record-json.ts";

/** Returns the key and value of a record by their schemas; undefined if they have none. */
export type RecordDecoder = (record: AnyRecord) => { key: unknown; value: unknown } | undefined;

/** Its records have SCRAM keys and the passwords in configurations. */
export const METADATA_TOPIC = "__cluster_metadata";

/** Takes the place of a value that may be a secret. */
export const HIDDEN = "[hidden]";

/** Whether a record belongs to the metadata log. People copy segments to other folders, so then its content decides. */
export function isMetadata(catalog: Catalog, topic: string | undefined, { key, value }: AnyRecord): boolean {
  if (topic !== undefined) return topic === METADATA_TOPIC;
  return key === null && value?.[0] === 1 && logRecordJson(catalog, METADATA_TOPIC, key, value) !== undefined;
}

/** Returns the decoder for the records of a topic. */
export function recordDecoder(catalog: Catalog, knownTopic: string | undefined, showSecrets = false): RecordDecoder {
  return (record) => {
    const topic = isMetadata(catalog, knownTopic, record) ? METADATA_TOPIC : (knownTopic ?? "");
    const json = logRecordJson(catalog, topic, record.key, record.value);
    if (showSecrets || topic !== METADATA_TOPIC) return json;
    if (!json) return { key: null, value: HIDDEN };
    const { name, version, data } = json.value as { name: string; version: number; data: JsonObject };
    for (const field of catalog.layout(name, version).struct.allFields) {
      const text = data[field.key];
      if (typeof text !== "string" || text === "" || isHarmless(catalog, field)) continue;
      if (field.key !== "value" || !isHarmlessConfig(String(data.name), text)) data[field.key] = HIDDEN;
    }
    return json;
  };
}
