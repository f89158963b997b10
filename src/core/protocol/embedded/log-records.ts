import type { Catalog } from "../../catalog/index.ts";
import type { ByteSlice, OpenedRecord } from "../../records/index.ts";
import { MAX_NODES, type NodeBudget, note, notesOf } from "../../trace/index.ts";
import { EMBEDDED_VERSION, KEY_TYPE } from "../parts.ts";
import { notOpened, readInt16, unread } from "./embedded-message.ts";
import { LOG_TOPICS, type LogTopic, logTopic } from "./log-topics.ts";
import { openMetadataRecord } from "./metadata-record.ts";
import type { LogRecord } from "./whole-message.ts";
import { logSchema, type OpenedLogRecord, wholeMessage } from "./whole-message.ts";

const OPENERS: Readonly<Record<LogTopic["kind"], typeof openCoordinatorRecord>> = {
  "coordinator-key": openCoordinatorRecord,
  metadata: openMetadataRecord,
};

/**
 * Decodes the key and value of a record in one of Kafka's own topics. Invalid content isn't decoded, and a finding says
 * why. If the topic isn't known, the record is only decoded if all its bytes fit the format of exactly one topic.
 */
export function openLogRecord(
  catalog: Catalog,
  topic: string | undefined,
  key: ByteSlice | null,
  value: ByteSlice | null,
  budget: NodeBudget = { left: MAX_NODES },
): OpenedRecord {
  const record: LogRecord = { key, value, budget };
  if (topic !== undefined) {
    const format = logTopic(topic);
    return format ? OPENERS[format.kind](catalog, format.artifact, record) : {};
  }
  const before = budget.left;
  const fits = Object.entries(LOG_TOPICS).flatMap(([name, { kind, artifact }]) => {
    const opened = OPENERS[kind](catalog, artifact, record);
    return opened.fits ? [{ name, opened }] : [];
  });
  const [fit] = fits;
  if (!fit || fits.length > 1) {
    budget.left = before;
    return {};
  }
  for (const node of [...(fit.opened.key ?? []), ...(fit.opened.value ?? [])])
    if (node.of.kind === "body") note(node, { code: "assumed", topic: fit.name });
  return fit.opened;
}

/**
 * Decodes a coordinator's record. Key: type int16, then the message. Value: version int16, then the message. A null
 * value deletes the entry with this key.
 * @source Kafka 4.4.0, `CoordinatorRecordSerde`
 */
function openCoordinatorRecord(catalog: Catalog, artifact: string, { key, value, budget }: LogRecord): OpenedLogRecord {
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
