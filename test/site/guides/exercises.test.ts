import { describe, expect, test } from "vitest";
import { check } from "../../../site/src/guides/exercise/check.ts";
import type { Exercise } from "../../../site/src/guides/exercise/exercise.ts";
import { guides } from "../../../site/src/guides/index.ts";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { decodeFrame, encodeFrame } from "../../../src/core/protocol/index.ts";
import { fromHex } from "../../../src/core/wire/index.ts";
import { fc } from "../../fast-check.ts";

const exercises = new Map(
  guides.flatMap(({ parts }) => parts.flatMap((part) => (part.kind === "exercise" ? [[part.id, part] as const] : []))),
);
const catalog = defaultCatalog();
const ApiVersions = catalog.api("ApiVersions");

function bytesOf(hex: string): number[] {
  return [...fromHex(hex.replaceAll(" ", ""))!];
}

/** What the checker says about bytes: where, and what to do. */
function verdict(id: string, hex: string): string {
  const { kind, start, end, text } = check(exercises.get(id)!.fields, bytesOf(hex));
  return kind === "right" ? kind : `${kind} ${start}-${end}: ${text}`;
}

test("every guide has an exercise", () => {
  expect(guides.filter(({ parts }) => !parts.some(({ kind }) => kind === "exercise")).map(({ slug }) => slug)).toEqual(
    [],
  );
});

describe.each([...exercises])("%s", (_, { fields, answer, given }: Exercise) => {
  const solution = [...answer.traced.bytes];

  test("accepts its solution", () => {
    expect(check(fields, solution).kind).toBe("right");
  });

  test("doesn't accept what it starts with", () => {
    expect(check(fields, bytesOf(given)).kind).not.toBe("right");
  });

  test("accepts no part of the solution, and says that the beginning is right", () => {
    const kinds = solution.map((_, length) => check(fields, solution.slice(0, length)).kind);
    expect(new Set(kinds)).toEqual(new Set(["incomplete"]));
  });

  test("finds a byte too many at the end", () => {
    expect(check(fields, [...solution, 0]).kind).toBe("wrong");
  });
});

const head = "00 00 00 13 00 00 01 2c";

test.each([
  [
    "another list",
    "00 00 00 1a 00 00 01 2c 00 00 03 00 01 00 04 00 11 00 00 12 00 00 00 04 00 00 00 00 00 00",
    "right",
  ],
  [
    "a tag count in the header",
    "00 00 00 14 00 00 01 2c 00 00 00 02 00 12 00 00 00 04 00 00 00 00 00 00",
    "wrong 8-9: Remove this byte. ApiVersions is the only response that never has a tag count in its header.",
  ],
  [
    "a plain count",
    `${head} 00 00 01 00 12 00 00 00 04 00 00 00 00 00 00`,
    "wrong 10-11: This is the plain number. Write it plus one: 00 is kept for null.",
  ],
  [
    "a count of four bytes",
    `00 00 00 16 00 00 01 2c 00 00 00 00 00 01 00 12 00 00 00 04 00 00 00 00 00 00`,
    "wrong 10-14: This number had four bytes before. In flexible versions it takes one, and it's the number plus one.",
  ],
  [
    "the lowest byte first",
    "00 00 00 13 2c 01 00 00 00 00 02 00 12 00 00 00 04 00 00 00 00 00 00",
    "wrong 4-8: The bytes are in the wrong order. Kafka writes the highest byte first.",
  ],
  [
    "no tag count after an API",
    "00 00 00 12 00 00 01 2c 00 00 02 00 12 00 00 00 04 00 00 00 00 00",
    "wrong 17-17: The count of tagged fields is missing. There are none, so write 00.",
  ],
  [
    "a size that counts itself",
    "00 00 00 17 00 00 01 2c 00 00 02 00 12 00 00 00 04 00 00 00 00 00 00",
    "wrong 0-4: The size doesn't count its own four bytes.",
  ],
  [
    "the ID of another request",
    "00 00 00 13 00 00 00 07 00 00 02 00 12 00 00 00 04 00 00 00 00 00 00",
    "wrong 4-8: Copy the correlation ID from the request. It takes four bytes, the highest first.",
  ],
  [
    "a list without ApiVersions",
    `${head} 00 00 02 00 01 00 00 00 04 00 00 00 00 00 00`,
    "wrong 10-11: The list lacks an element with ApiKey 18, MinVersion 0, MaxVersion 4.",
  ],
  [
    "versions the wrong way round",
    `${head} 00 00 02 00 12 00 04 00 00 00 00 00 00 00 00`,
    "wrong 15-17: MaxVersion can't be less than MinVersion.",
  ],
  ["the beginning", head, "incomplete 8-8: Right so far. Next: ErrorCode."],
])("an ApiVersions response with %s", (_, hex, expected) => {
  expect(verdict("respond", hex)).toBe(expected);
});

