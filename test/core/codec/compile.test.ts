import { isDeepStrictEqual } from "node:util";
import { describe, expect, test } from "vitest";
import { type Catalog, defaultCatalog, releaseCatalog } from "../../../src/core/catalog/index.ts";
import { type CompileOptions, compile, decode, encode, valuesEqual } from "../../../src/core/codec/index.ts";
import { KwireError } from "../../../src/core/error/index.ts";
import type { MessageLayout, StructValue } from "../../../src/core/layout/index.ts";
import { FastWriter, fromHex, toHex } from "../../../src/core/wire/index.ts";
import { fc } from "../../fast-check.ts";
import { longTest, sampleSize } from "../../long.ts";
import { randomOf, SEED } from "../../random.ts";
import { readVectors, type Vector } from "../vectors/vectors.ts";
import { layouts, messages } from "./arbitrary.ts";

const catalog = defaultCatalog();
const vectors = [...readVectors()];

function catalogOf({ schema, version, release }: Vector): Catalog {
  if (release === undefined || catalog.releasesOf(schema, version)?.last === release) return catalog;
  return releaseCatalog(release);
}

/** A codec whose reference is broken: where the compiled code would fall back to it, it throws. */
function onlyCompiled(layout: MessageLayout) {
  const copy = { ...layout };
  const codec = compile(copy);
  Object.defineProperty(copy, "struct", { get: () => expect.fail(`${layout.name} v${layout.version} fell back`) });
  return codec;
}

const codecs = new Map<MessageLayout, { alone: ReturnType<typeof compile>; codec: ReturnType<typeof compile> }>();
function codecOf(layout: MessageLayout) {
  const known = codecs.get(layout) ?? { alone: onlyCompiled(layout), codec: compile(layout) };
  codecs.set(layout, known);
  return known;
}

describe("compiled codecs", () => {
  test("read every vector as the reference does, without asking it", { timeout: 120_000 }, () => {
    for (const vector of vectors) {
      const layout = catalogOf(vector).layout(vector.schema, vector.version);
      const bytes = fromHex(vector.body)!;
      const value = codecOf(layout).alone.decode(bytes);
      expect(valuesEqual(value, decode(layout, bytes).value), vector.id).toBe(true);
    }
  });

  test("write every vector as Kafka's code wrote it, without asking it", {
    timeout: 120_000,
  }, () => {
    for (const vector of vectors) {
      const layout = catalogOf(vector).layout(vector.schema, vector.version);
      const { value } = decode(layout, fromHex(vector.body)!);
      expect(toHex(codecOf(layout).alone.encode(value)), vector.id).toBe(vector.body);
    }
  });

  test("equal the reference on random values", { timeout: 120_000 }, async () => {
    await fc.assert(
      fc.property(messages, ({ layout, value }) => {
        const { codec } = codecOf(layout);
        const bytes = encode(layout, value as StructValue);
        expect(toHex(codec.encode(value as StructValue))).toBe(toHex(bytes));
        expect(codec.decode(bytes)).toEqual(decode(layout, bytes).value);
      }),
      { numRuns: 1_000 },
    );
  });

  test("refuse what the reference refuses, with its words, and read what it reads", { timeout: 120_000 }, () => {
    const random = randomOf(SEED);
    const pick = <T>(list: readonly T[]): T => list[Math.floor(random() * list.length)]!;
    const inputCount = sampleSize({ slow: 5_000, long: 20_000 });
    let refused = 0;
    for (let i = 0; i < inputCount; i++) {
      const vector = pick(vectors);
      const layout = catalogOf(vector).layout(vector.schema, vector.version);
      const bytes = fromHex(vector.body)!;
      for (let n = 1 + random() * 3; n > 0 && bytes.length > 0; n--)
        bytes[Math.floor(random() * bytes.length)] = random() < 0.3 ? 0xff : random() * 256;
      const cut = random() < 0.3 ? bytes.subarray(0, random() * bytes.length) : bytes;
      const reference = decode(layout, cut);
      const what = `${vector.id} (seed ${SEED}, input ${i})`;
      try {
        const { value, end } = codecOf(layout).codec.decodeAt(cut, 0, cut.length);
        expect(reference.error?.message, what).toBeUndefined();
        expect(end, what).toBe(reference.end);
        // Which also has NaN for what it is.
        expect(isDeepStrictEqual(value, reference.value), what).toBe(true);
      } catch (error) {
        if (!(error instanceof KwireError)) throw error;
        expect(error.message, what).toBe(reference.error?.message);
        refused++;
      }
    }
    expect(refused).toBeGreaterThan(inputCount / 10);
  });

  test("never read beyond the given end", () => {
    const layout = catalog.layout("HeartbeatRequest", 4);
    const bytes = encode(layout, { groupId: "g", generationId: 1, memberId: "m", groupInstanceId: null });
    const longer = new Uint8Array(bytes.length + 20).fill(7);
    longer.set(bytes, 10);
    const { codec } = codecOf(layout);
    expect(codec.decodeAt(longer, 10, 10 + bytes.length)).toMatchObject({
      end: 10 + bytes.length,
      value: { memberId: "m" },
    });
    for (let end = 10; end < 10 + bytes.length; end++)
      expect(() => codec.decodeAt(longer, 10, end)).toThrow(KwireError);
  });
});

