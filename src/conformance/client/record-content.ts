import type { NewRecord } from "../../core/records/index.ts";
import { toHex } from "../../core/wire/index.ts";
import type { AdapterRecord } from "./contract.ts";
import type { PropertyName } from "./properties.ts";

/** The timestamp of a check's first record. */
export const FIRST_TIME = 1_700_000_000_000;
const SHOWN_LENGTH = 60;

type TextOrBytes = string | Uint8Array | null;

/** What is special about a record of a check. */
export interface RecordSpec {
  timestamp?: number;
  key?: TextOrBytes;
  value?: TextOrBytes;
  headers?: readonly (readonly [key: string, value: TextOrBytes])[];
}

/** Completes a record. Its number and its place make it differ from all others. */
export function fillRecord(spec: RecordSpec, number: number, place: string): NewRecord {
  const { timestamp = FIRST_TIME + number, key = place, value = `v${number}`, headers = [] } = spec;
  const toBytes = (bytes: TextOrBytes): Uint8Array | null => (typeof bytes === "string" ? Buffer.from(bytes) : bytes);
  return {
    timestamp,
    key: toBytes(key),
    value: toBytes(value),
    headers: headers.map(([name, bytes]) => ({ key: name, value: toBytes(bytes) })),
  };
}

/** Converts a record to the form of the contract. */
export function toContent({ timestamp, key, value, headers = [] }: NewRecord): AdapterRecord {
  return {
    timestamp: Number(timestamp),
    key: key && toHex(key),
    value: value && toHex(value),
    headers: headers.map((header) => ({ key: header.key, value: header.value && toHex(header.value) })),
  };
}

/** A property of a record that a client has changed. */
export interface RecordChange {
  property: PropertyName;
  /** How it has changed, in a form that is equal for other records with the same fault. */
  deviation: string;
  /** `the key null instead of ""`. */
  text: string;
}

/** Compares each property of a record. */
export function listChanges(expected: AdapterRecord, actual: AdapterRecord): RecordChange[] {
  return (["value", "key", "headers", "timestamp"] as const).flatMap((part) => {
    const [wanted, got] = [formatPart(expected[part]), formatPart(actual[part])];
    if (wanted === got) return [];
    return {
      ...classifyChange(part, expected, actual),
      text: `the ${part} ${shorten(got)} instead of ${shorten(wanted)}`,
    };
  });
}

function classifyChange(
  property: keyof AdapterRecord,
  expected: AdapterRecord,
  actual: AdapterRecord,
): Omit<RecordChange, "text"> {
  if (property === "timestamp") return { property, deviation: `${actual.timestamp - expected.timestamp}` };
  if (property === "headers") return { property, deviation: compareHeaders(expected.headers, actual.headers) };
  if (!expected[property] && !actual[property]) return { property: "nulls", deviation: `${actual[property]}` };
  if (property === "key") return { property, deviation: actual.key ? "changed" : "dropped" };
  // Nothing can be concluded from a wrong value, so each is a deviation of its own.
  return { property, deviation: shorten(`${expected.value}`) };
}

function compareHeaders(expected: AdapterRecord["headers"], actual: AdapterRecord["headers"]): string {
  if (actual.length !== expected.length) return actual.length > expected.length ? "added" : "dropped";
  const [wanted, got] = [expected, actual].map((headers) =>
    headers
      .map((header) => formatPart([header]))
      .sort()
      .join(),
  );
  return wanted === got ? "reordered" : "changed";
}

function formatPart(part: AdapterRecord[keyof AdapterRecord]): string {
  if (Array.isArray(part))
    return `[${part.map(({ key, value }) => `${JSON.stringify(key)}: ${formatPart(value)}`).join(", ")}]`;
  if (typeof part !== "string") return String(part);
  const text = Buffer.from(part, "hex").toString("latin1");
  return /[^ -~]/.test(text) ? `0x${part.toLowerCase()}` : JSON.stringify(text);
}

function shorten(text: string): string {
  return text.length > SHOWN_LENGTH ? `${text.slice(0, SHOWN_LENGTH)}…` : text;
}
