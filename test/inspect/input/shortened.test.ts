import { expect, test } from "vitest";
import { type BytesReading, isShortened, readInput } from "../../../src/inspect/input/index.ts";

const HEX = "0000000e00120000000000010004";
const ROW = "00000000  00 00 00 0e 00 12 00 00  00 00 00 01 00 04 64 65  |..............de|";

test.each([
  [`${HEX}...`, true],
  [`${HEX} …`, true],
  [`"${HEX}" (truncated)`, true],
  [`Data […]: ${HEX}`, true],
  [`Data [truncated] : ${HEX}`, true],
  [`${ROW}\n...`, true],
  [`${ROW}\n  <truncated`, true],
  [`${ROW}\n[12 bytes truncated]`, true],
  [`${ROW}\n*\n`, true],
  [HEX, false],
  [`Reading... ${HEX}`, false],
  [ROW, false],
  [`${ROW}\n*\n00000020`, false],
])("%j lacks bytes: %s", (text, expected) => {
  const reading = readInput(text);
  expect([reading.kind, isShortened(reading as BytesReading)]).toEqual(["bytes", expected]);
});