describe("values that do not fit", () => {
  const layout = catalog.layout("VoteRequest", 2);
  test.each([
    [{ voterId: 2 ** 31 }, /voterId: expected int32 .*, got 2147483648/],
    [{ voterId: "x" }, /voterId: expected an integer/],
    [{ clusterId: 7 }, /clusterId: expected a string/],
    [{ nope: 1 }, /no field "nope"|nope/],
    [{ topics: null }, /topics: expected a value, got null/],
    [{ topics: {} }, /topics: expected an array/],
    [{ clusterId: "\ud800" }, /surrogate/],
    [{ clusterId: "x".repeat(40_000) }, /at most 32767/],
    [
      { topics: [{ partitions: [{ lastOffset: 2n ** 63n }] }] },
      /topics\[0\]\.partitions\[0\]\.lastOffset: expected int64 .*, got 9223372036854775808/,
    ],
    [{ topics: [{ partitions: [5] }] }, /partitions\[0\]: expected an object/],
  ] as [value: object, reason: RegExp][])("is refused with its path: %#", (value, reason) => {
    expect(() => compile(layout).encode(value as never)).toThrow(reason);
  });

  const partition = (value: object) => ({ responses: [{ partitions: [value] }] });
  class Getter {
    get voterId() {
      return 3;
    }
  }
  class Hidden extends Getter {
    _voterId = 3;
  }
  test.each<[string, string, number, unknown, RegExp | undefined]>([
    ["a field that is undefined", "VoteRequest", 2, { voterId: undefined }, undefined],
    ["an int32 as a bigint", "VoteRequest", 2, { voterId: 3n }, undefined],
    ["an object without a prototype", "VoteRequest", 2, Object.assign(Object.create(null), { voterId: 3 }), undefined],
    ["an instance with a getter", "VoteRequest", 2, new Getter(), undefined],
    ["an instance with a field of its own", "VoteRequest", 2, new Hidden(), /no field "_voterId"/],
    ["a list with fields", "VoteRequest", 2, Object.assign([], { voterId: 3 }), /expected an object/],
    ["a function with fields", "VoteRequest", 2, Object.assign(() => 0, { voterId: 3 }), /expected an object/],
    ["bytes with fields", "VoteRequest", 2, Object.assign(new Uint8Array(0), { voterId: 3 }), /expected an object/],
    [
      "a number for a tagged struct",
      "FetchResponse",
      12,
      partition({ currentLeader: 5 }),
      /currentLeader: expected an obj/,
    ],
    [
      "a list for a tagged struct",
      "FetchResponse",
      12,
      partition({ currentLeader: [] }),
      /currentLeader: expected an obj/,
    ],
    [
      "an unknown field in a tagged struct at its default",
      "FetchResponse",
      12,
      partition({ currentLeader: { leaderId: -1, nope: 1 } }),
      /currentLeader: LeaderIdAndEpoch has no field "nope"/,
    ],
    ["an empty text for a tagged array", "FetchResponse", 16, { nodeEndpoints: "" }, /expected an array/],
    ["no bytes for a tagged array", "FetchResponse", 16, { nodeEndpoints: new Uint8Array(0) }, /expected an array/],
    ["a tagged int64 at its default as a number", "ApiVersionsResponse", 3, { finalizedFeaturesEpoch: -1 }, undefined],
    ["the same in a struct", "FetchResponse", 12, partition({ divergingEpoch: { endOffset: -1 } }), undefined],
    ["unknown tags that are null", "VoteRequest", 2, { unknownTaggedFields: null }, undefined],
    ["an empty list of unknown tags where there are none", "FetchRequest", 4, { unknownTaggedFields: [] }, undefined],
    [
      "unknown tags that are no list",
      "VoteRequest",
      2,
      { unknownTaggedFields: 5 },
      /unknownTaggedFields: expected an arr/,
    ],
    [
      "an unknown tag that is null",
      "VoteRequest",
      2,
      { unknownTaggedFields: [null] },
      /unknownTaggedFields: expected obj/,
    ],
    [
      "an unknown tag without bytes",
      "VoteRequest",
      2,
      { unknownTaggedFields: [{ tag: 9, data: "abc" }] },
      /expected bytes/,
    ],
    [
      "an unknown tag of a symbol",
      "VoteRequest",
      2,
      { unknownTaggedFields: [{ tag: Symbol("t") }] },
      /got Symbol\(t\)/,
    ],
  ])("is taken or refused as by the reference: %s", (_, name, version, value, refusal) => {
    const layout = catalog.layout(name, version);
    const [bytes, expected] = [compile(layout), { encode: (value: StructValue) => encode(layout, value) }].map(
      (codec) => {
        try {
          return toHex(codec.encode(value as StructValue));
        } catch (error) {
          expect(error).toBeInstanceOf(KwireError);
          return (error as KwireError).message;
        }
      },
    );
    expect(bytes).toBe(expected);
    expect(bytes).toMatch(refusal ?? /^[0-9a-f]+$/);
    const writer = new FastWriter();
    writer.need(1);
    writer.int8(7);
    const write = () => compile(layout).writeTo(writer, value as never);
    if (refusal) expect(write).toThrow(refusal);
    else {
      write();
      expect(toHex(writer.finish())).toBe(`07${expected}`);
    }
  });

  test("a tagged int64 at its default is not written, be it a number or a bigint", () => {
    const layout = catalog.layout("ApiVersionsResponse", 3);
    for (const finalizedFeaturesEpoch of [-1, -1n])
      expect(toHex(encode(layout, { finalizedFeaturesEpoch } as never))).toBe("00000100000000" + "00");
  });

  test("a value that leaves fields out gets their defaults, as with the reference", () => {
    for (const layout of layouts) {
      const { alone } = codecOf(layout);
      expect(toHex(alone.encode({})), layout.name).toBe(toHex(encode(layout, {})));
    }
  });
});

