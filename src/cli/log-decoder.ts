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

/**
 * Returns the decoder for the records of one segment. People copy segments to other folders, so metadata is also
 * recognized by its content.
 * @param topic the topic that the segment's folder is named after
 */
export function recordDecoder(catalog: Catalog, topic: string | undefined, showSecrets = false): RecordDecoder {
  let hasMetadata = topic === METADATA_TOPIC;
  return ({ key, value }) => {
    if (topic !== METADATA_TOPIC) {
      const json = logRecordJson(catalog, topic ?? "", key, value);
      if (json || key !== null || value?.[0] !== 1) return json;
    }
    const json = logRecordJson(catalog, METADATA_TOPIC, key, value);
    hasMetadata ||= json !== undefined;
    if (showSecrets || !hasMetadata) return json;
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
