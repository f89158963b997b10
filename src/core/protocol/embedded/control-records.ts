import type { Catalog } from "../../catalog/index.ts";
import { toJson } from "../../codec/index.ts";
import { type ByteSlice, CONTROL_TYPES, type ControlRecord, type OpenedRecord } from "../../records/index.ts";
import { type NodeBudget, notesOf } from "../../trace/index.ts";
import { CONTROL_KEY_VERSION, CONTROL_TYPE, EMBEDDED_VERSION } from "../parts.ts";
import { notOpened, readEmbedded, readInt16, restOf } from "./embedded-message.ts";

/** The messages in the values of control records, by the type's name. */
export const CONTROL_MESSAGES: Readonly<Record<string, string>> = {
  ABORT: "EndTxnMarker",
  COMMIT: "EndTxnMarker",
  LEADER_CHANGE: "LeaderChangeMessage",
  SNAPSHOT_HEADER: "SnapshotHeaderRecord",
  SNAPSHOT_FOOTER: "SnapshotFooterRecord",
  KRAFT_VERSION: "KRaftVersionRecord",
  KRAFT_VOTERS: "VotersRecord",
};

/**
 * Reads a control record: its key (version int16, type int16), and its value by the schema of that type. Transaction
 * markers have their version in front of them; all others start with a version field. If a version is newer than all
 * known ones, the newest known one is used. If a value is invalid, it isn't decoded, and a finding says why.
 * @source Kafka 4.4.0, `ControlRecordType`, `EndTransactionMarker`, `ControlRecordUtils`
 */
export function openControlRecord(
  catalog: Catalog,
  key: ByteSlice,
  value: ByteSlice | null,
  budget?: NodeBudget,
): OpenedRecord & { control: ControlRecord } {
  const version = readInt16(key, key.start, CONTROL_KEY_VERSION);
  const type = readInt16(key, key.start + 2, CONTROL_TYPE);
  if (!version || !type) return { control: { type: "UNKNOWN", typeId: -1, value: null } };
  const name = CONTROL_TYPES[type.value] ?? "UNKNOWN";
  notesOf(type).symbol = name;
  const opened: OpenedRecord & { control: ControlRecord } = {
    key: [version, type, ...restOf(key, type.end, { code: "more-than-version", version: version.value })],
    control: { type: name, typeId: type.value, value: null },
  };
  const message = CONTROL_MESSAGES[name];
  if (message === undefined || !value || !catalog.findMessage(message)) return opened;
  const first = readInt16(value, value.start, EMBEDDED_VERSION);
  if (!first) return { ...opened, value: notOpened(value, [], message, { kind: "too-short" }) };
  const { lowest, highest } = catalog.message(message).validVersions;
  const isMarker = message === "EndTxnMarker";
  const before = isMarker ? [first] : [];
  const body = { ...value, start: isMarker ? first.end : value.start, budget };
  const at = Math.min(Math.max(first.value, lowest), highest);
  const layout = catalog.layout(message, at);
  const { node, end, error, value: content } = readEmbedded(layout, body);
  if (error) return { ...opened, value: notOpened(value, before, message, { kind: "error", error }) };
  opened.value = [...before, node, ...restOf(value, end, { code: "more-than-version", version: at })];
  opened.control.value = toJson(layout, content).json;
  return opened;
}
