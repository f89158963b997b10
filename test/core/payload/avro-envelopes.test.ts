import { beforeAll, describe, expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { loadCodecs } from "../../../src/core/compression/index.ts";
import { decodePayload, PayloadSchemas } from "../../../src/core/payload/index.ts";
import { encodeUtf8, fromBase64 } from "../../../src/core/wire/index.ts";
import { explain } from "../../../src/troubleshoot/explain/index.ts";
import { tilingProblems } from "../../trace.ts";
import { decodeHex, hex, recordOf, treeOf, withValueSchema } from "./helpers.ts";

beforeAll(() => loadCodecs());

/** fastavro 1.14 wrote these. Each has two blocks. */
const CONTAINERS = {
  null: "T2JqAQQUYXZyby5jb2RlYwhudWxsFmF2cm8uc2NoZW1hmgF7InR5cGUiOiAicmVjb3JkIiwgIm5hbWUiOiAiSSIsICJmaWVsZHMiOiBbeyJuYW1lIjogImlkIiwgInR5cGUiOiAic3RyaW5nIn1dfQAwMTIzNDU2Nzg5YWJjZGVmBBAGQS0xBkEtMjAxMjM0NTY3ODlhYmNkZWYCBAJCMDEyMzQ1Njc4OWFiY2RlZg==",
  deflate:
    "T2JqAQQUYXZyby5jb2RlYw5kZWZsYXRlFmF2cm8uc2NoZW1hmgF7InR5cGUiOiAicmVjb3JkIiwgIm5hbWUiOiAiSSIsICJmaWVsZHMiOiBbeyJuYW1lIjogImlkIiwgInR5cGUiOiAic3RyaW5nIn1dfQAwMTIzNDU2Nzg5YWJjZGVmBBRjc9Q1ZHPUNQIAMDEyMzQ1Njc4OWFiY2RlZgIIY3ICADAxMjM0NTY3ODlhYmNkZWY=",
  snappy:
    "T2JqAQQUYXZyby5jb2RlYwxzbmFwcHkWYXZyby5zY2hlbWGaAXsidHlwZSI6ICJyZWNvcmQiLCAibmFtZSI6ICJJIiwgImZpZWxkcyI6IFt7Im5hbWUiOiAiaWQiLCAidHlwZSI6ICJzdHJpbmcifV19ADAxMjM0NTY3ODlhYmNkZWYEHAgcBkEtMQZBLTLajJy5MDEyMzQ1Njc4OWFiY2RlZgIQAgQCQus9UMEwMTIzNDU2Nzg5YWJjZGVm",
  zstandard:
    "T2JqAQQUYXZyby5jb2RlYxJ6c3RhbmRhcmQWYXZyby5zY2hlbWGaAXsidHlwZSI6ICJyZWNvcmQiLCAibmFtZSI6ICJJIiwgImZpZWxkcyI6IFt7Im5hbWUiOiAiaWQiLCAidHlwZSI6ICJzdHJpbmcifV19ADAxMjM0NTY3ODlhYmNkZWYEIii1L/0gCEEAAAZBLTEGQS0yMDEyMzQ1Njc4OWFiY2RlZgIWKLUv/SACEQAAAkIwMTIzNDU2Nzg5YWJjZGVm",
};
const BZIP2 =
  "T2JqAQQUYXZyby5jb2RlYwpiemlwMhZhdnJvLnNjaGVtYZoBeyJ0eXBlIjogInJlY29yZCIsICJuYW1lIjogIkkiLCAiZmllbGRzIjogW3sibmFtZSI6ICJpZCIsICJ0eXBlIjogInN0cmluZyJ9XX0AMDEyMzQ1Njc4OWFiY2RlZgRgQlpoOTFBWSZTWchrmp4AAABcAAEAAAIwACAAIAAwzQCSZqbIieLuSKcKEhkNc1PAMDEyMzQ1Njc4OWFiY2RlZgJOQlpoOTFBWSZTWWK+TpQAAABEABAAEAAgACEAgrF3JFOFCQYr5OlAMDEyMzQ1Njc4OWFiY2RlZg==";
/** A string of 500,000 letters. */
const BOMB =
  "T2JqAQQUYXZyby5jb2RlYxJ6c3RhbmRhcmQWYXZyby5zY2hlbWEQInN0cmluZyIAMDEyMzQ1Njc4OWFiY2RlZgJIKLUv/aAjoQcAZAAAIMCEPWEBAPn/OSACAgAQYQIAEGEbCQ1hMDEyMzQ1Njc4OWFiY2RlZg==";

const decode = (bytes: Uint8Array) => decodePayload(recordOf(bytes), "value")!;

describe.each(Object.entries(CONTAINERS))("a container with the codec %s", (_, base64) => {
  const bytes = fromBase64(base64)!;

  test("is an array of its records", () => {
    expect(decode(bytes)).toMatchObject({ envelope: "container", json: '[{"id":"A-1"},{"id":"A-2"},{"id":"B"}]' });
  });

  test("has a node for each byte, also if it's truncated or damaged", () => {
    for (let at = 0; at <= bytes.length; at++)
      for (const value of [bytes.subarray(0, at), bytes.map((byte, i) => (i === at ? byte ^ 2 : byte))])
        expect(tilingProblems(treeOf(recordOf(value), new PayloadSchemas()))).toEqual([]);
  });
});

test.each([
  ["another codec", fromBase64(BZIP2)!, /^byte 16: expected the codec null, deflate, snappy or zstandard, got "bzip2"/],
  ["too much content", fromBase64(BOMB)!, /^byte 66: the decompressed data exceeds the limit/],
  ["a wrong sync marker", fromBase64(CONTAINERS.null)!.with(-1, 0), /^byte 159: expected the sync marker/],
  ["a wrong length", fromBase64(CONTAINERS.null)!.with(157, 4), /^byte 158, \[2\].id: expected 2 bytes, got 1/],
  ["a wrong checksum", fromBase64(CONTAINERS.snappy)!.with(-17, 0), /snappy: wrong checksum/],
])("a container with %s has an error", (_, bytes, error) => {
  expect(decode(bytes).error).toMatch(error);
});

describe("a single object", () => {
  const order =
    '{"type":"record","name":"Order","fields":[{"name":"sku","type":"string"},{"name":"amount","type":"int"}]}';
  const value = "c301 07c66aa944782ef3 08412d3137 54";

  test("is read with the schema that has its fingerprint", () => {
    const folder = new PayloadSchemas();
    folder.addFile("other.avsc", encodeUtf8('"string"'));
    folder.addFile("order.avsc", encodeUtf8(order));
    for (const schemas of [folder, withValueSchema("a.avsc", order)]) {
      expect(decodeHex(value, schemas)).toMatchObject({ json: '{"sku":"A-17","amount":42}', isGuess: false });
      expect(tilingProblems(treeOf(recordOf(hex(value)), schemas))).toEqual([]);
    }
  });

  test("isn't read with another schema, although its bytes would fit", () => {
    const { error } = decodeHex(value, withValueSchema("a.avsc", order.replace("amount", "age")));
    expect(error).toMatch(/^byte 2: expected the fingerprint \w{16}, got 07c66aa944782ef3/);
  });

  test("can be a plain value that starts like one", () => {
    const schemas = withValueSchema("a.avsc", '{"type":"fixed","name":"F","size":10}');
    expect(decodeHex("c301 0000000000000000", schemas).json).toBe('"wwEAAAAAAAAAAA=="');
  });

  test("explain says where a value stops fitting the schema", () => {
    const { verdicts } = explain(defaultCatalog(), "08412d3137ff", { payloads: withValueSchema("a.avsc", order) });
    expect(verdicts).toMatchObject([{ certainty: "unknown", faults: [expect.stringContaining("byte 5, amount")] }]);
  });
});

test("explain names a container, also without schemas", () => {
  expect(explain(defaultCatalog(), CONTAINERS.null).verdicts[0]!.title).toBe("Avro container file");
});

test("explain gives a Schema Registry value its bits, with or without its schema", () => {
  const bitsWith = (payloads?: PayloadSchemas) =>
    explain(defaultCatalog(), "000000000404020008cd3f1a075ac3bc72696368", { payloads }).verdicts[0]!.bits;
  expect([typeof bitsWith(), bitsWith(new PayloadSchemas())]).toEqual(["number", bitsWith()]);
});
