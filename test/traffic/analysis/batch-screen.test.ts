import { expect, test } from "vitest";
import type { PayloadSchemas } from "../../../src/core/payload/index.ts";
import { encodeBatch, iterateRecords } from "../../../src/core/records/index.ts";
import { createBatchScreen, recordMatcher } from "../../../src/traffic/analysis/index.ts";
import { randomOf, SEED } from "../../random.ts";

const PIECES = ["a", "b", "ab", "aab", "é", '{"a":"\\u00e9"}', '{"a":1}', "\0\0\0\0\x01\x06abb"];

test.each(["a", "ba", "abaab", "é", '"a": 1', "zzz"])(
  "the screen for %j passes each record that matches or has a schema",
  (text) => {
    const random = randomOf(SEED);
    const makeText = () =>
      Array.from({ length: random() * 3 }, () => PIECES[Math.floor(random() * PIECES.length)]).join("");
    const search = { contains: ["other", text] };
    let needed = 0;
    for (let i = 0; i < 600; i++) {
      const header = { key: ["__key_schema_id", "__value_schema_id"][i % 5] ?? makeText(), value: makeText() };
      const batch = encodeBatch({
        records: [{ key: makeText(), value: makeText(), headers: [header] }, { value: null }],
      });
      let hasSchema = false;
      const matches = recordMatcher(search, undefined, () => {
        hasSchema = true;
      })!;
      if (!matches([...iterateRecords(batch)][0]!) && !hasSchema) continue;
      expect(createBatchScreen(search)(batch)).toBe(true);
      needed++;
    }
    expect(needed).toBeGreaterThan(50);
  },
);

test("it rules out a batch without the text, unless a schema could decode it", () => {
  const screen = (value: string | null, payloads?: object, text = "needle") =>
    createBatchScreen(
      { contains: [text] },
      payloads as PayloadSchemas,
    )(encodeBatch({ records: [{ key: "", value, headers: [{ key: "trace", value: "needl" }] }] }));
  expect([screen("eedle\\"), screen(null, {}), screen("{}", {})]).toEqual([false, false, false]);
  expect([
    screen("\x08\x01", {}),
    screen("", {}),
    screen("a", undefined, "\ufffd"),
    screen("a", undefined, ""),
  ]).toEqual([true, true, true, true]);
});

test("it rules out another key, unless a header could name its schema", () => {
  const screen = (headers: { key: string; value: null }[]) =>
    createBatchScreen({ key: ["a"] })(encodeBatch({ records: [{ key: "\x02b", value: "c", headers }] }));
  expect([screen([]), screen([{ key: "__key_schema_id", value: null }])]).toEqual([false, true]);
});

test("it rules out a record that is shorter than the text", () => {
  expect(createBatchScreen({ contains: ["a".repeat(99)] })(encodeBatch({ records: [{ value: "" }] }))).toBe(false);
});
