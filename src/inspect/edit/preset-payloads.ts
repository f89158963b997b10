import { emptyBatch, encodeBatch, type NewRecord } from "../../core/records/index.ts";
import { encodeUtf8 } from "../../core/wire/index.ts";
import type { Preset } from "./preset.ts";

/** Time of the records in presets, in ms. */
export const PRESET_TIME = 1_767_225_600_000n;

/**
 * Returns a record batch of magic 2. It is empty, has one record with nulls, looks like a producer's batch, or has
 * everything that is possible, including producer and headers. The same arguments always give the same bytes.
 * @param index varies the batches of one message
 * @param isStored whether the batch comes from a log, so that it has offsets and an epoch
 */
export function presetBatch(preset: Preset, index = 0, isStored = true): Uint8Array {
  if (preset === "smallest") return emptyBatch();
  if (preset === "defaults") return encodeBatch({ records: [{ timestamp: -1, key: null, value: null }] });
  const records = [recordOf(index * 2 + 1), recordOf(index * 2 + 2)];
  const base = isStored ? { partitionLeaderEpoch: 5, baseOffset: 1_204_709n } : {};
  if (preset === "realistic") return encodeBatch({ ...base, records });
  const headers = [
    { key: "trace-id", value: encodeUtf8("4bf92f3577b34da6") },
    { key: "retry", value: null },
  ];
  return encodeBatch({
    ...base,
    records: records.map((record) => ({ ...record, headers })),
    transactional: true,
    producerId: 4001n,
    producerEpoch: 6,
    baseSequence: 42,
  });
}

function recordOf(n: number): NewRecord {
  return {
    key: encodeUtf8(`order-${n}`),
    value: encodeUtf8(`{"id":${n},"total":${n * 10}}`),
    timestamp: PRESET_TIME + BigInt(n),
  };
}
