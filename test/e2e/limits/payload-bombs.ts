// `node test/e2e/limits/payload-bombs.ts NAME` decodes one hostile value or schema in every way. It prints the outcome and the
// peak of memory as JSON.
import { decodePayload, loadPayloadReaders, PayloadSchemas, payloadLines } from "../../../src/core/payload/index.ts";
import { readBatches } from "../../../src/core/records/index.ts";
import { encodeUtf8, joinBytes, Writer } from "../../../src/core/wire/index.ts";
import { treeTextLines } from "../../../src/inspect/render/index.ts";
import { batchOf, hex, recordOf } from "../../core/payload/helpers.ts";

/** A value that is repeated in a batch, and the files of its schemas. `outcome` is the error, problem or format to expect. */
interface Bomb {
  files?: () => Record<string, string>;
  value: () => Uint8Array;
  copies?: number;
  outcome: RegExp;
}

const MIB = 1 << 20;
const times = <T>(count: number, make: (i: number) => T): T[] => Array.from({ length: count }, (_, i) => make(i));
const repeated = (bytes: string, count: number): Uint8Array => Buffer.alloc(hex(bytes).length * count, hex(bytes));
const prefixed = (...parts: Uint8Array[]): Uint8Array => joinBytes([hex("0000000001"), ...parts]);
const avro = (schema: unknown) => () => ({ "1.avsc": JSON.stringify(schema) });
const proto = (text: () => string) => () => ({ "1.proto": `syntax = "proto3"; ${text()}` });
const json = () => ({ "1.json": "{}" });
const record = (name: string, types: unknown[]) => ({
  type: "record",
  name,
  fields: types.map((type, i) => ({ name: `f${i}`, type })),
});
const arrayOf = (items: unknown) => ({ type: "array", items });
const decimal = (scale: number) => ({ type: "bytes", logicalType: "decimal", precision: 2 ** 31, scale });

function varint(value: number): Uint8Array {
  const writer = new Writer(8);
  writer.unsignedVarint(value);
  return writer.finish();
}

function nested(depth: number): Uint8Array {
  return times(depth, () => 0).reduce<Uint8Array>(
    (inner) => joinBytes([hex("0a"), varint(inner.length), inner]),
    hex("0801 1002 1803"),
  );
}

