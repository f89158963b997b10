import type { Catalog } from "../../../core/catalog/index.ts";
import { labelOf } from "../../../core/protocol/index.ts";
import {
  attributeNames,
  BATCH,
  escapedText,
  MESSAGE,
  RECORD,
  RECORD_HEADER,
  readSchemaEnvelope,
  textFlawOf,
} from "../../../core/records/index.ts";
import { counted } from "../../../core/text/index.ts";
import {
  kindOf,
  type Node,
  type NodeValue,
  type Part,
  payloadFactsOf,
  prefixOf,
  type RecordFacts,
} from "../../../core/trace/index.ts";
import { formatUtcTime, formatUuidHex, hex32, parseUuid, spacedHex, ZERO_UUID } from "../../../core/wire/index.ts";
import { typeOf } from "./names.ts";
import { payloadValue } from "./payloads.ts";

/** Maximum length of strings and bytes on a line. For longer ones, the rest is only counted. */
const MAX_CHARS = 200;
const MAX_BYTES = 16;

/** Returns the value of a node for the tree: `52 (Vote)`; undefined for nodes without a value. */
export function valueText(node: Node, parent?: Node, catalog?: Catalog): string | undefined {
  const facts = payloadFactsOf(node);
  if (facts && node.value === undefined) return facts.json && payloadValue(facts.json);
  const text = bareText(node);
  if (text === undefined) return undefined;
  const label = labelText(node, parent, catalog);
  const how = lengthText(node);
  return text + (label === undefined ? "" : ` (${label})`) + (how === undefined ? "" : ` (${how})`);
}

/** Returns the name or the meaning of a value: `Vote` for API key 52. */
export function labelText(node: Node, parent?: Node, catalog?: Catalog): string | undefined {
  return RECORD_LABELS.get(node.of)?.(node, parent) ?? (catalog ? labelOf(catalog, node) : node.notes?.symbol);
}

/** Returns the value of a node without its meaning or its encoding: `52`. */
export function bareText(node: Node): string | undefined {
  const { value } = node;
  switch (kindOf(node)) {
    case "struct":
    case "record":
    case "record-batch":
      return value === null ? "null" : "struct";
    case "array":
      return value === null ? "null" : typeof value === "number" ? counted(value, "element") : undefined;
    case "records":
      return value === null ? "null" : value instanceof Uint8Array ? counted(value.length, "byte") : undefined;
    case "tagged-field":
    case "message":
    case "bytes":
    case "leftover":
      return undefined;
    default:
      return value === undefined ? undefined : scalarText(value, typeOf(node));
  }
}

function scalarText(value: NodeValue, type: string): string {
  if (typeof value === "string") return type === "uuid" ? uuidText(value) : quoted(value);
  if (value instanceof Uint8Array) return bytesText(value);
  return Object.is(value, -0) ? "-0" : String(value);
}

export { counted };

function uuidText(value: string): string {
  const bytes = parseUuid(value);
  if (!bytes) return value;
  // Other tools show UUIDs as hex, Kafka's own show base64url.
  return value === ZERO_UUID ? formatUuidHex(bytes) : `${formatUuidHex(bytes)} = ${value}`;
}

