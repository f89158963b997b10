import { escapedText } from "../records/index.ts";
import { counted } from "../text/index.ts";
import { spacedHex } from "../wire/index.ts";
import type { Item } from "./item.ts";
import { type Payload, payloadOf } from "./payload.ts";
import { flawOf, mergedValue, readPayload } from "./read-payload.ts";
import type { RecordContent, RecordSide } from "./schema-id.ts";
import type { PayloadSchemas } from "./schemas.ts";
import { escapeUnsafe, quote } from "./text.ts";

/** A line of an indented key or value, and the bytes that it stands for. */
export interface PayloadLine {
  depth: number;
  /** The line without its indentation. */
  text: string;
  start: number;
  end: number;
}

/** Maximum number of lines for text and bytes. That is 1 MiB as hex. */
const MAX_LINES = 65_536;
const BYTES_PER_LINE = 16;

/**
 * Decodes a key or value into lines: indented JSON, text or hex. After an error, the lines end where reading stopped.
 * Broken text has escapes, and `flaw` says what is wrong with it. Returns undefined for null.
 */
export function payloadLines(
  record: RecordContent,
  side: RecordSide,
  schemas?: PayloadSchemas,
): (Payload & { lines: PayloadLine[]; flaw: string | undefined }) | undefined {
  const reading = readPayload(record, side, schemas?.store);
  if (!reading) return undefined;
  const value = mergedValue(reading);
  const lines: PayloadLine[] = [];
  const bytes = record[side]!;
  const flaw = flawOf(reading, bytes)?.text;
  if (flaw !== undefined || reading.format === "text") addPlain(lines, bytes, reading.start, textLine);
  else if (value) addValue(lines, value, 0, "", "");
  else if (!reading.error) addPlain(lines, bytes, 0, hexLine);
  return { ...payloadOf(reading), lines, flaw };
}

/** The lines with the brackets of an object or array stand for all of its bytes. */
function addValue(lines: PayloadLine[], item: Item, depth: number, label: string, comma: string): void {
  const { kind, start, end, isComplete } = item;
  const add = (text: string): void => void lines.push({ depth, text, start, end });
  if (kind === "scalar") {
    if (isComplete) add(label + item.json + comma);
    return;
  }
  const [opening, closing] = kind === "object" ? "{}" : "[]";
  const members = item.items.filter((member) => member.kind !== "mark");
  if (members.length === 0 && isComplete) {
    add(label + opening + closing + comma);
    return;
  }
  add(label + opening);
  for (const [i, member] of members.entries())
    addValue(
      lines,
      member,
      depth + 1,
      kind === "object" ? `${quote(member.name!)}: ` : "",
      i < members.length - 1 ? "," : "",
    );
  if (isComplete) add(closing + comma);
}

function addPlain(
  lines: PayloadLine[],
  bytes: Uint8Array,
  first: number,
  lineAt: (bytes: Uint8Array, start: number) => PayloadLine,
): void {
  for (let start = first; start < bytes.length; start = lines.at(-1)!.end) {
    if (lines.length < MAX_LINES) lines.push(lineAt(bytes, start));
    else lines.push({ depth: 0, text: `… ${counted(bytes.length - start, "more byte")}`, start, end: bytes.length });
  }
}

function textLine(bytes: Uint8Array, start: number): PayloadLine {
  const end = bytes.indexOf(0x0a, start) + 1 || bytes.length;
  const text = escapedText(bytes.subarray(start, end)).replace(/\r?\n$/, "");
  return { depth: 0, text: escapeUnsafe(text).replaceAll("\r", "\\r"), start, end };
}

function hexLine(bytes: Uint8Array, start: number): PayloadLine {
  const end = Math.min(start + BYTES_PER_LINE, bytes.length);
  return { depth: 0, text: spacedHex(bytes.subarray(start, end)), start, end };
}
