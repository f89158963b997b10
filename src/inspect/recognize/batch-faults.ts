import { type SelfCount, selfCountsIn, selfCountText } from "../../core/mistakes/index.ts";
import { BATCH } from "../../core/records/index.ts";
import { type Node, walk } from "../../core/trace/index.ts";
import { type ByteEdit, crc32c, Writer } from "../../core/wire/index.ts";
import type { DecodedBytes, Reading } from "../explanation/index.ts";

/** The lengths inside record batches that count themselves, and the edits that correct them. */
export interface BatchFaults {
  lengths: SelfCount[];
  /** Empty if a length would need fewer bytes, because all lengths around it would change. */
  edits: ByteEdit[];
}

/** Finds the lengths of batches and records that count themselves, in all records fields. */
export function batchFaultsOf({ bytes, root }: DecodedBytes, reading: Reading): BatchFaults {
  const ranges = reading.kind === "records" ? [{ start: 0, end: bytes.length }] : recordsIn(root);
  const batches = ranges.flatMap(({ start, end }) => selfCountsIn(bytes, start, end));
  const lengths = batches.flatMap((batch) => batch.lengths);
  if (lengths.length === 0 || !lengths.every(keepsItsSize)) return { lengths, edits: [] };
  const fixed = new Uint8Array(bytes);
  const edits: ByteEdit[] = [];
  const overwrite = (at: number, insert: Uint8Array): void => {
    fixed.set(insert, at);
    edits.push({ at, remove: insert.length, insert });
  };
  for (const { start, end, lengths: own } of batches) {
    for (const { of, at, expected } of own) overwrite(at, of === "record" ? varintOf(expected) : int32Of(expected));
    if (own.some(({ of }) => of === "record"))
      overwrite(start + BATCH.crc.at, int32Of(crc32c(fixed.subarray(start + BATCH.attributes.at, end))));
  }
  return { lengths, edits };
}

/** Describes the first length of each kind, and counts the others. */
export function selfCountTexts(lengths: readonly SelfCount[]): string[] {
  return [...new Set(lengths.map(({ of }) => of))].map((kind) => {
    const [first, ...others] = lengths.filter(({ of }) => of === kind);
    const more = others.length === 1 ? " So does 1 more." : ` So do ${others.length} more.`;
    return selfCountText(first!) + (others.length > 0 ? more : "");
  });
}

/** Returns the content of each records field. Its first child is its length. */
function recordsIn(root: Node): { start: number; end: number }[] {
  const ranges: { start: number; end: number }[] = [];
  walk(root, ({ of, children: [length], end }) => {
    if (of.kind === "field" && of.type.kind === "records" && length) ranges.push({ start: length.end, end });
  });
  return ranges;
}

function keepsItsSize({ of, expected, got }: SelfCount): boolean {
  return of !== "record" || varintOf(expected).length === varintOf(got).length;
}

function varintOf(value: number): Uint8Array {
  const writer = new Writer(5);
  writer.varint(value);
  return writer.finish();
}

function int32Of(value: number): Uint8Array {
  const writer = new Writer(4);
  writer.int32(value | 0);
  return writer.finish();
}
