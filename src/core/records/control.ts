import type { NodeBudget } from "../trace/index.ts";
import type { ControlRecord } from "./batch.ts";
import type { ByteSlice, OpenedRecord, RecordsOptions } from "./options.ts";

/**
 * The types of control records, by ID.
 * @source Kafka 4.4.0, `ControlRecordType`
 */
export const CONTROL_TYPES: readonly string[] = [
  "ABORT",
  "COMMIT",
  "LEADER_CHANGE",
  "SNAPSHOT_HEADER",
  "SNAPSHOT_FOOTER",
  "KRAFT_VERSION",
  "KRAFT_VOTERS",
];

/** Reads a control record with `openControl`. Without that, only its type is known. */
export function controlOf(
  key: ByteSlice | null,
  value: ByteSlice | null,
  budget: NodeBudget,
  openControl: RecordsOptions["openControl"],
): OpenedRecord & { control: ControlRecord } {
  const unknown: ControlRecord = { type: "UNKNOWN", typeId: -1, value: null };
  // version int16, type int16
  if (!key || key.end - key.start < 4) return { control: unknown };
  if (openControl) return openControl(key, value, budget);
  const typeId = new DataView(key.bytes.buffer, key.bytes.byteOffset + key.start).getInt16(2);
  return { control: { ...unknown, type: CONTROL_TYPES[typeId] ?? "UNKNOWN", typeId } };
}
