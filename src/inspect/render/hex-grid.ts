import type { Node } from "../../core/trace/index.ts";
import { type Region, type RegionLeaf, regionLeaves } from "./regions.ts";
import { formatOffset, offsetDigits } from "./tree.ts";
import { counted } from "./words/index.ts";

const TEXT_WIDTH = 16;
/** The leaves of this many bytes are in memory at once. */
const SLICE_BYTES = 4096 * TEXT_WIDTH;

type Paint = (text: string, region: Region | undefined) => string;

/** Consecutive bytes of one leaf in a row. */
interface GridRun {
  leaf: RegionLeaf | undefined;
  /** Position of its first byte. */
  start: number;
  /** Two hex digits for each byte. */
  cells: readonly string[];
}

/** A row of a byte grid. */
interface GridRow {
  /** Position of the row's first byte, as text. */
  label: string;
  runs: readonly GridRun[];
}

/** Arranges bytes in rows. Each row is split where one leaf ends and the next begins. */
function* rowsIn(bytes: Uint8Array, leaves: readonly RegionLeaf[], from: number, to: number): Generator<GridRow> {
  const digits = offsetDigits(bytes.length);
  let next = 0;
  for (let start = from; start < to; start += TEXT_WIDTH) {
    const runs: GridRun[] = [];
    const end = Math.min(start + TEXT_WIDTH, bytes.length);
    for (let at = start; at < end;) {
      while (next < leaves.length && leaves[next]!.node.end <= at) next++;
      const leaf = leaves[next];
      const covers = leaf !== undefined && leaf.node.start <= at;
      const stop = Math.min(end, covers ? leaf.node.end : (leaf?.node.start ?? end));
      const cells = Array.from(bytes.subarray(at, stop), (byte) => byte.toString(16).padStart(2, "0"));
      runs.push({ leaf: covers ? leaf : undefined, start: at, cells });
      at = stop;
    }
    yield { label: formatOffset(start, digits), runs };
  }
}

/** Returns the title of a grid: `byte layout (83 bytes, 16 bytes per row)`. */
export function gridTitle(size: number, width = 16): string {
  return `byte layout (${counted(size, "byte")}, ${width} bytes per row)`;
}

/**
 * Returns bytes as text, 16 per row, with column titles and row labels.
 * @param paint colours text by its region; by default, there are no colours
 */
export function renderHexGrid(bytes: Uint8Array, leaves: readonly RegionLeaf[], paint: Paint = (text) => text): string {
  const lines = Array.from(rowsIn(bytes, leaves, 0, bytes.length), (row) => rowLine(row, paint));
  return headLine(bytes) + lines.join("");
}

/** Returns the text of {@link renderHexGrid} line by line, so that a large one needn't fit into memory. */
export function* hexGridLines(
  bytes: Uint8Array,
  root: Node,
  body: "request" | "response" | "body",
  paint: Paint,
): Generator<string> {
  yield headLine(bytes);
  for (let start = 0; start < bytes.length; start += SLICE_BYTES) {
    const end = Math.min(start + SLICE_BYTES, bytes.length);
    const leaves = regionLeaves(root, body, { start, end });
    for (const row of rowsIn(bytes, leaves, start, end)) yield rowLine(row, paint);
  }
}

function headLine(bytes: Uint8Array): string {
  const indent = " ".repeat(offsetDigits(bytes.length));
  const heads = Array.from({ length: TEXT_WIDTH }, (_, i) => ` ${i.toString(16).toUpperCase()}`).join(" ");
  return `${indent}  ${heads}\n`;
}

function rowLine({ label, runs }: GridRow, paint: Paint): string {
  const painted = runs.map(({ cells, leaf }) => paint(cells.join(" "), leaf?.region));
  return `${label}  ${painted.join(" ")}\n`;
}
