import { join } from "node:path";
import { isLosslessNumber, parse } from "lossless-json";
import { beforeAll, expect, test } from "vitest";
import { decodePayload, loadPayloadReaders, type SchemaSource } from "../../../../../src/core/payload/index.ts";
import { hex, recordOf, treeOf, withSchema1 } from "../../../../core/payload/helpers.ts";
import { sampleSize } from "../../../../long.ts";
import { SEED } from "../../../../random.ts";
import { tilingProblems } from "../../../../trace.ts";
import { installLibraries, jsonLinesOf } from "./python.ts";

// Other libraries write random values of random schemas. kwire must read what they read.

const COUNT = sampleSize({ slow: 250, long: 1_000 });

interface Case {
  schema: string;
  hex: string;
  json: string;
}

beforeAll(async () => {
  installLibraries();
  await loadPayloadReaders();
});

/** Python's JSON has more digits for a float, and Google's has an int64 as a string. */
function isSameNumber(actual: string, expected: unknown): boolean {
  const text = isLosslessNumber(expected) ? expected.value : expected;
  if (typeof text !== "string") return false;
  if (/^-?\d+$/.test(text)) return actual === text;
  const short = (number: string): boolean => Number(Number(number).toPrecision(9)) === Number(number);
  const [ours, theirs] = [Number(actual), Number(text)];
  return Object.is(ours, theirs) || (short(actual) && Object.is(Math.fround(ours), theirs));
}

/** Returns the paths at which two values differ. */
function differences(actual: unknown, expected: unknown, path: string): string[] {
  const differs = (isSame: boolean): string[] => (isSame ? [] : [`${path}: ${actual} instead of ${expected}`]);
  if (isLosslessNumber(actual)) return differs(isSameNumber(actual.value, expected));
  if (typeof expected !== "object" || expected === null) return differs(actual === expected);
  // Python writes all times with microseconds.
  if ("$time" in expected) return differs(String(actual).replace(/(\.\d{3})(Z?)$/, "$1000$2") === expected.$time);
  if (typeof actual !== "object" || actual === null || Array.isArray(actual) !== Array.isArray(expected))
    return differs(false);
  const [ours, theirs] = [new Map(Object.entries(actual)), new Map(Object.entries(expected))];
  return [...new Set([...ours.keys(), ...theirs.keys()])].flatMap((key) =>
    differences(ours.get(key), theirs.get(key), `${path}.${key}`),
  );
}

function compare(source: SchemaSource, indexes: string, sample: Case): void {
  const { schemas, problems } = withSchema1(source);
  const record = recordOf(hex(`00 00000001 ${indexes} ${sample.hex}`));
  const { json, error, isGuess } = decodePayload(record, "value", schemas)!;
  const context = `${sample.schema}\n${sample.hex}`;
  expect({ problems, error, isGuess }, context).toEqual({ problems: [], error: undefined, isGuess: false });
  expect(differences(parse(json!), parse(sample.json), ""), context).toEqual([]);
  expect(tilingProblems(treeOf(record, schemas)), context).toEqual([]);
}

test("the comparison finds differences", () => {
  const count = (actual: string, expected: string): number => differences(parse(actual), parse(expected), "").length;
  expect(
    count('[9007199254740992, 0, 0.1, "1", {}, {"a":1}]', '["9007199254740993", -0.0, 0.10000001, 1, [], {}]'),
  ).toBe(6);
});

test(`${COUNT} Avro values are read as fastavro reads them`, () => {
  const cases = jsonLinesOf<Case>(join(import.meta.dirname, "avro_cases.py"), SEED, COUNT);
  expect(cases).toHaveLength(COUNT);
  for (const sample of cases) {
    const schema = JSON.parse(sample.schema);
    // After its prefix, Confluent's serializer writes plain bytes without the varint for their length.
    const hex = (schema.type ?? schema) === "bytes" ? sample.hex.replace(/^(?:[89a-f].)*../, "") : sample.hex;
    compare({ format: "avro", content: sample.schema }, "", { ...sample, hex });
  }
});

test(`${COUNT} Protobuf values are read as Google's protobuf reads them, with .proto text and with a descriptor`, () => {
  type ProtobufCase = Case & { descriptor: string; shared: string; index: number };
  const cases = jsonLinesOf<ProtobufCase>(join(import.meta.dirname, "protobuf_cases.py"), SEED, COUNT);
  expect(cases).toHaveLength(COUNT);
  for (const sample of cases)
    for (const content of [sample.schema, sample.descriptor]) {
      const references = [{ name: "lib/shared.proto", content: sample.shared }];
      compare({ format: "protobuf", content, references }, ["00", "0202", "0204"][sample.index]!, sample);
    }
});
