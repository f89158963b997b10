import { expect, test } from "vitest";
import { PayloadSchemas } from "../../../src/core/payload/index.ts";
import { encodeUtf8 } from "../../../src/core/wire/index.ts";
import { decodeHex, resultOf, withSchema1, withValueSchema } from "./helpers.ts";

// The bytes are written by hand. test/e2e/clients/python/payloads compares with fastavro.

const read = (schema: unknown, bytes: string) =>
  resultOf(decodeHex(bytes, withValueSchema("a.avsc", JSON.stringify(schema))));
const record = (name: string, fields: Record<string, unknown>) => ({
  type: "record",
  name,
  fields: Object.entries(fields).map(([name, type]) => ({ name, type })),
});
const longs = { type: "array", items: "long" };
const fixed = (size: number, logicalType: string) => ({ type: "fixed", name: "F", size, logicalType });

test.each<[unknown, string, string]>([
  ["long", "ffffffffffffffffff01", "-9223372036854775808"],
  ["float", "cdcccc3d", "0.1"],
  ["float", "0000c07f", '"NaN"'],
  ["double", "0000000000000080", "-0.0"],
  ["double", "000000000000b043", "1.152921504606847e+18"],
  [longs, "03 04 0204 02 06 00", "[1,2,3]"],
  [{ type: "map", values: ["null", longs] }, "01 08 0261 02 00 00", '{"a":[]}'],
  [{ type: "long", logicalType: "timestamp-nanos" }, "01", '"1969-12-31T23:59:59.999999999Z"'],
  [{ type: "long", logicalType: "local-timestamp-nanos" }, "02", '"1970-01-01T00:00:00.000000001"'],
  [{ type: "long", logicalType: "timestamp-millis" }, "feffffffffffffffff01", "9223372036854775807"],
  [{ type: "int", logicalType: "time-millis" }, "01", "-1"],
  [{ type: "int", logicalType: "timestamp-millis" }, "02", "1"],
  [record("R", { a: { type: "fixed", name: "F", size: 0 }, b: "long" }), "02", '{"a":"","b":1}'],
  [{ type: "array", items: { type: "fixed", name: "F", size: 0 } }, "06 00", '["","",""]'],
  [fixed(12, "duration"), "01000000 02000000 bc0b0000", '"P1M2DT3.004S"'],
  [fixed(16, "uuid"), "00112233445566778899aabbccddeeff", '"00112233-4455-6677-8899-aabbccddeeff"'],
  [{ type: "bytes", logicalType: "big-decimal" }, "06 02fb 06", '"-0.005"'],
  [{ type: "bytes", logicalType: "big-decimal" }, "06 0205 03", '"500"'],
  [{ type: "bytes", logicalType: "decimal", precision: 2, scale: 3 }, "02 05", '"BQ=="'],
])("%j reads %s as %s", (schema, bytes, json) => {
  expect(read(schema, bytes)).toBe(json);
});

test.each<[unknown, string, string]>([
  ["boolean", "07", "byte 1, order.x: expected 0 or 1 for a boolean, got 7"],
  ["int", "8080808010", "byte 1, order.x: expected an int of 32 bits, got 2147483648"],
  ["long", "80", "byte 1, order.x: expected a varint, got the end of the data"],
  ["long", "8080808080808080808000", "byte 1, order.x: expected a varint of at most 10 bytes, got a longer one"],
  ["string", "01", "byte 1, order.x: expected a length of 0 or more, got -1"],
  ["string", "08 6162", "byte 2, order.x: expected 4 bytes, got 2"],
  ["string", "04 61ff", "byte 3, order.x: expected UTF-8, got the byte 0xff"],
  [["null", "int"], "04", "byte 1, order.x: expected a union index from 0 to 1, got 2"],
  [{ type: "enum", name: "E", symbols: ["A"] }, "01", "byte 1, order.x: expected an enum index from 0 to 0, got -1"],
  [longs, "04 02", "byte 3, order.x[1]: expected a varint, got the end of the data"],
  [longs, "01 06 02 00", "byte 2, order.x: expected a block size of 1, got 3"],
  ["null", "00", "byte 1: expected the end of the value, got 1 more byte"],
])("%j says where %s doesn't fit", (type, bytes, error) => {
  expect(read(record("R", { first: "int", order: record("Order", { x: type }) }), `02 ${bytes}`)).toBe(error);
});

test.each<[unknown, string]>([
  [record("a.R", { x: "Missing" }), 'a.avsc, a.R.x: unknown type "Missing". Add the schema that defines it'],
  [record("R", { x: { type: "array" } }), 'a.avsc, R.x: expected "items" in the array, got nothing'],
  [record("R", { x: 1 }), "a.avsc, R.x: expected a type, got 1"],
  [record("R", { x: [["int"]] }), "a.avsc, R.x: expected other types in a union, got a union"],
  [{ type: "record", name: "R" }, "a.avsc, R: expected a list of fields, got nothing"],
  [{ type: "fixed", name: "F", size: -1 }, "a.avsc, F: expected a size of 0 or more, got -1"],
  [{ type: "enum", symbols: [] }, "a.avsc: expected a name for each enum"],
])("the schema %j is rejected with its place", (schema, message) => {
  expect(() => read(schema, "")).toThrow(message);
});

test("invalid JSON is rejected with its line", () => {
  expect(() => withValueSchema("a.avsc", '{\n"type": "int",\n}')).toThrow(
    'a.avsc, line 3: expected a name in double quotes, got "}"',
  );
});

test("a named type can come from a reference", () => {
  const references = [{ name: "a.Inner", content: JSON.stringify(record("a.Inner", { y: "int" })) }];
  const { schemas } = withSchema1({
    format: "avro",
    content: JSON.stringify(record("a.R", { x: "Inner" })),
    references,
  });
  expect(decodeHex("0000000001 02", schemas).json).toBe('{"x":{"y":1}}');
});

test("a named type can come from another file, and broken files next to it don't matter", () => {
  const schemas = new PayloadSchemas();
  schemas.addFile("1.avsc", encodeUtf8('["null", "a.Inner"]'));
  schemas.addFile("broken.avsc", encodeUtf8('{"name": "Inner"'));
  schemas.addFile("types/inner.avsc", encodeUtf8(JSON.stringify(record("a.Inner", { y: "int" }))));
  expect(decodeHex("0000000001 02 02", schemas).json).toBe('{"y":1}');
});

test("an Avro schema can be in a .json file", () => {
  expect(decodeHex("02", withValueSchema("a.json", JSON.stringify(record("R", { x: "int" })))).json).toBe('{"x":1}');
});
