import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { beforeAll, expect, onTestFinished, test } from "vitest";
import { decodePayload, loadPayloadReaders, PayloadSchemas } from "../../../src/core/payload/index.ts";
import { kwire } from "../../cli/run.ts";
import { decodeHex, hex, recordOf, withValueSchema } from "./helpers.ts";

beforeAll(loadPayloadReaders);

const json = JSON.stringify;
const AVRO = json({ type: "record", name: "Order", doc: "see http://a/*b", fields: [{ name: "sku", type: "string" }] });
const PROTO = 'syntax = "proto3";\nmessage Order { string sku = 1; }';
const [IN_AVRO, IN_PROTO] = ["0000000003 08412d3137", "0000000003 00 0a04412d3137"];
const ORDER = '{"sku":"A-17"}';

function folderOf(files: Record<string, string | Uint8Array>): { schemas: PayloadSchemas; problems: string[] } {
  const problems: string[] = [];
  const schemas = new PayloadSchemas({ onProblem: (line) => problems.push(line) });
  for (const [name, content] of Object.entries(files)) schemas.addFile(name, Buffer.from(content));
  return { schemas, problems };
}

test.each([
  ["comments", "3.avsc", `/* Orders */\n// of "the shop\n${AVRO} // end`, IN_AVRO],
  ["a byte order mark", "3.json", `\ufeff${json({ schema: AVRO })}`, IN_AVRO],
  ["UTF-16", "3.proto", Buffer.from(`\ufeff${PROTO}`, "utf16le"), IN_PROTO],
  ["big-endian UTF-16", "3.avsc", Buffer.from(`\ufeff${AVRO}`, "utf16le").swap16(), IN_AVRO],
  ["a JSON string", "3.avsc", json(AVRO), IN_AVRO],
  ["a JSON string", "3.proto", json(PROTO), IN_PROTO],
  ["a response for an ID", "3.avsc", json({ schema: AVRO }), IN_AVRO],
  ["a response for an ID", "3.json", json({ schemaType: "PROTOBUF", schema: PROTO }), IN_PROTO],
  ["a response with its headers", "3.json", `HTTP/1.1 200 OK\r\nA: b\r\n\r\n${json({ schema: AVRO })}`, IN_AVRO],
  ["a response for a version", "1.json", json({ subject: "a", version: 1, id: 3, schema: AVRO }), IN_AVRO],
  [
    "a list of responses",
    "all.json",
    json([
      { id: 2, schema: '"int"' },
      { id: 3, schema: AVRO },
    ]),
    IN_AVRO,
  ],
  ["the wrong extension", "3.json", `// Orders\n${PROTO}`, IN_PROTO],
  ["a union", "3.json", `["null", ${AVRO}]`, "0000000003 02 08412d3137"],
])("a schema with %s is read from %s", (_, name, content, value) => {
  const { schemas, problems } = folderOf({ [name]: content });
  expect([decodeHex(value, schemas).json, problems]).toEqual([ORDER, []]);
});

test.each([
  ['["null","string"]', "avro"],
  ['"string"', "avro"],
  ['{"type":"long"}', "avro"],
  ['{"type":"array","items":"string"}', "avro"],
  ['{"type":"array","items":{"type":"object"}}', "json"],
  ['{"type":"object","properties":{"schema":{"type":"string"}}}', "json"],
  ['{"type":["null","string"]}', "json"],
])("%s in a .json file is %s", (text, format) => {
  expect(decodeHex("00", withValueSchema("a.json", text)).format).toBe(format);
});

test("an Avro name may begin with a dot", () => {
  const fields = [
    { name: "a", type: { type: "fixed", name: ".F", size: 1 } },
    { name: "b", type: ".F" },
  ];
  const schemas = withValueSchema("a.avsc", json({ type: "record", name: "p.R", fields }));
  expect(decodeHex("0001", schemas).json).toBe('{"a":"AA==","b":"AQ=="}');
});

test("a saved error of the registry isn't taken for a schema", () => {
  const { schemas, problems } = folderOf({ "3.json": '{"error_code":40403,"message":"Schema not found"}' });
  expect(decodeHex(IN_AVRO, schemas).format).toBe("bytes");
  expect(problems).toEqual(["schema 3: 3.json: expected a schema, got the registry's error 40403"]);
});

test("saved responses refer to each other by subject and version, or by the name of an Avro type", () => {
  const main = json({ schema: '"Order"', references: [{ name: "Order", subject: "order", version: 2 }] });
  const older = json({ subject: "order", version: 1, id: 1, schema: AVRO.replace("sku", "old") });
  const newer = json({ subject: "order", version: 2, id: 2, schema: AVRO });
  expect(decodeHex(IN_AVRO, folderOf({ "3.json": main, "b.json": newer, "a.json": older }).schemas).json).toBe(ORDER);
  expect(decodeHex(IN_AVRO, folderOf({ "3.json": main, "2.json": json({ schema: AVRO }) }).schemas).json).toBe(ORDER);
});

test("the topic chooses between saved schemas with the same ID", () => {
  const list = [
    { subject: ":.prod:orders-value", id: 3, schema: AVRO },
    { subject: "users-value", id: 3, schema: '"string"' },
  ];
  const { schemas } = folderOf({ "all.json": json(list) });
  const decode = (topic?: string) => decodePayload({ ...recordOf(hex(IN_AVRO)), topic }, "value", schemas)!.json;
  expect(["orders", "users", undefined].map(decode)).toEqual([ORDER, '"A-17"', '"A-17"']);
});

test("--value-schema finds imports from a root in the folders around it", async () => {
  const root = mkdtempSync(join(tmpdir(), "kwire-protos-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const folder = join(root, "shop", "v1");
  mkdirSync(folder, { recursive: true });
  const order = '\ufeffimport\n  "shop/v1/address.proto"; message Order { shop.Address to = 2; }';
  writeFileSync(join(folder, "order.proto"), Buffer.from(order, "utf16le"));
  writeFileSync(join(folder, "address.proto"), "package shop; message Address { string city = 1; }");
  const { stdout, stderr } = await kwire([
    "explain",
    "12060a044265726e",
    "--value-schema",
    join(folder, "order.proto"),
  ]);
  expect([stdout, stderr]).toEqual([expect.stringContaining('{"to":{"city":"Bern"}}'), ""]);
});