/** The hostile inputs by name. */
export const BOMBS: Readonly<Record<string, Bomb>> = {
  "2^62 Avro nulls": {
    files: avro(arrayOf("null")),
    value: () => prefixed(hex("80808080808080808001")),
    outcome: /at most 1,240 values in 15 bytes/,
  },
  "a record that contains itself": { files: avro(record("R", ["R"])), value: prefixed, outcome: /at most 100 levels/ },
  "2^60 empty records": {
    files: avro(
      times(60, (i) => i).reduce<unknown>((inner, i) => record(`R${i + 1}`, [inner, `R${i}`]), record("R0", [])),
    ),
    value: prefixed,
    outcome: /at most 1,080 values/,
  },
  "long names for nulls": {
    files: avro(arrayOf({ type: "record", name: "R", fields: [{ name: "n".repeat(1_000), type: "null" }] })),
    value: () => prefixed(varint(400_000), repeated("00", MIB)),
    outcome: /characters of names and values/,
  },
  "a decimal of 4 MiB": {
    files: avro(decimal(0)),
    value: () => prefixed(varint(8 * MIB), repeated("7f", 4 * MIB)),
    outcome: /at most 1,000 digits/,
  },
  "a scale of a billion": {
    files: avro(decimal(1e9)),
    value: () => prefixed(hex("0201")),
    outcome: /at most 1,000 digits/,
  },
  "many long decimals": {
    files: avro(arrayOf(decimal(1_000))),
    value: () => prefixed(varint(40_000), repeated("00", 20_001)),
    copies: 50,
    outcome: /^avro/,
  },
  "a string of 30 MiB": {
    files: avro("string"),
    value: () => prefixed(varint(60 * MIB), repeated("01", 30 * MIB)),
    outcome: /at most 8,388,608 bytes in a field/,
  },
  "8 MiB of control characters": {
    files: avro("string"),
    value: () => prefixed(varint(16 * MIB), repeated("7f", 8 * MIB)),
    outcome: /characters of names and values/,
  },
  "a deep Avro schema": {
    files: () => ({ "1.avsc": `${'{"type":'.repeat(100_000)}"int"${"}".repeat(100_000)}` }),
    value: prefixed,
    outcome: /at most 100 levels/,
  },
  "a chain of 20,000 Avro names": {
    files: avro(times(20_000, (i) => record(`R${i}`, [`R${(i + 1) % 20_000}`]))),
    value: () => prefixed(hex("00")),
    outcome: /byte 6, f0.*at most 100 levels/,
  },
  "a schema of 3 MiB": {
    files: avro({ type: "int", doc: "x".repeat(3 * MIB) }),
    value: prefixed,
    outcome: /at most 2,097,152 bytes for a schema/,
  },
  "deep JSON": { files: json, value: () => prefixed(repeated("5b", 4 * MIB)), outcome: /at most 100 levels/ },
  "wide JSON": {
    files: json,
    value: () => prefixed(hex("5b"), repeated("302c", 4 * MIB)),
    outcome: /at most 500,000 values/,
  },
  "the widest JSON that fits": { value: () => encodeUtf8(`[${"{},".repeat(166_000)}0]`), outcome: /^json/ },
  "a batch full of JSON": {
    value: () => encodeUtf8(`[${"0,".repeat(500)}0]`),
    copies: 8_000,
    outcome: /^json.*at most 250,000 values/,
  },
  "8 million lines": { value: () => repeated("0a", 8 * MIB), outcome: /^text/ },
  "32 MiB of bytes": { value: () => repeated("ff", 32 * MIB), outcome: /^bytes/ },
  "deep Protobuf": {
    files: proto(() => "message M { M m = 1; }"),
    value: () => prefixed(hex("00"), nested(5_000)),
    outcome: /at most 100 levels/,
  },
  "deep groups": {
    files: proto(() => "message M {}"),
    value: () => prefixed(hex("00"), repeated("0b", MIB)),
    outcome: /at most 100 levels/,
  },
  "wide Protobuf without a schema": { value: () => repeated("0801", 4 * MIB), outcome: /^bytes/ },
  "a huge map": {
    files: proto(() => "message M { map<int32, M> m = 1; }"),
    value: () => prefixed(hex("00"), repeated("0a00", MIB)),
    outcome: /at most 500,000 values/,
  },
  "a deep .proto": {
    files: proto(() => "message M {".repeat(100_000)),
    value: prefixed,
    outcome: /at most 100 levels/,
  },
  "a .proto with 40,000 messages": {
    files: proto(() => times(40_000, (i) => `message M${i}{M${(i + 1) % 40_000} m=1;}`).join("")),
    value: () => prefixed(hex("00")),
    outcome: /^protobuf/,
  },
  "a .proto with 90,000 fields": {
    files: proto(() => `message M {${times(90_000, (i) => `bool f${i}=${i + 20_000};`).join("")}}`),
    value: () => prefixed(hex("00")),
    outcome: /^protobuf/,
  },
  "a .proto with 20,000 extensions": {
    files: proto(() => times(20_000, (i) => `extend X{bool f${i}=${i + 1};} message M${i}{}`).join("")),
    value: () => prefixed(hex("00")),
    outcome: /^protobuf/,
  },
  "a .proto with an unclosed string": {
    files: proto(() => `option a="${'\\"'.repeat(900_000)}`),
    value: prefixed,
    outcome: /expected the closing quote/,
  },
  "10 MiB of broken text": { value: () => repeated("61616161fc", 2 * MIB), outcome: /^text.*not UTF-8 at byte 4/ },
  "files that import each other": {
    files: () => ({
      "1.proto": 'import "a.proto"; message M {}',
      "a.proto": 'import "b.proto";',
      "b.proto": 'import "a.proto";',
    }),
    value: () => prefixed(hex("00")),
    outcome: /^protobuf/,
  },
};

function outcomeOf({ files, value, copies = 1 }: Bomb): string {
  const problems: string[] = [];
  const schemas = new PayloadSchemas({ onProblem: (line) => problems.push(line) });
  for (const [name, text] of Object.entries(files?.() ?? {})) schemas.addFile(name, encodeUtf8(text));
  const content = recordOf(value());
  const { format, error } = decodePayload(content, "value", schemas)!;
  payloadLines(content, "value", schemas);
  const { nodes } = readBatches(batchOf(times(copies, () => content)));
  schemas.openRecords(nodes);
  let lastError = "";
  for (const line of treeTextLines(nodes[0]!)) if (line.includes("<--")) lastError = line.trim();
  return problems[0] ?? error ?? `${format} ${lastError}`;
}

if (process.argv[1] === import.meta.filename) {
  await loadPayloadReaders();
  const outcome = outcomeOf(BOMBS[process.argv[2]!]!);
  console.log(JSON.stringify({ outcome, peakMb: process.resourceUsage().maxRSS * 0.001024 }));
}
