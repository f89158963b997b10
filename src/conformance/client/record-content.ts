import type { NewRecord } from "../../core/records/index.ts";
import { toHex } from "../../core/wire/index.ts";
import type { AdapterRecord } from "./contract.ts";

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

/** Names the first difference: `the key null instead of ""`. */
export function findDifference(expected: AdapterRecord, actual: AdapterRecord): string | undefined {
  for (const part of ["timestamp", "key", "value", "headers"] as const) {
    const [wanted, got] = [formatPart(expected[part]), formatPart(actual[part])];
    if (wanted !== got) return `the ${part} ${shorten(got)} instead of ${shorten(wanted)}`;
  }
  return undefined;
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
