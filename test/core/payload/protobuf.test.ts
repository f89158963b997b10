import { beforeAll, describe, expect, test } from "vitest";
import { loadPayloadReaders, PayloadSchemas, payloadLines } from "../../../src/core/payload/index.ts";
import { encodeUtf8 } from "../../../src/core/wire/index.ts";
import { decodeHex, hex, recordOf, resultOf, withSchema1, withValueSchema } from "./helpers.ts";

// The bytes are written by hand. test/e2e/clients/python/payloads compares with Google's protobuf.

beforeAll(loadPayloadReaders);

const proto3 = (text: string): string => `syntax = "proto3"; ${text}`;
const schemaOf = (fields: string) => withValueSchema("a.proto", proto3(`message M { ${fields} }`));

test.each([
  ["int64 a = 1;", "08 8180808080808010", '{"a":9007199254740993}'],
  ["int32 a = 1; string b = 2;", "", "{}"],
  ["int32 a = 1;", "0801 0802", '{"a":2}'],
  ["repeated int32 a = 1; bool b = 2;", "0801 1001 0a020203", '{"a":[1,2,3],"b":true}'],
  ["M a = 1; int32 b = 2; int32 c = 3;", "0a041001 1801 0a021002", '{"a":{"b":2,"c":1}}'],
  ["oneof o { M a = 1; int32 b = 2; }", "0a021001 1005 0a00", '{"a":{}}'],
  ["map<int32, string> a = 1;", "0a00 0a05 0801120161 0a05 0801120162", '{"a":{"0":"","1":"b"}}'],
  ["enum E { Z = 0; } E a = 1;", "0807", '{"a":7}'],
  ["int32 a = 1;", "1001 1002 1a0161 2501000000 2b 0801 2c", '{"2":[1,2],"3":"a","4":"0x00000001","5":{"1":1}}'],
  ["confluent.type.Decimal a = 1;", "0a09 0a03fe1dc0 1009 1802", '{"a":"-1234.56"}'],
  ["google.type.Date a = 1;", "0a07 08ea0f 1003 1801", '{"a":"2026-03-01"}'],
  ["google.type.Date a = 1;", "0a04 1003 1801", '{"a":{"month":3,"day":1}}'],
  ["google.type.DayOfWeek a = 1;", "0802", '{"a":"TUESDAY"}'],
  ["google.type.TimeOfDay a = 1;", "0a04 0817 1005", '{"a":"23:05:00"}'],
  ["google.protobuf.Timestamp a = 1;", "0a00", '{"a":"1970-01-01T00:00:00Z"}'],
  ["google.protobuf.Timestamp a = 1;", "0a06 108094ebdc03", '{"a":{"nanos":1000000000}}'],
  ["google.protobuf.Timestamp a = 1;", "0a02 1801", '{"a":{"3":1}}'],
])("%s reads %j as %s", (fields, bytes, json) => {
  expect(resultOf(decodeHex(bytes, schemaOf(fields)))).toBe(json);
});

test.each([
  ["0a00 0a02 1001", "byte 4, parts[1].city: expected wire type LEN for string, got VARINT"],
  ["0801", "byte 0, parts[0]: expected wire type LEN for M, got VARINT"],
  ["0a03 120561 6161616161", "byte 4, parts[0].city: expected 5 bytes, got 1"],
  ["1201ff", "byte 2, city: expected UTF-8, got the byte 0xff"],
  ["1a02 0180", "byte 3, steps[1]: expected a varint, got the end of the data"],
  ["00", "byte 0: expected a field number from 1 to 536870911, got 0"],
  ["0e", "byte 0: expected a wire type from 0 to 5, got 6"],
  ["0b 14", "byte 1, parts[0]: expected a field, got the end of group 2"],
  ["0b", "byte 1, parts[0]: expected the end of group 1, got the end of the data"],
])("the error of %s has its byte and field", (bytes, error) => {
  expect(decodeHex(bytes, schemaOf("repeated M parts = 1; string city = 2; repeated int32 steps = 3;")).error).toBe(
    error,
  );
});

test("the line of a repeated field reaches from its first occurrence to its last", () => {
  const { lines } = payloadLines(
    recordOf(hex("0801 1001 0802")),
    "value",
    schemaOf("repeated int32 a = 1; bool b = 2;"),
  )!;
  expect(lines.slice(1, 4).map(({ text, start, end }) => `${text} ${start}-${end}`)).toEqual([
    '"a": [ 0-6',
    "1, 0-2",
    "2 4-6",
  ]);
});

describe("message indexes", () => {
  const content = proto3(`
    message A { int32 a = 1; }
    message B { map<int32, int32> m = 1; message C { int32 c = 1; } message D { string d = 1; } }`);
  const decode = (bytes: string) =>
    decodeHex(`0000000001 ${bytes}`, withSchema1({ format: "protobuf", content }).schemas);

  test.each([
    ["00 0801", '{"a":1}'],
    ["0200 0801", '{"a":1}'],
    ["040200 0801", '{"c":1}'],
    ["0204 0801", "byte 5: expected the indexes of a message of schema 1, got [2]"],
    ["01", "byte 5: expected the indexes of a message of schema 1, got other bytes"],
  ])("%s gives %s", (bytes, result) => {
    expect(resultOf(decode(bytes))).toBe(result);
  });

  test("may or may not count the entries of maps, and a choice between two messages is a guess", () => {
    expect(decode("040204 0a0161")).toMatchObject({ json: '{"d":"a"}', isGuess: false });
    expect(decode("040202 0a0161")).toMatchObject({ json: '{"d":"a"}', isGuess: true });
    expect(decode("040202 0801")).toMatchObject({ json: '{"c":1}', isGuess: true });
  });
});

