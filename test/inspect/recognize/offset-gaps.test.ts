import { expect, test } from "vitest";
import { correctBatches } from "../../../src/inspect/recognize/batches/correct-batches.ts";
import { applyChanges } from "../../../src/inspect/recognize/encoder/change.ts";
import { int, writeBatch, zigzag } from "./batch-writer.ts";

const WITH_GAPS = writeBatch(3, { last: () => int(4)(6), offsetDelta: (index) => zigzag(3 * index) });

function correct(hex: string, isProduced: boolean): string {
  const bytes = Buffer.from(hex, "hex");
  const changes = correctBatches(bytes, { start: 0, end: bytes.length, isProduced }, { steps: 8_000_000 });
  return Buffer.from(applyChanges(bytes, changes)).toString("hex");
}

test("gaps between offset deltas are a mistake in a produced batch", () => {
  expect(correct(WITH_GAPS, true)).toBe(writeBatch(3));
});

test("another batch keeps its gaps, because compaction may have removed records", () => {
  expect(correct(WITH_GAPS, false)).toBe(WITH_GAPS);
});
