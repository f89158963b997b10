import { describe, expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { hasOwnSize } from "../../../src/core/protocol/index.ts";
import { applyFix } from "../../../src/inspect/recognize/index.ts";
import { explain } from "../../../src/troubleshoot/explain/index.ts";
import { damaged, FAULTS, isRight, readRecorded } from "./faults.ts";

const catalog = defaultCatalog();

/** All responses with a fault, those that are right at first, and those that are among the verdicts. */
const RESPONSES: readonly (readonly [fault: string, all: number, first: number, shown: number])[] = [
  ["none", 63, 63, 63],
  ["the size counts itself", 63, 60, 63],
  ["the size is 0", 63, 63, 63],
  ["the last byte is missing", 63, 62, 63],
  ["a 00 too many at the end", 63, 59, 63],
  ["30 % are missing", 58, 52, 57],
  ["a byte is missing inside", 63, 62, 63],
  ["the header's tagged fields are missing, or too much", 63, 61, 63],
  ["a compact count without plus one", 30, 30, 30],
  ["two bytes are missing", 63, 56, 58],
  ["a byte is another", 63, 56, 57],
  ["the size is little-endian", 63, 63, 63],
  ["a field is missing", 63, 43, 49],
];

const explained = damaged(readRecorded(), 20).map(({ frame, fault, bytes }) => ({
  frame,
  fault,
  verdicts: explain(catalog, bytes).verdicts,
}));

/** How many frames have a fault, how many of them are right at first, and how many are among the verdicts. */
function scoreOf(direction: string, fault: string): readonly [all: number, first: number, shown: number] {
  const own = explained.filter((item) => item.frame.direction === direction && item.fault === fault);
  const first = own.filter(({ frame, verdicts }) => isRight(verdicts[0]!, frame));
  const shown = own.filter(({ frame, verdicts }) => verdicts.some((verdict) => isRight(verdict, frame)));
  return [own.length, first.length, shown.length];
}

test.each(Object.keys(FAULTS))("a request is recognized although: %s", (fault) => {
  const [all, first] = scoreOf("request", fault);
  expect(first).toBe(all);
});

// Raise these when you improve it.
describe("a response is recognized although", () => {
  test.each(RESPONSES)("%s", (fault, ...score) => {
    expect(scoreOf("response", fault)).toEqual(score);
  });
});

test("each of these responses has one fix at most, and it makes the bytes whole", () => {
  const fixed = explained.flatMap(({ verdicts: [best] }) => (best!.fix && best!.decoded ? [best!] : []));
  const failing = fixed.filter(({ fix, reading, decoded }) => {
    const bytes = applyFix(decoded!.bytes, fix!);
    return reading!.kind === "frame" && reading!.sizePrefix && !hasOwnSize(bytes);
  });
  expect(fixed.length).toBeGreaterThan(0);
  expect(failing).toEqual([]);
});
