import { isObject, type JsonObject, type JsonValue } from "../../core/codec/index.ts";
import { KwireError } from "../../core/error/index.ts";

/**
 * Gives the current time to each record of a Produce request that has no timestamp.
 * @throws KwireError `usage` for a record with a key but no value
 */
export function completeRecords(request: JsonValue | undefined, now: number): void {
  const partitions = listObjects(request, "topicData").flatMap((topic) => listObjects(topic, "partitionData"));
  for (const batch of partitions.flatMap((partition) => listObjects(partition, "records"))) {
    // Magic 0 has no timestamps, and the encoder gives a batch's base timestamp to its records.
    const needsTimes = batch.magic !== 0 && batch.baseTimestamp === undefined;
    for (const record of listObjects(batch, "records")) {
      rejectMissingValue(record);
      if (needsTimes) record.timestamp ??= batch.maxTimestamp ?? now;
    }
  }
}

function rejectMissingValue({ key = null, value }: JsonObject): void {
  if (key === null || value !== undefined) return;
  throw new KwireError('not sent: a record has a "key" but no "value". In a compacted topic, that deletes the key', {
    code: "usage",
    hint: 'add a "value" to each record. To delete a key, write "value": null',
  });
}

/** The encoder refuses other shapes later. */
function listObjects(json: JsonValue | undefined, key: string): JsonObject[] {
  const list = isObject(json) ? json[key] : undefined;
  return Array.isArray(list) ? list.filter(isObject) : [];
}