test.each([
  [
    "write-it",
    "00 00 00 17 00 12 00 04 00 00 01 2c 03 6d 65 00 06 6b 77 69 72 65 02 31 00",
    /^wrong 12-13: This one isn't “plus one”/,
  ],
  [
    "flexible-too",
    "0000001f 0003 0009 00000007 0006 6d792d617070 00 00000001 0006 6f7264657273 000000",
    /^wrong 21-25: This number had four bytes before/,
  ],
  ["next", "", /^incomplete 0-0/],
  ["write-record", "0b 00 64 02 02 69 64 02 6f 6b 00", /^wrong 0-1: Numbers in a record can be negative/],
])("the exercise %s names the mistake in %s", (id, hex, expected) => {
  expect(verdict(id, hex)).toMatch(expected);
});

test.each([
  ["a null client ID", "ffff 00 04617070 04312e30 00", /^right/],
  ["a null name", "ffff 00 00 04312e30 00", /^wrong 15-16/],
  ["a length that is too large", "0003 6d65 00 04617070 04312e30 00", /^wrong 12-14: This length doesn't fit/],
  ["a length that is too small", "0001 6d65 00 04617070 04312e30 00", /^wrong 12-14: This length doesn't fit/],
  ["a miscounted name", "0002 6d65 00 09617070 04312e30 00", /^wrong 17-18: This length doesn't fit/],
  ["no length", "6d65 00 04617070 04312e30 00", /^wrong 12-12: The length of client ID is missing/],
])("an ApiVersions request with %s", (_, rest, expected) => {
  const hex = `0012 0004 0000012c ${rest}`;
  const size = bytesOf(hex).length.toString(16).padStart(8, "0");
  expect(verdict("write-it", size + hex)).toMatch(expected);
});

test("half of a null client ID is right so far", () => {
  expect(verdict("write-it", "00000000 0012 0004 0000012c ff")).toMatch(/^incomplete/);
});

/** Whether kwire reads a response that does what the exercise asks for. */
function isRight(bytes: Uint8Array): boolean {
  const { header, body, error, findings } = decodeFrame(catalog, ApiVersions, "response", 4, bytes);
  const apis = (body.apiKeys ?? []) as { apiKey: number; minVersion: number; maxVersion: number }[];
  return (
    !error &&
    findings.length === 0 &&
    header.correlationId === 300 &&
    body.errorCode === 0 &&
    body.throttleTimeMs === 0 &&
    apis.every(({ minVersion, maxVersion }) => minVersion <= maxVersion) &&
    apis.some(({ apiKey, minVersion, maxVersion }) => apiKey === 18 && minVersion === 0 && maxVersion === 4)
  );
}

test("accepts exactly the responses that kwire reads as right", async () => {
  const api = fc.record({ apiKey: fc.nat(90), minVersion: fc.nat(3), maxVersion: fc.integer({ min: 3, max: 20 }) });
  const apis = fc.array(api, { maxLength: 5 });
  await fc.assert(
    fc.property(apis, fc.nat(200), fc.option(fc.nat(255)), (others, at, byte) => {
      const apiKeys = [...others, { apiKey: 18, minVersion: 0, maxVersion: 4 }];
      const frame = { api: ApiVersions, direction: "response", version: 4 } as const;
      const bytes = encodeFrame(catalog, { ...frame, header: { correlationId: 300 }, body: { apiKeys } });
      if (byte !== null) bytes[at % bytes.length] = byte;
      expect(check(exercises.get("respond")!.fields, [...bytes]).kind === "right").toBe(isRight(bytes));
    }),
  );
});

test.each([
  ["622d62", /^right$/],
  ["622062", /^wrong 16-20: A broker refuses/],
  ["62622e", /^wrong 16-20: A broker refuses/],
])("the software name %s is checked as a broker checks it", (name, expected) => {
  expect(verdict("write-it", `00000013 0012 0004 0000012c 0001 61 00 04 ${name} 02 31 00`)).toMatch(expected);
});