describe("int64 as numbers", () => {
  const layout = catalog.layout("ListOffsetsResponse", 7);
  const bytesOf = (offset: bigint) =>
    encode(layout, { topics: [{ name: "t", partitions: [{ partitionIndex: 0, offset, timestamp: -1n }] }] });

  test("where they are exact, both read and written", () => {
    const codec = compile(layout, { int64: "number" });
    for (const offset of [0, -1, 2 ** 53 - 1, -(2 ** 53) + 1, 4294967296, -4294967297]) {
      const bytes = bytesOf(BigInt(offset));
      expect(codec.decode(bytes)).toMatchObject({ topics: [{ partitions: [{ offset, timestamp: -1 }] }] });
      expect(toHex(codec.encode(codec.decode(bytes)))).toBe(toHex(bytes));
    }
  });

  test("also in tagged structs at their default", () => {
    const layout = catalog.layout("FetchResponse", 12);
    const bytes = encode(layout, { responses: [{ partitions: [{}] }] });
    const codec = compile(layout, { int64: "number" });
    const value = codec.decode(bytes);
    expect(value).toMatchObject({ responses: [{ partitions: [{ divergingEpoch: { epoch: -1, endOffset: -1 } }] }] });
    expect(toHex(codec.encode(value))).toBe(toHex(bytes));
    expect(toHex(encode(layout, value))).toBe(toHex(bytes));
  });

  test("a default that is not exact is written back as what it is", () => {
    const layout = catalog.layout("FetchRequest", 18);
    const bytes = encode(layout, { topics: [{ partitions: [{}] }] });
    const codec = compile(layout, { int64: "number" });
    expect(toHex(codec.encode(codec.decode(bytes)))).toBe(toHex(bytes));
    expect(toHex(encode(layout, codec.decode(bytes)))).toBe(toHex(bytes));
  });

  test("where they are not, it is an error that says where", () => {
    expect(() => compile(layout, { int64: "number" }).decode(bytesOf(2n ** 53n))).toThrow(
      /byte 0x[0-9a-f]+, topics\[0\]\.partitions\[0\]\.offset: 9007199254740992 isn't exact as a number/,
    );
  });
});