describe("a schema", () => {
  test.each(["export", "local"])("can have a field whose type is in the package %s", (name) => {
    const text = `package ${name}.v1; message Job { ${name}.v1.Part part = 1; } message Part { string name = 1; }`;
    expect(resultOf(decodeHex("0a04 0a026869", withValueSchema("a.proto", proto3(text))))).toBe(
      '{"part":{"name":"hi"}}',
    );
  });

  const main = proto3(
    'import "confluent/meta.proto"; import "lib/b.proto"; message A { lib.B b = 1 [(confluent.field_meta) = { doc: "x" }]; }',
  );

  test.each(["lib/b.proto", "protos\\lib\\b.proto", "b.proto"])("imports lib/b.proto from the file %s", (name) => {
    const schemas = new PayloadSchemas();
    schemas.addFile(name, encodeUtf8(proto3("package lib; message B { int32 x = 1; }")));
    schemas.setValueSchema("a.proto", encodeUtf8(main));
    expect(decodeHex("0a020801", schemas).json).toBe('{"b":{"x":1}}');
  });

  test("names a missing import, and shows only the field of an unknown type by its numbers", () => {
    const content = proto3('import "b.proto"; message A { B b = 1; repeated E e = 2; string city = 3; }');
    const { schemas, problems } = withSchema1({ format: "protobuf", content });
    expect(decodeHex("0000000001 00 0a020801 1002 1a0161", schemas).json).toBe('{"b":{"1":1},"e":[2],"city":"a"}');
    expect(problems).toEqual([
      'schema 1, A.b: unknown type "B", so this field is shown by its numbers. Add the missing import: b.proto',
    ]);
  });

  test.each([
    ['option a="\\"\\"', "line 1: invalid .proto: expected the closing quote of a string"],
    ["\n/* open", 'line 2: invalid .proto: expected "*/" after a comment'],
    ["option a = 1\nmessage A {}", 'line 2: invalid .proto: expected ";", got "{"'],
    ["message A { reserved 1\nbool a = 2; }", 'line 2: invalid .proto: expected ";", got "="'],
    ["message A { bool a = 1; bool b = 1; }", 'expected one field "1" in message A, got two'],
    ["message A { bool a = 0; }", 'expected a field number from 1 to 536870911, got "0"'],
    ["message A {} enum A { Z = 0; }", 'expected one type "A", got two'],
    ["message A { bool a = 1;", 'expected "}", got the end of the file'],
  ])("with %j is rejected", (text, error) => {
    expect(() => withValueSchema("a.proto", text)).toThrow(error);
  });

  test("may have options, services, groups, extensions, and numbers in any base", () => {
    const text = `edition = "2024"; option (a).b = { c: "}" d { e: [1, -2.5e+3] } }; // a "comment
      service S { rpc R(A) returns (stream A) { option x = 'y'; } };
      export message A {
        reserved 2, 9 to max, "old"; extensions 5 to 6 [verification = UNVERIFIED];
        repeated .p. /* between */ E e = 0x1 [packed = true, (o) = { a: "]" }];
        optional group Leg = 010 { optional int32 option = 1; }
      }
      enum E { option allow_alias = true; MINUS = -1; reserved -5 to -3; }
      extend A { optional bool more = 5; }
      package p;`;
    expect(decodeHex("08ffffffff0f 43 0801 44 2801", withValueSchema("a.proto", text)).json).toBe(
      '{"e":["MINUS"],"leg":{"option":1},"[p.more]":true}',
    );
  });

  test("with a syntax error is rejected with its line", () => {
    expect(() => withValueSchema("a.proto", proto3("\nmessage A {\n int32 a 1; }"))).toThrow(
      /^a\.proto, line 3: invalid \.proto/,
    );
  });

  test("has messages that you choose by name", () => {
    const text = proto3("package p; message A { message B { int32 b = 1; } }");
    for (const name of ["p.A.B", ".p.A.B", "A.B", "B"])
      expect(decodeHex("0801", withValueSchema("a.proto", text, name)).json).toBe('{"b":1}');
    expect(() => withValueSchema("a.proto", text, "C")).toThrow(
      'a.proto: expected one of the messages p.A, p.A.B, got "C"',
    );
  });

  test("can be a binary descriptor set, whose last file counts", () => {
    const imported = "0a13 0a0162 220e 0a0142 1209 0a0178 1801 2001 2805";
    const own = "0a1a 0a0161 1a0162 2212 0a0141 120d 0a0162 1801 2001 280b 32022e42";
    const schemas = new PayloadSchemas();
    schemas.setValueSchema("all.desc", hex(imported + own));
    expect(decodeHex("0a020801", schemas).json).toBe('{"b":{"x":1}}');
    schemas.setValueSchema("all.desc", hex(imported + own), "B");
    expect(decodeHex("0801", schemas).json).toBe('{"x":1}');
  });
});
