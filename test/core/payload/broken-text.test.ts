import { createHash } from "node:crypto";
import { expect, test } from "vitest";
import { recordText } from "../../../src/cli/commands/payloads/record-text.ts";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { PayloadSchemas } from "../../../src/core/payload/index.ts";
import { traceRecords } from "../../../src/core/protocol/index.ts";
import { textFlawOf } from "../../../src/core/records/index.ts";
import { renderTree } from "../../../src/inspect/render/index.ts";
import { kwire } from "../../cli/run.ts";
import { batchOf, recordOf, withSchema1 } from "./helpers.ts";

const latin1 = (text: string): Uint8Array => new Uint8Array(Buffer.from(text, "latin1"));
const POISON = '{"id": 60, "customer": "M\xfcller';
const SHOWN = String.raw`{"id": 60, "customer": "M\xfcller`;
const FLAW = "not UTF-8 at byte 25; the JSON is truncated";

test.each([
  [POISON, FLAW],
  ['{"a": "\xfc"}', "not UTF-8 at byte 7"],
  ['[{"a": {"b": 1}', "the JSON is truncated"],
  ['{"a": "Z\xc3', "not UTF-8 at byte 8; the JSON is truncated"],
  ['{"a": "\x1b[0m"}', "a control character at byte 7"],
  ["M\xfcller", "not UTF-8 at byte 1"],
  ["<order><city>Z\xfcrich</city></order>", "not UTF-8 at byte 14"],
  ['{"a": "\\"}"}', undefined],
  ['{"a": "b"c"}', undefined],
  ["[INFO] a {", undefined],
  ["Z\xc3\xbcrich", undefined],
  ["\x08A-17\xfc\x01", undefined],
  ["ab\xfcc", undefined],
])("the flaw of %j is %s", (text, flaw) => {
  expect(textFlawOf(latin1(text))?.text).toBe(flaw);
});

test.each([4, 8, 16, 32])("at most 1 in 2,000 hashes of %i bytes is taken for broken text", (size) => {
  const hashes = Array.from({ length: 20_000 }, (_, i) => createHash("sha256").update(String(i)).digest());
  expect(hashes.filter((hash) => textFlawOf(hash.subarray(0, size))).length).toBeLessThanOrEqual(10);
});

test("a list of records shows broken keys, values and headers as text", () => {
  const bytes = latin1(POISON);
  const record = { key: bytes, value: bytes, headers: [{ key: "h", value: bytes }] };
  const text = recordText(record, new PayloadSchemas(), "");
  expect([text.split(SHOWN).length - 1, text.split(FLAW).length - 1]).toEqual([3, 3]);
});

test("broken JSON after a schema's ID is text too, with or without the schema", () => {
  for (const schemas of [new PayloadSchemas(), withSchema1({ format: "json", content: "{}" }).schemas]) {
    const text = recordText(recordOf(latin1(`\0\0\0\0\x01${POISON}`)), schemas, "");
    expect(text).toContain(SHOWN);
    expect(text).not.toContain("\\x00");
    expect(text).toContain("not UTF-8 at byte 30; the JSON is truncated");
  }
});

test.each([0, 1000])("a tree shows the byte that fails after %i more bytes, with or without schemas", (more) => {
  const batch = batchOf([recordOf(latin1(POISON.replace("60", "6".repeat(more + 2))))]);
  for (const payloads of [undefined, new PayloadSchemas()])
    expect(renderTree(traceRecords(defaultCatalog(), batch, { payloads }).root)).toMatch(
      /M\\xfcller".*not UTF-8 at byte \d+; the JSON is truncated/,
    );
});

test("kwire log adds the text after the record's JSON, which keeps its keys", async () => {
  const batch = batchOf([recordOf(latin1(POISON))]);
  const { stdout } = await kwire(["log", "-", "--records"], batch);
  expect(stdout).toContain(`"headers":[]}\n              value  ${SHOWN}\n                     (${FLAW})\n`);
  const [record] = JSON.parse((await kwire(["log", "-", "--records", "--ndjson"], batch)).stdout).records;
  expect(Object.keys(record)).toEqual(["offset", "timestamp", "sequence", "key", "value", "headers"]);
});
