import type { Catalog } from "../../catalog/index.ts";
import { WireError } from "../../error/index.ts";
import { createNode, type Node, notesOf } from "../../trace/index.ts";
import { Reader } from "../../wire/index.ts";
import { PREFIX, PREFIX_FIELDS } from "../parts.ts";
import { notOpened, unread } from "./embedded-message.ts";
import { type LogRecord, logSchema, type OpenedLogRecord, wholeMessage } from "./whole-message.ts";

/** Version of the numbers before a metadata record. */
const FRAME_VERSION = 1;

/**
 * Decodes a metadata record: frame_version uvarint, api_key uvarint, version uvarint, then the message. It has no key.
 * @source Kafka 4.4.0, `AbstractApiMessageSerde`
 */
export function openMetadataRecord(
  catalog: Catalog,
  artifact: string,
  { key, value, budget }: LogRecord,
): OpenedLogRecord {
  if (!value) return { fits: false };
  const reader = new Reader(value.bytes, value.start, value.end);
  const fields: Node[] = [];
  try {
    for (const part of [PREFIX_FIELDS.frameVersion, PREFIX_FIELDS.apiKey, PREFIX_FIELDS.recordVersion]) {
      const start = reader.position;
      const number = reader.unsignedVarint();
      fields.push(createNode(part, start, reader.position, number));
    }
  } catch (error) {
    if (!(error instanceof WireError)) throw error;
    return { fits: false, value: notOpened(value, [], "metadata record", { kind: "error", error }) };
  }
  const prefix = createNode(PREFIX, value.start, reader.position);
  prefix.children = fields;
  const [frameVersion, apiKey, version] = fields.map((field) => Number(field.value)) as [number, number, number];
  if (frameVersion !== FRAME_VERSION)
    return { fits: false, value: unread(value, [prefix], { code: "unknown-framing", version: frameVersion }) };
  const found = logSchema(catalog, artifact, "metadata", apiKey);
  if (!found) {
    const finding = { code: "unknown-type", of: "metadata-record", type: apiKey } as const;
    return { fits: false, value: unread(value, [prefix], finding) };
  }
  notesOf(fields[1]!).symbol = found.schema.name;
  const read = wholeMessage(catalog, found.schema, version, value, [prefix], budget);
  return { value: read.nodes, fits: read.fits && key === null };
}
