import { expect, test } from "vitest";
import { findDifferences } from "../../../src/conformance/codec/differences.ts";
import { ForeignValues, isDamagedText } from "../../../src/conformance/codec/foreign-value.ts";
import type { Vector } from "../../../src/conformance/vectors/index.ts";
import type { StructValue, Value } from "../../../src/core/layout/index.ts";

/** A vector as `CHANGE PATH`, its value, and the library's JSON for it. */
type Reply = [vector: string, expected: StructValue, json: unknown];

/** Returns the wrong values of the last reply, by path. */
function compare(...replies: Reply[]): object {
  const values = new ForeignValues();
  const differences = replies.map(([vector, expected, json]) => {
    const [change, path = ""] = vector.split(" ");
    return values.compare({ change, path } as Vector, expected, json);
  });
  return Object.fromEntries(differences.at(-1)!.map(({ path, actual }) => [path, actual]));
}

const UUID = "AAAAAAAAAAAAAAAAAAAAAQ";

test.each<[string, StructValue, unknown, object]>([
  ["another spelling of the name", { nodeId: 1000 }, { "Node_I-D": 7 }, { nodeId: 7n }],
  ["the end of the name", { baseOffset: 1000 }, { offset: -70 }, { baseOffset: -70n }],
  ["too short a name", { nodeId: 1000 }, { nod: 7 }, {}],
  ["an unrelated name", { nodeId: 1000 }, { port: 7 }, {}],
  ["a duration without its unit", { timeoutMs: 1000 }, { timeout: 1 }, {}],
  ["a name that another field has", { nodeId: 1000, port: 2000 }, { node: [2000, 7] }, {}],
  ["a short name in a batch", { batches: [{ baseOffset: 1000 }] }, { offset: 7 }, {}],
  ["a common number", { type: 999 }, { type: 7 }, {}],
  ["the default of a tagged field", { epoch: -1 }, { epoch: 0 }, { epoch: 0n }],
  ["the highest int64", { end: 2n ** 63n - 1n }, { end: 0 }, {}],
  ["a date", { time: 1000 }, { time: "1970-01-01" }, {}],
  ["a fraction", { time: 1000 }, { time: 1.5 }, { time: "1.5" }],
  ["more values than fields", { time: 1000 }, { time: [2000, 3000] }, {}],
  [
    "text that looks like another type",
    { host: "h", rack: "r" },
    { host: "12", rack: "true" },
    { host: "12", rack: "true" },
  ],
  ["a missing string", { host: "h" }, {}, {}],
  ["an empty string", { host: "" }, { host: "x" }, {}],
  ["a word for a boolean", { isNew: true, isOld: true }, { isNew: "untrue", isOld: false }, { isOld: false }],
  ["an unknown form of bytes or a UUID", { data: Uint8Array.of(1), id: UUID }, { data: "77", id: "?" }, {}],
  ["swapped siblings", { low: 1000, high: 2000 }, { low: 2000, high: 1000 }, { low: 2000n, high: 1000n }],
  ["swapped names on two levels", { low: 1000, inner: { high: 2000 } }, { low: 2000, high: 1000 }, {}],
  ["a sibling's name", { low: 1000, high: 2000 }, { low: 2000, other: 1000 }, {}],
])("a plain value with %s", (_, expected, json, wrong) => {
  expect(compare(["plain", expected, json])).toStrictEqual(wrong);
});

const REPLICAS: Reply = ["plain", { replicas: [1000] }, { ids: [1000] }];
const TWO = { replicas: [1000, 2000] };
const MAP: Reply = ["plain", { name: "topic", size: 1000 }, { topic: 1000 }];
const TAGGED: Reply[] = [
  ["plain", { id: 1000, tag: -1 }, { id: 1000 }],
  ["tagged tag", { id: 1000, tag: 2000 }, { id: 1000, x: 2000 }],
];
const NO_ERROR: Reply = ["plain", { errorCode: 0 }, { x: 0, y: 0 }];