function quoted(text: string): string {
  const shown = text.length > MAX_CHARS ? text.slice(0, MAX_CHARS) : text;
  // Some tools end a line at U+2028 and U+2029. JSON escapes neither these nor C1 and DEL.
  const escaped = JSON.stringify(shown).replace(
    /[\u007f-\u009f\u2028\u2029\u200e\u200f\u202a-\u202e\u2066-\u2069\ufeff]/g,
    (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
  return shown === text ? escaped : `${escaped}… ${text.length - MAX_CHARS} more characters`;
}

function bytesText(bytes: Uint8Array): string {
  const size = counted(bytes.length, "byte");
  if (bytes.length === 0) return size;
  const shown = spacedHex(bytes.subarray(0, MAX_BYTES));
  return `${size} ${shown}${bytes.length > MAX_BYTES ? " …" : ""}`;
}

/** Describes the encoding of a length: `compact, len+1=1`, `int16 len=0`. For a count: `compact, n+1`. */
function lengthText(node: Node): string | undefined {
  const { of } = node;
  if (of.kind === "length") return of.typeName === "uvarint" && of.name === "length" ? "compact, n+1" : undefined;
  const prefix = prefixOf(node);
  if (!prefix) return undefined;
  return prefix.encoding === "uvarint" ? `compact, len+1=${prefix.value}` : `${prefix.encoding} len=${prefix.value}`;
}

type RecordLabel = (node: Node, parent: Node | undefined) => string | undefined;

/** Meanings of numbers and bytes in records, because no schema describes them. */
const RECORD_LABELS: ReadonlyMap<Part, RecordLabel> = new Map<Part, RecordLabel>([
  [BATCH.crc, crcText],
  [BATCH.attributes, ({ value }) => attributeNames(Number(value))],
  [BATCH.baseTimestamp, timeText],
  [BATCH.maxTimestamp, timeText],
  [MESSAGE.crc, crcText],
  [MESSAGE.attributes, ({ value }, parent) => attributeNames(Number(value), magicOf(parent))],
  [MESSAGE.timestamp, timeText],
  [MESSAGE.key, envelopeOrText],
  [MESSAGE.value, envelopeOrText],
  [RECORD.timestampDelta, (_, parent) => formatUtcTime((parent?.value as RecordFacts | undefined)?.timestamp ?? -1n)],
  [RECORD.offsetDelta, (_, parent) => offsetText(parent?.value as RecordFacts | undefined)],
  [RECORD.key, envelopeOrText],
  [RECORD.value, envelopeOrText],
  [RECORD_HEADER.value, contentText],
]);

/** A key or value of 8 bytes is more likely an int64. */
function envelopeOrText(node: Node): string | undefined {
  const { value, children } = node;
  const envelope =
    value instanceof Uint8Array && value.length !== 8 && children.length === 0 && readSchemaEnvelope(value);
  if (!envelope) return contentText(node);
  return `looks like ${envelope.registry}, schema ${"id" in envelope ? `ID ${envelope.id}` : `version ${envelope.version}`}`;
}

function crcText({ value }: Node): string {
  return hex32(Number(value));
}

function timeText({ value }: Node): string | undefined {
  return formatUtcTime(value as bigint);
}

function offsetText(facts: RecordFacts | undefined): string | undefined {
  return facts && `offset ${facts.offset}`;
}

function magicOf(message: Node | undefined): number {
  return Number(message?.children.find(({ of }) => of === MESSAGE.magic)?.value ?? 1);
}

const MAX_TEXT_BYTES = 4096;
const MAX_SHOWN = 80;
const strict = new TextDecoder("utf-8", { fatal: true });

/** Returns bytes as text in quotes, if they look like text. */
function contentText({ value, notes, children }: Node): string | undefined {
  if (!(value instanceof Uint8Array) || notes?.inner) return undefined;
  const flaw = children.length === 0 ? textFlawOf(value) : undefined;
  if (flaw) return `${textAround(value, flaw.byteOffset)}, ${flaw.text}`;
  if (value.length === 0 || value.length > MAX_TEXT_BYTES) return undefined;
  try {
    const text = strict.decode(value);
    if (/\p{C}/u.test(text.replace(/[\t\n\r]/g, ""))) return undefined;
    return JSON.stringify(text.length > MAX_SHOWN ? `${text.slice(0, MAX_SHOWN)}…` : text);
  } catch {
    return undefined;
  }
}

/** Returns the part of broken text that has the byte that fails, in quotes. It doesn't begin or end inside a character. */
function textAround(bytes: Uint8Array, byteOffset: number): string {
  const boundaryNear = (at: number): number =>
    [at, at + 1, at + 2, at + 3].find((own) => ((bytes[own] ?? 0) & 0xc0) !== 0x80) ?? at;
  const first = Math.min(byteOffset - MAX_SHOWN, bytes.length - 2 * MAX_SHOWN);
  const start = first > 0 ? boundaryNear(first) : 0;
  const end = boundaryNear(start + 2 * MAX_SHOWN);
  const text = escapedText(bytes.subarray(start, end), (run) => quoted(run).slice(1, -1));
  return `"${start > 0 ? "…" : ""}${text}${end < bytes.length ? "…" : ""}"`;
}
