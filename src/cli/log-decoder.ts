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
 * Returns the decoder for the records of one segment. People copy segments to other folders, so the first
 * records decide whether it has metadata.
 * @param topic the topic that the segment's folder is named after
 */
export function recordDecoder(catalog: Catalog, topic: string | undefined, showSecrets = false): RecordDecoder {
  let isMetadata: boolean | undefined = topic === METADATA_TOPIC ? true : undefined;
  return ({ key, value, control }) => {
    if (control) return undefined;
    isMetadata ??= showsMetadata(catalog, topic, key, value);
    const json = logRecordJson(catalog, isMetadata ? METADATA_TOPIC : (topic ?? ""), key, value);
    if (showSecrets || !isMetadata) return json;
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

/** Returns undefined if the record only begins like metadata: it could be damaged, or from a newer Kafka. */
function showsMetadata(
  catalog: Catalog,
  topic: string | undefined,
  key: Uint8Array | null,
  value: Uint8Array | null,
): boolean | undefined {
  if (key !== null || value?.[0] !== 1 || logRecordJson(catalog, topic ?? "", key, value)) return false;
  return logRecordJson(catalog, METADATA_TOPIC, key, value) ? true : undefined;
}
