import type { Catalog } from "../../catalog/index.ts";
import { notesOf } from "../../trace/index.ts";
import { EMBEDDED_VERSION, KEY_TYPE } from "../parts.ts";
import { notOpened, readInt16, unread } from "./embedded-message.ts";
import { type LogRecord, logSchema, type OpenedLogRecord, wholeMessage } from "./whole-message.ts";

/**
 * Decodes a coordinator's record. Key: type int16, then the message. Value: version int16, then the message. A null
 * value deletes the entry with this key.
 * @source Kafka 4.4.0, `CoordinatorRecordSerde`
 */
export function openCoordinatorRecord(
  catalog: Catalog,
  artifact: string,
  { key, value, budget }: LogRecord,
): OpenedLogRecord {
  if (!key) return { fits: false };
  const type = readInt16(key, key.start, KEY_TYPE);
  if (!type) return { fits: false, key: notOpened(key, [], "key", { kind: "too-short" }) };
  const found = logSchema(catalog, artifact, "coordinator-key", type.value);
  if (!found)
    return { fits: false, key: unread(key, [type], { code: "unknown-type", of: "coordinator-key", type: type.value }) };
  const { schema } = found;
  notesOf(type).symbol = schema.name;
  const read = wholeMessage(catalog, schema, found.version ?? schema.validVersions.lowest, key, [type], budget);
  const opened: OpenedLogRecord = { key: read.nodes, fits: read.fits };
  if (!value) return opened;
  const name = schema.name.replace(/Key$/, "Value");
  const valueSchema = catalog.messages.get(name);
  if (!valueSchema) return { ...opened, fits: false };
  const version = readInt16(value, value.start, EMBEDDED_VERSION);
  if (!version) return { ...opened, fits: false, value: notOpened(value, [], name, { kind: "too-short" }) };
  const content = wholeMessage(catalog, valueSchema, version.value, value, [version], budget);
  return { ...opened, value: content.nodes, fits: read.fits && content.fits };
}
