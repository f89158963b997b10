import { isObject, type JsonObject, type JsonValue } from "../../../../src/core/codec/index.ts";
import type { Item } from "./pdml.ts";

/** The parts before the body. */
const HEADER = /^kwire\.(length|api|api_key|api_version|correlation_id|client_id|request_in|response_in|latency)$/;

interface Found {
  problems: string[];
  /** Hex, which Kafka's JSON leaves out. */
  unknownTags: string[];
  records: string[];
}

/** Compares what Wireshark shows of a message with Kafka's JSON of its body, field by field. */
export function compareBody(json: JsonObject, message: Item): Found {
  const start = message.items.findIndex(({ name }) => !HEADER.test(name));
  const found: Found = { problems: [], unknownTags: [], records: [] };
  compareStruct(json, start < 0 ? [] : message.items.slice(start), "", found);
  return found;
}

function compareStruct(json: JsonObject, items: readonly Item[], path: string, found: Found): void {
  const known = new Map<string, Item>();
  for (const item of items) {
    const name = /^\w+/.exec(item.text)?.[0] ?? "";
    if (name === "UnknownTaggedField") found.unknownTags.push(hexOf(item));
    // Wireshark marks errors, and the plugin adds names of topics.
    else if (item.name === "_ws.expert") found.problems.push(item.items[0]!.text);
    // A broker's log has only the size of records.
    else if (name === "Records" && "recordsSizeInBytes" in json)
      known.set("recordsSizeInBytes", { ...item, show: String(item.hex.length / 2) });
    else if (!item.isGenerated) known.set(`${name[0]!.toLowerCase()}${name.slice(1)}`, item);
  }
  for (const key of new Set([...Object.keys(json), ...known.keys()])) {
    const item = known.get(key);
    if (!item || !(key in json)) found.problems.push(`${path}${key} is only in ${item ? "Wireshark" : "Kafka"}`);
    else compareValue(json[key]!, item, `${path}${key}`, found);
  }
}

function compareValue(json: JsonValue, item: Item, path: string, found: Found): void {
  const { text, items } = item;
  if (Array.isArray(json)) {
    const elements = items.filter(({ name }) => name !== "_ws.expert");
    if (!text.endsWith(` (${json.length})`) || elements.length !== json.length)
      found.problems.push(`${path}: expected ${json.length} elements, got ${text}`);
    else for (const [i, element] of json.entries()) compareValue(element, elements[i]!, `${path}[${i}]`, found);
  } else if (isObject(json)) compareStruct(json, items, `${path}.`, found);
  else if (/^kwire\.(unaligned_)?records$/.test(item.name) && json === "")
    found.records.push(...(text.endsWith("null") ? [] : [hexOf(item)]));
  else if (!isShown(json, item)) found.problems.push(`${path}: expected ${json}, got ${text}, ${item.show}`);
}

function isShown(json: JsonValue, item: Item): boolean {
  if (json === null) return item.text.endsWith(": null");
  if (json === "") return item.text.endsWith(": empty");
  if (typeof json === "boolean") return item.show === (json ? "1" : "0") || item.show === (json ? "True" : "False");
  if (typeof json === "string")
    return textOf(item) === json.split("\0")[0] || hexOf(item) === Buffer.from(json, "base64").toString("hex");
  // Wireshark 4.0 shows 15 digits of a float64.
  const numbers = typeof json === "number" ? [json, Number(json.toPrecision(15))] : [];
  return item.show === String(json) || numbers.includes(Number(item.show));
}

function hexOf({ show }: Item): string {
  return show.replaceAll(":", "");
}

/** Wireshark escapes control characters, and ends text at the first NUL. */
function textOf({ show }: Item): string {
  return show.replace(/\\x([0-9a-fA-F]{2})/g, (_, hex: string) => String.fromCharCode(Number.parseInt(hex, 16)));
}
