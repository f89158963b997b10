import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import type { JsonValue } from "../../../src/core/codec/index.ts";
import { startEncoder } from "./client.ts";

interface Frame {
  schema: string;
  version: number;
  /** 2 by default. */
  headerVersion?: number;
  header: JsonValue;
  json: JsonValue;
  frame: string;
}

test("Kafka writes the frames that the examples have", async () => {
  const lines = readFileSync(new URL("../package/data/kafka-frames.jsonl", import.meta.url), "utf8")
    .trim()
    .split("\n");
  const oracle = startEncoder();
  try {
    for (const { schema, version, headerVersion = 2, header, json, frame } of lines.map(
      (line) => JSON.parse(line) as Frame,
    )) {
      const parts = [
        await oracle.ask({
          schema: schema.endsWith("Request") ? "RequestHeader" : "ResponseHeader",
          version: headerVersion,
          json: header,
        }),
        await oracle.ask({ schema, version, json }),
      ];
      const hex = parts.map((part) => part.hex).join("");
      expect((hex.length / 2).toString(16).padStart(8, "0") + hex, schema).toBe(frame);
    }
  } finally {
    oracle.close();
  }
});
