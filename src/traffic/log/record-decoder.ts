import type { Catalog } from "../../core/catalog/index.ts";
import type { StructValue } from "../../core/layout/index.ts";
import { type AnyRecord, HIDDEN, logRecordJson, secretsIn } from "../../core/protocol/index.ts";

/** Returns the key and value of a record by their schemas; undefined if they have none. */
export type RecordDecoder = (record: AnyRecord) => { key: unknown; value: unknown } | undefined;

/** Its records have SCRAM keys and the passwords in configurations. */
export const METADATA_TOPIC = "__cluster_metadata";

/**
 * Returns the decoder for the records of one segment. People copy segments to other folders, so the first
 * records decide whether it has metadata.
 * @param topic the topic that the segment's folder is named after
 */
export function recordDecoder(
  catalog: Catalog,
  topic: string | undefined,
  showSecrets = false,
  onHidden?: () => void,
): RecordDecoder {
  let isMetadata: boolean | undefined = topic === METADATA_TOPIC ? true : undefined;
  return ({ key, value, control }) => {
    if (control) return undefined;
    isMetadata ??= showsMetadata(catalog, topic, key, value);
    const json = logRecordJson(catalog, isMetadata ? METADATA_TOPIC : (topic ?? ""), key, value);
    if (showSecrets || !isMetadata) return json;
    if (!json) {
      onHidden?.();
      return { key: null, value: HIDDEN };
    }
    const { name, version, data } = json.value as { name: string; version: number; data: StructValue };
    for (const { holder, key } of secretsIn(catalog, catalog.layout(name, version).struct, data)) {
      holder[key] = HIDDEN;
      onHidden?.();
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
