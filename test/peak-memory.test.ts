import { spawnSync } from "node:child_process";
import { expect, test } from "vitest";
import { PRINT_PEAK, readPeakBytes } from "./peak-memory.ts";

const SIZE = 150e6;

function measure(code: string): number {
  return readPeakBytes(spawnSync(process.execPath, [...PRINT_PEAK, "-e", code], { encoding: "utf8" }).stderr);
}

test("the peak has the child's memory, but not its parent's", () => {
  const inParent = Buffer.alloc(SIZE, 1);
  expect(measure("0")).toBeLessThan(inParent.length);
  expect(measure(`Buffer.alloc(${SIZE}, 1)`)).toBeGreaterThan(SIZE);
});