test.each<[string, Reply[], object]>([
  ["the same order", [REPLICAS, ["two replicas", TWO, { ids: [1000, 2000] }]], {}],
  ["another order", [REPLICAS, ["two replicas", TWO, { ids: [2000, 1000] }]], { "replicas[0]": 2000 }],
  ["a lost element", [REPLICAS, ["two replicas", TWO, { ids: [1000] }]], { "replicas[1]": undefined }],
  ["a lost array", [REPLICAS, ["two replicas", TWO, {}]], { "replicas[0]": undefined, "replicas[1]": undefined }],
  [
    "the order of a map",
    [
      ["plain", { protocols: ["a"] }, { a: 1 }],
      ["two protocols", { protocols: ["a", "b"] }, { b: 1, a: 1 }],
    ],
    {},
  ],
  ["null as a key", [MAP, ["null name", { name: null, size: 1000 }, { null: 1000 }]], {}],
  ["a wrong key", [MAP, ["utf8 name", { name: "é", size: 1000 }, { e: 1000 }]], { name: undefined, size: undefined }],
  [
    "one key for two elements",
    [
      ["plain", { names: ["a"] }, { a: 1 }],
      ["long names", { names: ["a", "a"] }, { a: 1 }],
    ],
    {},
  ],
  ["an unset tagged field", [...TAGGED, ["max id", { id: 3000, tag: -1 }, { id: 3000 }]], {}],
  ["a wrong tagged field", [...TAGGED, ["max tag", { id: 1000, tag: 3000 }, { id: 1000, x: 7 }]], { tag: 7n }],
  [
    "a field that a tag displaces",
    [TAGGED[0]!, ["tagged tag", { id: 1000, tag: 2000 }, { x: 1000 }]],
    { id: undefined },
  ],
  [
    "one candidate for an error code",
    [NO_ERROR, ["error errorCode", { errorCode: 42 }, { x: 42 }], ["negative errorCode", { errorCode: -1 }, { x: 7 }]],
    { errorCode: 7n },
  ],
  [
    "two candidates for an error code",
    [
      NO_ERROR,
      ["error errorCode", { errorCode: 42 }, { x: 42, y: 42 }],
      ["negative errorCode", { errorCode: -1 }, { x: 7 }],
    ],
    {},
  ],
  [
    "a renamed boolean",
    [
      ["plain", { on: true }, { x: true }],
      ["false on", { on: false }, { x: false }],
      ["odd-bool on", { on: true }, { x: 2 }],
    ],
    { on: 2n },
  ],
  [
    "a value that two fields share",
    [
      ["plain", { base: 1000, first: 1000 }, { x: 1000 }],
      ["max first", { base: 1000, first: 2000 }, { x: 2000 }],
    ],
    {},
  ],
  ["a UUID in hex", [["plain", { id: UUID }, { id: "00000000-0000-0000-0000-000000000001" }]], {}],
  [
    "renamed bytes",
    [
      ["plain", { data: Uint8Array.of(255, 128) }, { x: [255, -128] }],
      ["long data", { data: Uint8Array.of(1) }, { x: "77" }],
    ],
    { data: "77" },
  ],
])("later values with %s", (_, replies, wrong) => {
  expect(compare(...replies)).toStrictEqual(wrong);
});

test.each<[Value, Value, string[]]>([
  [
    {
      topics: [
        { id: 0, name: "a" },
        { id: 0, name: "b" },
      ],
    },
    {
      topics: [
        { id: 0, name: "b" },
        { id: 1, name: "a" },
      ],
    },
    ["topics[0].id"],
  ],
  [{ replicas: [1, 2] }, { replicas: [2, 1] }, ["replicas[0]", "replicas[1]"]],
  [{ replicas: [{ ids: [1, 2] }] }, { replicas: [{ ids: [2, 1] }] }, []],
  [{ ids: [1, 2, 3] }, { ids: [1, 9, 3] }, ["ids[1]"]],
  [{ ids: [] }, { ids: {} }, ["ids"]],
  [{}, { unknownTaggedFields: [] }, ["unknownTaggedFields"]],
])("the written values %j and %j differ in %j", (expected, actual, paths) => {
  expect(Array.from(findDifferences(expected, actual), ({ path }) => path)).toEqual(paths);
});

test("a damaged text has the readable bytes of its value, with any number of replacement characters", () => {
  const texts = ["a\uFFFDb", "a\uFFFD\uFFFD\uFFFDb", "a\uFFFDc", "ab"];
  const bytes = Uint8Array.of(0x61, 0xff, 0xc0, 0x62);
  expect(texts.map((text) => isDamagedText(text, bytes))).toEqual([true, true, false, false]);
});
