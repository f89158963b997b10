import { beforeAll, expect, test } from "vitest";
import { decodePayload, loadPayloadReaders } from "../../src/core/payload/index.ts";
import { decodeUtf8, encodeUtf8 } from "../../src/core/wire/index.ts";
import { recordOf, withValueSchema } from "../core/payload/helpers.ts";
import { sampleSize } from "../long.ts";
import { randomOf, SEED } from "../random.ts";
import { fuzzPayload, intactPayloads } from "./mutated-payloads.ts";

beforeAll(loadPayloadReaders);

test("the fuzzer starts from values that fit their schemas", () => {
  for (const { record, schemas } of intactPayloads())
    expect(decodePayload(record, "value", schemas)).toMatchObject({
      error: undefined,
      isGuess: false,
      json: expect.any(String),
    });
});

test("damaged values and schemas give valid JSON or an error, and trees that fill their bytes", () => {
  const faults = Array.from({ length: sampleSize({ slow: 2_000, long: 8_000 }) }, (_, i) => fuzzPayload(SEED + i));
  expect(faults.filter(Boolean).slice(0, 5)).toEqual([]);
});

test("JSON is accepted exactly if JSON.parse accepts it", () => {
  const schemas = withValueSchema("any.json", "{}");
  const random = randomOf(SEED);
  const characters = encodeUtf8('{}[]",:\\ \n0123.eE+-utn/');
  const canonical = (text: string | undefined): string | undefined => {
    try {
      return JSON.stringify(JSON.parse(text!));
    } catch {
      return undefined;
    }
  };
  for (let i = 0; i < 10_000; i++) {
    const bytes = encodeUtf8('{"a": [10.5e3, -0, true, null, {}], "\\u00fc\\n": [[], "b"]}');
    for (let left = 1 + (i % 2); left > 0; left--)
      bytes[Math.floor(random() * bytes.length)] = characters[Math.floor(random() * characters.length)]!;
    const { text } = decodeUtf8(bytes);
    const { json, error } = decodePayload(recordOf(bytes), "value", schemas)!;
    expect([canonical(json), error === undefined], text).toEqual([canonical(text), canonical(text) !== undefined]);
  }
});
