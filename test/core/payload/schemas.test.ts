import { beforeAll, describe, expect, test } from "vitest";
import { KwireError } from "../../../src/core/error/index.ts";
import {
  decodePayload,
  loadPayloadReaders,
  PayloadSchemas,
  type SchemaId,
  schemaIdOf,
} from "../../../src/core/payload/index.ts";
import { encodeUtf8 } from "../../../src/core/wire/index.ts";
import { decodeHex, hex, recordOf, withSchema1, withValueSchema } from "./helpers.ts";

beforeAll(loadPayloadReaders);

const GUID = "0cbe1b86-cdec-49e3-afb4-59d6936f61ba";
const guidHeader = (key: string) => ({ key, value: hex(`01${GUID.replaceAll("-", "")}`) });

describe("the ID of a schema", () => {
  test.each([
    ["00 000186a1 02", 100_001],
    ["00 00000001", 1],
    ["00 000001", undefined],
    ["00 00000000 01", undefined],
    ["00 7f000000 01", undefined],
    ["01 00000001 01", undefined],
  ])("in the prefix of %s is %s", (bytes, id) => {
    expect(schemaIdOf(recordOf(hex(bytes)), "value")).toBe(id);
  });

  test("in a header belongs to one side, and comes before a prefix", () => {
    const record = { key: hex("0000000001"), value: hex("0000000002"), headers: [guidHeader("__key_schema_id")] };
    expect([schemaIdOf(record, "key"), schemaIdOf(record, "value")]).toEqual([GUID, 2]);
  });

  test("in a header can be a number, and an invalid header is ignored", () => {
    const idWith = (value: Uint8Array | null) =>
      schemaIdOf({ ...recordOf("a"), headers: [{ key: "__value_schema_id", value }] }, "value");
    expect([hex("0000000009"), hex("01ab"), null].map(idWith)).toEqual([9, undefined, undefined]);
  });

  test("finds a file by its GUID in any case", () => {
    const schemas = new PayloadSchemas();
    schemas.addFile(`folder/${GUID.toUpperCase()}.avsc`, encodeUtf8('"int"'));
    const record = { key: hex("02"), value: null, headers: [guidHeader("__key_schema_id")] };
    expect(decodePayload(record, "key", schemas)).toMatchObject({ schemaId: GUID, json: "1" });
  });
});

