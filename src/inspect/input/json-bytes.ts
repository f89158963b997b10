import { fromHex } from "../../core/wire/index.ts";
import type { JsonReading, Spelled } from "./reading.ts";

const MAX_DEPTH = 32;
/** Keys of an object under which people keep bytes as text. */
const HEX_KEY = /^(?:hex|bytesHex|rawHex)$/i;

/**
 * Reads JSON: bytes where it is what programs make of bytes (`{"type":"Buffer","data":[…]}`, `{"0":0,"1":18}`, `[0,18]`),
 * alone or inside an object; other JSON as such, also where a broker's request log has words around it.
 */
export function readJson(text: string): JsonReading | (Spelled & { kind?: undefined }) | undefined {
  const isLog = /"requestHeader"\s*:/.test(text);
  const from = isLog ? text.indexOf("{") : text.search(/\S/);
  if (from < 0 || !/[[{]/.test(text[from]!)) return undefined;
  const to = isLog ? text.lastIndexOf("}") : Math.max(text.lastIndexOf("}"), text.lastIndexOf("]"));
  // Node prints the keys of an object with other quotes.
  const inner = text.slice(from, to + 1).replace(/^\{\s*'0':[^"a-z]*$/, (object) => object.replaceAll("'", '"'));
  if (!isLog && /[^\s;,]/.test(text.slice(to + 1))) return undefined;
  let value: unknown;
  try {
    value = JSON.parse(inner);
  } catch {
    return undefined;
  }
  const json: JsonReading = { kind: "json", text: inner };
  if (isLog) return json;
  // Lists of numbers are read as other lists are, so that mistakes have their place.
  if (Array.isArray(value) && value.every((item) => typeof item === "number" || typeof item === "string"))
    return undefined;
  const found: Found[] = [];
  search(value, "", 0, found);
  const [first, ...more] = found;
  if (!first) return Array.isArray(value) && value.length === 0 ? undefined : json;
  const notes = first.path === "" ? [] : [`the bytes are those of ${first.path}; the rest of the JSON is left out`];
  return { bytes: first.bytes, format: first.format, notes, more: more.map(({ bytes }) => bytes) };
}

interface Found {
  bytes: Uint8Array;
  format: string;
  path: string;
}

function search(value: unknown, path: string, depth: number, found: Found[]): void {
  if (typeof value !== "object" || value === null || depth > MAX_DEPTH || found.length > 1000) return;
  const { type, data } = value as { type?: unknown; data?: unknown };
  const entries = Object.entries(value);
  const values = entries.map(([, item]) => item as unknown);
  const isIndexed = !Array.isArray(value) && entries.length > 0 && entries.every(([key], i) => key === String(i));
  if (type === "Buffer" && isByteList(data))
    found.push({ bytes: Uint8Array.from(data), format: "a Buffer as JSON", path });
  else if (isIndexed && isByteList(values))
    found.push({ bytes: Uint8Array.from(values), format: "a Uint8Array as JSON", path });
  else
    for (const [key, item] of entries) {
      const inner = Array.isArray(value) ? `${path}[${key}]` : path === "" ? key : `${path}.${key}`;
      const isHex = HEX_KEY.test(key) && typeof item === "string" && /^(?:[0-9a-f]{2})+$/i.test(item);
      if (isHex) found.push({ bytes: fromHex(item)!, format: "hex in JSON", path: inner });
      else search(item, inner, depth + 1, found);
    }
}

function isByteList(value: unknown): value is number[] {
  return (
    Array.isArray(value) &&
    value.length > 0 &&
    value.every((item) => Number.isInteger(item) && (item as number) >= -128 && (item as number) <= 255)
  );
}
