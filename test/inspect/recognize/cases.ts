import { existsSync, readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import type { JsonValue } from "../../../src/core/codec/index.ts";
import { parseJson } from "../../../src/core/codec/index.ts";
import type { Verdict } from "../../../src/inspect/recognize/index.ts";

/** Bytes, with what Kafka's own code found in them. */
export interface ByteCase {
  id: string;
  kind: "request" | "response" | "record-batch" | "message-set" | "data" | "sasl-raw";
  api?: string;
  apiKey?: number;
  version: number;
  dataClass?: string;
  hasVersionPrefix?: boolean;
  hex: string;
  /** How many they are. */
  bytes: number;
  /** As a log holds it. */
  fullHex?: string;
  hasSizePrefix: boolean;
  hasHeader: boolean;
  expect: {
    result: "decodes" | "error" | "not-a-kafka-message";
    body?: JsonValue;
    header?: JsonValue;
    leftoverBytes?: number;
    validBytes?: number;
    batches?: { crcValid?: boolean; magic?: number }[];
    javaError?: string;
    say?: string;
  };
}

/** Cases that we wrote, most of them after a public report. */
export function readOwnCases(): ByteCase[] {
  return parse(gunzipSync(readFileSync(new URL("data/written.jsonl.gz", import.meta.url))).toString());
}

/** Cases from the tests of other projects. They don't belong in this repository, so they may be missing. */
export function readOutsideCases(): ByteCase[] | undefined {
  const path = new URL("../../../../shared/cases/bytes.jsonl", import.meta.url);
  return existsSync(path) ? parse(readFileSync(path, "utf8")) : undefined;
}

function parse(text: string): ByteCase[] {
  return text
    .trim()
    .split("\n")
    .map((line) => parseJson(line) as unknown as ByteCase);
}

/** Whether a verdict is what the case says. Messages with the same layout can't be told apart. */
export function isMeant({ kind, names }: Verdict, item: ByteCase): boolean {
  if (item.kind === "record-batch" || item.kind === "message-set") return kind === "records";
  if (item.kind === "sasl-raw") return kind === "sasl";
  const isMessage = item.kind === "request" || item.kind === "response";
  return isMessage ? kind === item.kind && names!.includes(item.api!) : (names?.includes(item.dataClass!) ?? false);
}