describe("a schema that can't be used", () => {
  test("is looked up and reported once, and leaves bytes", () => {
    const asked: SchemaId[] = [];
    const problems: string[] = [];
    const schemas = new PayloadSchemas({
      find: ({ id }) => void asked.push(id),
      onProblem: (line) => problems.push(line),
    });
    for (let i = 0; i < 3; i++)
      expect(decodeHex("0000000002 02", schemas)).toMatchObject({ format: "bytes", schemaId: 2, error: undefined });
    expect(asked).toEqual([2]);
    expect(problems).toEqual(["schema 2 wasn't found, so its records are shown without it"]);
  });

  test("is reported with the place of its mistake", () => {
    const { schemas, problems } = withSchema1({ format: "avro", content: '{"type": "record", "name": "\\u001b"}' });
    expect(decodeHex("0000000001 02", schemas).format).toBe("bytes");
    expect(problems).toEqual(['schema 1, "\\u001b": expected a list of fields, got nothing']);
  });

  test("is reported with the error of its lookup", () => {
    const problems: string[] = [];
    const find = (): never => {
      throw new KwireError("the registry doesn't respond", { code: "file" });
    };
    decodeHex("0000000001 02", new PayloadSchemas({ find, onProblem: (line) => problems.push(line) }));
    expect(problems).toEqual(["schema 1: the registry doesn't respond"]);
  });

  test("isn't needed for JSON", () => {
    expect(decodeHex("0000000002 7b7d")).toMatchObject({ format: "json", schemaId: 2, json: "{}", isGuess: false });
  });

  test("is used once its file is added", () => {
    const schemas = new PayloadSchemas();
    expect(decodeHex("0000000001 02", schemas).json).toBeUndefined();
    schemas.addFile("1.avsc", encodeUtf8('"int"'));
    expect(decodeHex("0000000001 02", schemas).json).toBe("1");
  });

  test("makes eight bytes an int64, and only the first such value gets a line", () => {
    const { schemas, problems } = withSchema1({ format: "avro", content: '"string"' });
    const number = { format: "bytes", schemaId: undefined };
    expect(decodePayload({ key: hex("0000019b76daa800"), value: null, headers: [] }, "key", schemas)).toMatchObject(
      number,
    );
    expect(decodeHex("0000000001 046b30", schemas).json).toBe('"k0"');
    expect(problems).toEqual([]);
    for (const bytes of ["0000000007 046869", "0000019b76daa800"])
      expect(decodeHex(bytes, schemas)).toMatchObject(number);
    expect(problems).toEqual([expect.stringMatching(/^schema 7 wasn't found.* may be an int64 instead$/)]);
  });

  test("has a limit for lookups and for lines", () => {
    let lookups = 0;
    const problems: string[] = [];
    const schemas = new PayloadSchemas({ find: () => void lookups++, onProblem: (line) => problems.push(line) });
    for (let id = 1; id <= 11_000; id++) decodeHex(`00 ${id.toString(16).padStart(8, "0")} 02`, schemas);
    expect([lookups, problems.length, problems.at(-1)]).toEqual([
      10_000,
      21,
      "more schemas are missing or broken, and aren't listed",
    ]);
  });
});

describe("the schema for values without an ID", () => {
  test("isn't used for keys", () => {
    expect(
      decodePayload({ ...recordOf("b"), key: encodeUtf8("a") }, "key", withValueSchema("a.avsc", '"int"'))!.format,
    ).toBe("text");
  });

  test("reads a value that starts like a prefix by chance", () => {
    const schemas = withValueSchema("a.avsc", '{"type": "fixed", "name": "F", "size": 6}');
    expect(decodeHex("0000000001 02", schemas)).toMatchObject({
      json: '"AAAAAAEC"',
      schemaId: undefined,
      isGuess: false,
    });
  });

  test("is a guess for a value whose own schema is missing", () => {
    expect(decodeHex("0000000001 02", withValueSchema("a.avsc", '"int"'))).toMatchObject({
      json: "1",
      schemaId: 1,
      isGuess: true,
    });
  });

  test("needs a known extension", () => {
    expect(() => withValueSchema("a.txt", "")).toThrow(
      "a.txt: expected a schema file that ends in .avsc, .proto, .desc or .json",
    );
  });
});

test.each([
  ["avro", '{"type": "record", "name": "R", "fields": [{"name": "sku", "type": "string"}]}', "0000000001 312d7b"],
  ["protobuf", "message M { string sku = 1; }", "0000000001 00307b"],
] as const)("a key of eight bytes that doesn't fit its %s schema is a number", (format, content, key) => {
  const { schemas, problems } = withSchema1({ format, content });
  const payload = decodePayload({ key: hex(key), value: null, headers: [] }, "key", schemas);
  expect([payload, problems]).toMatchObject([{ format: "bytes", schemaId: undefined, error: undefined }, []]);
});

test("Confluent's serializers write a schema of only bytes without a length", () => {
  const { schemas } = withSchema1({ format: "avro", content: '"bytes"' });
  expect(decodeHex("00 00000001 04 41 42", schemas).json).toBe(`"${btoa("\x04AB")}"`);
});

test("two files that disagree about an Avro type aren't used", () => {
  const problems: string[] = [];
  const schemas = new PayloadSchemas({ onProblem: (line) => problems.push(line) });
  const money = (type: string) => JSON.stringify({ type: "record", name: "Money", fields: [{ name: "cents", type }] });
  schemas.addFile("v1/Money.avsc", encodeUtf8(money("int")));
  schemas.addFile("v2/Money.avsc", encodeUtf8(money("string")));
  schemas.addFile("1.avsc", encodeUtf8('["null", "Money"]'));
  expect(decodeHex("00 00000001 02 00", schemas).format).toBe("bytes");
  expect(problems).toEqual([expect.stringContaining("expected one definition of Money, got another in v2/Money.avsc")]);
});
