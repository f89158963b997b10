import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { encodeBatch } from "../../src/core/records/index.ts";
import { SegmentTotals } from "../../src/traffic/log/segment-totals.ts";
import { kwire } from "./run.ts";

const HALF_GIB = 2 ** 29;

test.each([
  ["first for 1 GiB", HALF_GIB, ["2 files", "1 batch", "1 batch"]],
  ["last for one byte more", HALF_GIB + 1, ["1 batch", "1 batch", "2 files"]],
])("the result of a folder comes %s", async (_, secondSize, lineStarts) => {
  const folder = mkdtempSync(join(tmpdir(), "kwire-log-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const baseOffset of [0, 1]) {
    const batch = encodeBatch({ baseOffset, records: [{ key: null, value: null, timestamp: 1 }] });
    writeFileSync(join(folder, `${String(baseOffset).padStart(20, "0")}.log`), batch);
  }
  // The files are small, and only count as large.
  const { add } = SegmentTotals.prototype;
  using _sizes = vi.spyOn(SegmentTotals.prototype, "add").mockImplementation(function (this: SegmentTotals, piece) {
    add.call(this, piece);
    this.bytes = this.firstOffset === 0n ? HALF_GIB : secondSize;
  });
  const { stdout, code } = await kwire(["log", folder]);
  expect([code, stdout.match(/\d (?:files|batch)/g)]).toEqual([0, lineStarts]);
});
