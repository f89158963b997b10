// What the control of a value shows, and what typed text means there.

import { decodeUtf8, encodeUtf8, fromHex } from "../../../src/core/wire/index.ts";
import type { Editing, Place } from "../../../src/inspect/edit/index.ts";

/** What typed text stands for. Bytes come with the name of the format that they were typed in. */
export type TypedValue = ({ value: string | Uint8Array } | { wrong: string }) & { format?: string };

/** A field as you type it. */
export interface TypedField {
  /** Its value now. */
  text: string;
  options: readonly { value: string; label: string }[];
  /** Whether the options are all possible values. Otherwise they are suggestions. */
  hasOnlyOptions: boolean;
  read(text: string): TypedValue;
}

const QUOTED = /^\s*"(.*)"\s*$/s;
const BOOLEANS = ["false", "true"].map((value) => ({ value, label: value }));

let readers: Pick<typeof import("./later.ts"), "pasteLines" | "readOtherFormat" | "readTime"> | undefined;

/** Adds dates, and the formats of bytes besides hex and text, once their readers have loaded. */
export function provideFormats(loaded: NonNullable<typeof readers>): void {
  readers = loaded;
}

/** Handles a paste into the input of a value. */
export function handlePaste(event: ClipboardEvent, read: TypedField["read"]): void {
  readers?.pasteLines(event, read);
}

/** Returns how to type the value of a place. Bytes that are text are shown in quotes, and other bytes as hex. */
export function typedFieldOf({ node }: Place, { input, text, choices, isTime }: Editing): TypedField {
  const read = (value: string): TypedValue => (isTime && readers?.readTime(value)) || { value };
  if (input === "bool") return { text, options: BOOLEANS, hasOnlyOptions: true, read };
  const named = input === "choice" ? choices : [];
  const options = named.map(({ value, name }) => ({ value, label: `${value} ${name}` }));
  const field = { text, options, hasOnlyOptions: false, read };
  // An input drops line breaks.
  if (/[\n\r]/.test(text) || hasQuotedLines(text)) return { ...field, text: quote(text), read: readText };
  if (input === "text") return { ...field, read: (value) => (hasQuotedLines(value) ? readText(value) : { value }) };
  if (input !== "bytes") return field;
  const content = decodeUtf8(node.value instanceof Uint8Array ? node.value : new Uint8Array());
  // The parts of a record usually hold text, and the bytes fields of a message don't.
  const isField = node.of.kind === "field";
  const isText = text === "" ? !isField : !content.broken && !/[^\P{Cc}\t\n\r]/u.test(content.text);
  const shown = isText && text !== "" ? quote(content.text) : text;
  // In a field such as AuthBytes, `\0` is a separator even without quotes.
  const isLiteral = (typed: string): boolean => isText && !(isField && typed.includes("\\0"));
  return { ...field, text: shown, read: (typed) => ({ format: "hex", ...readBytes(typed, isLiteral(typed)) }) };
}

/** Whether a text is in quotes and has an escaped line break. Without one, a string's quotes are part of its value. */
function hasQuotedLines(text: string): boolean {
  return QUOTED.test(text) && text.includes("\\n");
}

/** Puts text in quotes, with the escapes of JSON. Quotes inside stay as they are, because values are often JSON. */
export function quote(text: string): string {
  return `"${text.replace(/[\\\p{Cc}]/gu, (character) => JSON.stringify(character).slice(1, -1))}"`;
}

/** Parses quoted text, which can have JSON escapes and `\0`. Unquoted text is used as it is. */
function readText(typed: string): { value: string } | { wrong: string } {
  const unescaped = (code: string): string => (code === "\\0" ? "\0" : JSON.parse(`"${code}"`));
  try {
    return { value: QUOTED.exec(typed)?.[1]?.replace(/\\(?:u\w{4}|.?)/g, unescaped) ?? typed };
  } catch {
    return { wrong: String.raw`expected an escape such as \n or \0. For a backslash, type \\` };
  }
}

/**
 * Reads typed bytes. Quotes always mean text, and `0x` always means hex.
 * @param isText whether anything else is text
 */
export function readBytes(typed: string, isText: boolean): { value: Uint8Array; format: string } | { wrong: string } {
  if (QUOTED.test(typed) || (isText && !typed.startsWith("0x"))) {
    const text = readText(typed);
    return "wrong" in text ? text : { value: encodeUtf8(text.value), format: "text" };
  }
  // Lines can begin with offsets, which look like hex.
  const digits = typed.replace(/^0x|[^\S\n]/g, "");
  const hex = !typed.includes("\n") && fromHex(digits);
  if (hex) return { value: hex, format: "hex" };
  // Hex with a missing digit could be mistaken for base64.
  if (/^[\da-f]+$/i.test(digits)) return { wrong: "expected two hex digits for each byte, or text in quotes" };
  return readers?.readOtherFormat(typed) ?? { wrong: "expected hex, base64, a list of bytes, or text in quotes" };
}