/** A layout as no schema of Kafka's has it. */
function layoutOf(struct: unknown): MessageLayout {
  return { ...layouts[0]!, name: "Odd", version: 0, struct: struct as MessageLayout["struct"] };
}

function fieldOf(key: string, type: unknown = { kind: "int8" }, makeDefault: () => unknown = () => 0) {
  return {
    ...layouts[0]!.struct.allFields[0],
    key,
    name: key,
    type,
    tag: undefined,
    makeDefault,
    ignorable: false,
  };
}

function structOf(name: string, fields: readonly unknown[], flexible = false) {
  return { name, flexible, fields, taggedFields: [], absentFields: [], allFields: fields };
}

const listOf = (struct: unknown) => ({
  kind: "array",
  length: "int32",
  nullable: false,
  element: { kind: "struct", presence: undefined, struct },
});

test("names that JavaScript has a use for are fields like others, and are at their defaults where nobody gives them", () => {
  const keys = ["class", "constructor", "toString", "valueOf", "a-b", 'quo"te', "value", "r", "w"];
  const layout = layoutOf(
    structOf(
      "Odd",
      keys.map((key) => fieldOf(key)),
    ),
  );
  const bytes = Uint8Array.of(1, 2, 3, 4, 5, 6, 7, 8, 9);
  const codec = compile(layout);
  const value = codec.decode(bytes);
  expect([value.class, value["a-b"], value['quo"te'], value.w]).toEqual([1, 5, 6, 9]);
  expect(toHex(codec.encode(value))).toBe(toHex(bytes));
  expect(toHex(codec.encode({}))).toBe("00".repeat(9));
  expect(toHex(encode(layout, {}))).toBe("00".repeat(9));
});

test("structs whose names begin alike have functions of their own", () => {
  const inner = structOf("Topic", [fieldOf("x")], true);
  const others = ["TagsTopic", "StepsTopic", "ListTopic", "Topic"].map((name) =>
    structOf(name, [fieldOf("x"), fieldOf("y")], true),
  );
  const fields = [inner, ...others].map((struct, i) => fieldOf(`f${i}`, listOf(struct), () => []));
  const layout = layoutOf(structOf("Odd", fields));
  const bytes = fromHex(`00000001${"07" + "01" + "090105"}${"00000001010200".repeat(4)}`)!;
  const codec = compile(layout);
  const value = codec.decode(bytes);
  expect(value).toEqual(decode(layout, bytes).value);
  expect(value.f0).toEqual([{ x: 7, unknownTaggedFields: [{ tag: 9, data: Uint8Array.of(5) }] }]);
  expect(toHex(codec.encode(value))).toBe(toHex(bytes));
});

