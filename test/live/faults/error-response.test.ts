import { readFileSync } from "node:fs";
import { isDeepStrictEqual } from "node:util";
import { gunzipSync } from "node:zlib";
import { expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { fromHex, plainJson } from "../../../src/core/wire/index.ts";
import { errorResponse } from "../../../src/live/faults/error-response.ts";
import { frameCodecOf } from "../../../src/traffic/dissect/index.ts";

const recorded = gunzipSync(readFileSync(new URL("data/error-responses.txt.gz", import.meta.url)));
const cases = String(recorded)
  .trim()
  .split("\n")
  .map((line) => {
    const words = line.split(" ");
    const [key, version, code] = words.map(Number) as [number, number, number];
    const api = defaultCatalog().api(key);
    const request = frameCodecOf(key, "request", version).decode(fromHex(words[3]!) ?? new Uint8Array(0));
    const codec = frameCodecOf(key, "response", version);
    const ours = (level: "top" | "entry") =>
      comparable(
        plainJson(codec.decode(codec.encode((errorResponse(api, version, request, code, level) ?? {}) as never))),
      );
    return { api: api.name, version, ours, kafka: comparable(plainJson(codec.decode(fromHex(words[4]!)!))) };
  });

/** Leaves out error messages, and the order of entries, which Kafka takes from hash maps. */
function comparable(value: unknown): Record<string, unknown> {
  return JSON.parse(JSON.stringify(value), (key, one) => {
    if (/errorMessage$/i.test(key)) return undefined;
    return Array.isArray(one) ? one.sort((a, b) => JSON.stringify(a).localeCompare(JSON.stringify(b))) : one;
  });
}

test("the recording has every version of every API", () => {
  expect([new Set(cases.map(({ api }) => api)).size, cases.length]).toEqual([91, 309]);
});

test("error responses are Kafka's, except for placeholders next to a top-level error", () => {
  const differences = cases.flatMap(({ api, ours, kafka }) =>
    Object.entries(ours("top"))
      .filter(([key, value]) => !isDeepStrictEqual(value, kafka[key]))
      .map(([key]) => `${api}.${key}`),
  );
  // Kafka repeats the partitions in the first, and leaves out the user names in the second.
  expect([...new Set(differences)]).toEqual([
    "ListPartitionReassignments.topics",
    "DescribeUserScramCredentials.results",
  ]);
});

test("an error on entries has a place wherever Kafka's has one", () => {
  const without = cases.filter(({ ours }) => !/errorCode":7/i.test(JSON.stringify(ours("entry"))));
  expect(without.map(({ api, version }) => `${api} ${version}`)).toEqual(["DescribeLogDirs 1", "DescribeLogDirs 2"]);
});
