import { amountOf } from "../../core/text/index.ts";
import { kindOf, type Node, payloadFactsOf, typeOfValue } from "../../core/trace/index.ts";
import { nameOf } from "./words/index.ts";

/** What a field's bytes say, short enough to stand under them: `["VoterId", "3"]`. */
export type FieldReading = readonly [name: string, value: string];

/** Header fields and counts that every message has, in fewer letters. */
const SHORT_NAMES: Readonly<Record<string, string>> = {
  request_api_key: "api key",
  request_api_version: "version",
  correlation_id: "correlation ID",
  client_id: "client ID",
  tagged_fields: "tags",
};
/** Milliseconds below this are durations, not times. */
const FIRST_TIME = 1e11;
/** More than fits under a row of bytes. */
const MAX_PAYLOAD_TEXT = 200;
const MAX_SUMMARY = 3;
/** Values that most elements have. */
const DULL: ReadonlySet<string> = new Set(["0", "-1", "null", '""', "×0", "false", ""]);

/** The name and value of a leaf. A length reads as what it counts: `Topics ×2`. */
export function readingOf(node: Node, parent: Node | undefined): FieldReading {
  if (kindOf(node) === "length" && parent) return [nameOf(parent), countText(node, parent)];
  // An element has the name of its list, not of its type: `Partitions[0]`, not `int32[0]`.
  const name =
    parent && node.index >= 0 && kindOf(node) === "value" ? `${nameOf(parent)}[${node.index}]` : nameOf(node);
  return [SHORT_NAMES[name] ?? name, shortValue(node, name)];
}

/** What a closed row has in it, in a few words: `NodeId 1, Host "kafka-1", Port 9092`. */
export function summaryOf(node: Node): string {
  if (kindOf(node) === "array") return "";
  const told = node.children.flatMap((child): FieldReading[] => {
    const kind = kindOf(child);
    const length = kind === "array" ? child.children.find((part) => kindOf(part) === "length") : undefined;
    if (length) return [readingOf(length, child)];
    const isDerived = "derived" in child.of && child.of.derived;
    return child.children.length > 0 || isDerived || kind === "tagged-fields" ? [] : [readingOf(child, node)];
  });
  const telling = told.length > MAX_SUMMARY ? told.filter(([, value]) => !DULL.has(value)) : told;
  // Text says more than numbers.
  const texts = telling.filter(([, value]) => /[a-z]/i.test(value));
  return (texts.length > 1 ? texts : telling)
    .slice(0, MAX_SUMMARY)
    .map((reading) => reading.join(" "))
    .join(", ");
}

function countText({ value }: Node, parent: Node): string {
  if (value === null || parent.value === null) return "null";
  if (kindOf(parent) === "array") return `×${parent.value ?? value}`;
  return String(parent.value instanceof Uint8Array ? parent.value.length : (value ?? ""));
}

function shortValue(node: Node, name: string): string {
  const { value } = node;
  if (value === undefined) return payloadFactsOf(node)?.json?.slice(0, MAX_PAYLOAD_TEXT) ?? "";
  if (value === null) return "null";
  if (value instanceof Uint8Array) return isText(value) ? new TextDecoder().decode(value) : bytesCount(value.length);
  if (typeof value === "string") {
    if (typeOfValue(node)?.kind === "uuid") return /^A*$/.test(value) ? "all zeros" : value;
    return `"${value}"`;
  }
  if (/timestamp$/.test(name) && Number(value) > FIRST_TIME && Number(value) < 8.64e15)
    return new Date(Number(value)).toISOString().slice(0, 19).replace("T", " ");
  if (name === "crc") return `0x${Number(value).toString(16).padStart(8, "0")}`;
  return typeof value === "object" ? "" : String(value);
}

function isText(bytes: Uint8Array): boolean {
  return bytes.length > 0 && bytes.length <= 4096 && bytes.every((byte) => byte >= 0x20 && byte < 0x7f);
}

/** `1,024 bytes`. */
export function bytesCount(count: number): string {
  return amountOf(count, "byte");
}