test("a count of structs without fields is bounded by what is left", () => {
  const layout = layoutOf(structOf("Odd", [fieldOf("list", listOf(structOf("Empty", [])), () => [])]));
  for (const hex of ["7fffffff", "0000000200"])
    expect(() => compile(layout).decode(fromHex(hex)!)).toThrow(/elements, but only [01] bytes? left/);
});

test("a message has at most one struct without fields per byte, however many arrays hold them", () => {
  const empty = fieldOf("empty", listOf(structOf("Empty", [])), () => []);
  const layout = layoutOf(structOf("Odd", [fieldOf("outer", listOf(structOf("Outer", [empty])), () => [])]));
  /** Arrays of as many empty structs as bytes follow. */
  const bytesOf = (arrays: number): Uint8Array => {
    const view = new DataView(new ArrayBuffer(4 + 4 * arrays));
    view.setInt32(0, arrays);
    for (let i = 0; i < arrays; i++) view.setInt32(4 + 4 * i, 4 * (arrays - i - 1));
    return new Uint8Array(view.buffer);
  };
  const few = bytesOf(2);
  expect(compile(layout).decode(few)).toEqual({ outer: [{ empty: [{}, {}, {}, {}] }, { empty: [] }] });
  expect(decode(layout, few).error).toBeUndefined();
  const many = bytesOf(100);
  const message = "Odd v0, byte 0x8, outer[1].empty: expected at most 404 structs without fields in 404 bytes";
  expect(decode(layout, many).error!.message).toBe(message);
  expect(() => compile(layout).decode(many)).toThrow(message);
});

test("unknown tagged fields in their thousands take time by their number, not by its square", () => {
  const layout = catalog.layout("HeartbeatRequest", 4);
  const count = 200_000;
  const tags = Uint8Array.from({ length: count * 2 }, (_, i) => (i % 2 === 0 ? 100 : 0));
  const body = compile(layout).encode({});
  const bytes = Uint8Array.of(...body.subarray(0, -1), 0xc0, 0x9a, 0x0c);
  const whole = new Uint8Array(bytes.length + tags.length);
  whole.set(bytes);
  whole.set(tags, bytes.length);
  const { unknownTaggedFields } = compile(layout).decode(whole);
  expect(unknownTaggedFields).toHaveLength(count);
});

describe("where no code may be made from strings", () => {
  const layout = catalog.layout("MetadataResponse", 12);
  /** The codec where the platform refuses. */
  function reference(layout: MessageLayout, options: CompileOptions = {}) {
    const { Function: original } = globalThis;
    globalThis.Function = function refuse() {
      throw new EvalError("code generation from strings disallowed");
    } as unknown as FunctionConstructor;
    try {
      return compile(layout, options);
    } finally {
      globalThis.Function = original;
    }
  }

  longTest("large messages are read as by compiled code, and errors have a place", { timeout: 60_000 }, () => {
    const partitions = Array.from({ length: 300_000 }, (_, partitionIndex) => ({
      partitionIndex,
      replicaNodes: [1, 2, 3],
      isrNodes: [1, 2, 3],
    }));
    const codec = reference(layout);
    expect(codec.compiled).toBe(false);
    const bytes = compile(layout).encode({ topics: [{ name: "t", partitions }] });
    expect((codec.decode(bytes).topics as { partitions: unknown[] }[])[0]?.partitions).toHaveLength(300_000);
    for (const codec of [reference(layout), compile(layout)])
      expect(() => codec.decode(bytes.subarray(0, -6))).toThrow(
        /topics\[0\]\.topicAuthorizedOperations: needs 4 bytes/,
      );
  });

  test("numbers and bytes are what compiled code makes of them", () => {
    const layout = catalog.layout("FetchResponse", 12);
    const records = Buffer.from("records");
    const bytes = Buffer.from(encode(layout, { responses: [{ partitions: [{ highWatermark: 7n, records }] }] }));
    const expected = compile(layout, { int64: "number" }).decode(bytes);
    const codec = reference(layout, { int64: "number" });
    expect(isDeepStrictEqual(codec.decode(bytes), expected)).toBe(true);
  });
});
