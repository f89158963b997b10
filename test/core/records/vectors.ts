import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { parseJson } from "../../../src/core/codec/index.ts";
import type { RecordsJson } from "../../../src/core/records/index.ts";

/** Record batches as Kafka's own code writes and reads them; oracle/README.md says how they are made. */
export interface RecordsVector {
  id: string;
  hex: string;
  /** What Kafka's code found, but for `id` and `hex`; of an error its text. */
  expected: { [key: string]: RecordsJson } & { error?: string };
}

/** Reads the vectors of record batches. */
export function readRecordsVectors(): RecordsVector[] {
  const text = gunzipSync(readFileSync(new URL("data/records.jsonl.gz", import.meta.url))).toString("utf8");
  return text
    .trim()
    .split("\n")
    .map((line) => {
      const { id, hex, ...expected } = parseJson(line) as unknown as RecordsVector & RecordsVector["expected"];
      return { id, hex, expected: expected as unknown as RecordsVector["expected"] };
    });
}
