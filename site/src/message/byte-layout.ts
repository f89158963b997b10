import { kindOf, type Node } from "../../../src/core/trace/index.ts";
import {
  bytesCount,
  type FieldReading,
  formatOffset,
  offsetDigits,
  type Region,
  type RegionLeaf,
  readingOf,
} from "../../../src/inspect/render/index.ts";
import { escapeHtml } from "../lib/html.ts";
import { digitsHtml } from "./digits.ts";
import { type Hanging, INSET, NARROW, placeReadings, type ReadingPlace, WIDE } from "./place-readings.ts";
import { readingWidth } from "./text-width.ts";
import { leafAfter, type Traced } from "./traced.ts";

/** Rows that are closed at first. Both ends are offsets of rows. */
export interface Fold {
  start: number;
  end: number;
  /** What they hold: `Record[1] to Record[10]`. */
  title: string;
}

/** What a byte layout marks. */
export interface LayoutMarks {
  /** The selected leaf. */
  selected?: Node | undefined;
  /** Where bytes are wrong. */
  wrong?: ((node: Node) => boolean) | undefined;
  /** Which leaves an edit changed. */
  changed?: ((node: Node) => boolean) | undefined;
  folds?: readonly Fold[];
}

/** Bytes in a row, and in each of its halves. */
export const ROW = 16;
export const HALF = 8;

const headsOf = (digits: string): string => `<span>${[...digits].map((digit) => `<i>${digit}</i>`).join("")}</span>`;
/** The columns' numbers. */
export const HEADS: string = `<div class="heads" aria-hidden="true">${headsOf("01234567")}${headsOf("89ABCDEF")}</div>`;

/** The bytes of one leaf in a half row. */
export interface Run {
  leaf: RegionLeaf;
  start: number;
  end: number;
  reading: FieldReading | undefined;
}

/** A message's bytes as HTML: sixteen a row in two halves, each field's name and value under its bytes. */
export function byteLayoutHtml(message: Traced, marks: LayoutMarks = {}): string {
  let html = HEADS;
  let at = 0;
  for (const fold of marks.folds ?? []) {
    html += layoutRowsHtml(message, at, fold.start, marks) + foldHtml(message, fold, marks);
    at = fold.end;
  }
  return `<div class="layout">${html}${layoutRowsHtml(message, at, message.bytes.length, marks)}</div>`;
}

function foldHtml(message: Traced, { start, end, title }: Fold, marks: LayoutMarks): string {
  const count = (end - start) / ROW;
  const at = formatOffset(start, offsetDigits(message.bytes.length));
  const summary = `<summary><span class="at">${at}</span><span>${escapeHtml(title)}</span><small>${count} rows</small></summary>`;
  return `<details class="fold">${summary}${layoutRowsHtml(message, start, end, marks)}</details>`;
}

/** The rows of a range that begins with a row. */
export function layoutRowsHtml(message: Traced, from: number, to: number, marks: LayoutMarks = {}): string {
  const halves = runsOf(message, from, to);
  const digits = offsetDigits(message.bytes.length);
  let html = "";
  for (let i = 0; i < halves.length; i += 2) {
    const row = halves.slice(i, i + 2);
    const { lines, places } = placed(row.flat(), WIDE);
    const parts = row.map((runs, j) =>
      halfHtml(message, runs, formatOffset(from + (i + j) * HALF, digits), j === 0, places, marks),
    );
    html += `<div class="row${lines > 1 ? ` n${lines}` : ""}">${parts.join("")}</div>\n`;
  }
  return html;
}

/** Finds a place for each reading of a row. */
export function placed(runs: readonly Run[], measures: typeof WIDE): ReturnType<typeof placeReadings> {
  return placeReadings(
    runs.filter((run): run is Run & Hanging => run.reading !== undefined),
    measures,
  );
}

function halfHtml(
  message: Traced,
  runs: readonly Run[],
  offset: string,
  isFirst: boolean,
  wide: ReadonlyMap<Hanging, ReadingPlace>,
  marks: LayoutMarks,
): string {
  const narrow = placed(runs, NARROW);
  const fields = runs.map((run) => {
    const { leaf, start, end, reading } = run;
    const { node, region } = leaf;
    const classes = ["f", region, `w${end - start}`, ...markClasses(node, end, marks)].join(" ");
    const under = reading ? readingHtml(reading, wide.get(run as Hanging), narrow.places.get(run as Hanging)) : "";
    const bytes = digitsHtml(message.bytes.subarray(start, end));
    return `<span class="${classes}" data-a="${node.start}" data-e="${node.end}">${bytes} ${under}</span>`;
  });
  const lines = narrow.lines > 1 ? ` k${narrow.lines}` : "";
  const label = isFirst ? `><small>${offset}</small>` : ` data-o="${offset}">`;
  return `<span class="half${lines}"${label}${fields.join("")}</span>`;
}

function markClasses(node: Node, end: number, { selected, wrong, changed }: LayoutMarks): string[] {
  const classes: string[] = [];
  if (end < node.end) classes.push("on");
  if (node === selected) classes.push("lit");
  if (wrong?.(node)) classes.push("bad");
  if (changed?.(node)) classes.push("new");
  return classes;
}

/** A place has a line and a side for wide rows, and others for a phone. */
function readingHtml([name, value]: FieldReading, wide?: ReadingPlace, narrow?: ReadingPlace): string {
  const classes = ["r"];
  if (wide && wide.line > 1) classes.push(`l${wide.line}`);
  if (wide?.isRight) classes.push("rt");
  if (narrow && narrow.line > 1) classes.push(`m${narrow.line}`);
  if (narrow?.isRight) classes.push("mr");
  return `<i class="${classes.join(" ")}">${nameHtml(name, wide?.letters, narrow?.letters)}<b>${escapeHtml(value)}</b></i>`;
}

/** A name and the space after it. The stylesheet replaces the letters that have no room with an ellipsis. */
function nameHtml(name: string, wideLetters = name.length, narrowLetters = name.length): string {
  const letters = Math.min(wideLetters, narrowLetters);
  if (name.length <= letters) return `${escapeHtml(name)} `;
  const where = name.length > wideLetters ? "tail" : "mtail";
  return `${escapeHtml(name.slice(0, letters))}<span class="${where}">${escapeHtml(name.slice(letters))} </span>`;
}

/** The bytes of each leaf in each half row. One run of a leaf has its reading. */
export function runsOf(message: Traced, from: number, to: number): Run[][] {
  const { leaves } = message;
  const halves: Run[][] = Array.from({ length: Math.ceil((to - from) / HALF) }, () => []);
  let previous: { key: string; run: Run; value: string; count: number } | undefined;
  for (let i = leafAfter(leaves, from); i < leaves.length && leaves[i]!.node.start < to; i++) {
    const leaf = leaves[i]!;
    const { node } = leaf;
    const own = halfRuns(leaf, from, to);
    for (const run of own) halves[(run.start - from) >> 3]!.push(run);
    const reading = readWithUnit(node, message.parents.get(node));
    const isByte = node.end - node.start === 1;
    const [first] = own;
    if (previous && isByte && previous.key === reading.join() && previous.run.start >> 3 === first!.start >> 3) {
      // Neighbours that say the same share a reading: `tags 0 ×3`.
      previous.run.reading = [reading[0], `${previous.value} ×${++previous.count}`];
      continue;
    }
    const run = runFor(reading, own);
    run.reading = shortened(reading, Math.max(width(run), roomFor(node.end - node.start)) - 2 * INSET);
    previous = isByte ? { key: reading.join(), run, value: reading[1], count: 1 } : undefined;
  }
  return halves;
}

/** Without its unit, a length reads as a count: `Records 110`. */
function readWithUnit(node: Node, parent: Node | undefined): FieldReading {
  const [name, value] = readingOf(node, parent);
  const content = kindOf(node) === "length" ? parent?.value : undefined;
  return [name, content instanceof Uint8Array ? bytesCount(content.length) : value];
}

function halfRuns(leaf: RegionLeaf, from: number, to: number): Run[] {
  const runs: Run[] = [];
  const last = Math.min(leaf.node.end, to);
  for (let start = Math.max(leaf.node.start, from); start < last;) {
    const end = Math.min(last, (start >> 3) * HALF + HALF);
    runs.push({ leaf, start, end, reading: undefined });
    start = end;
  }
  return runs;
}

/** The first run that is wide enough, or the widest one. */
function runFor(reading: FieldReading, runs: readonly Run[]): Run {
  const needed = readingWidth(reading) + 2 * INSET;
  return runs.find((run) => width(run) >= needed) ?? runs.reduce((a, b) => (width(b) > width(a) ? b : a));
}

function width({ start, end }: Run): number {
  return (end - start) * WIDE.cell;
}

/** How wide the reading of a field may be, even if its bytes are narrower. */
function roomFor(size: number): number {
  if (size < 8) return 170;
  return size < 16 ? 232 : 270;
}

function shortened([name, value]: FieldReading, room: number): FieldReading {
  let short = value.length > 60 ? `${value.slice(0, 60)}…` : value;
  while (readingWidth([name, short]) > room && short.length > 6) short = `${short.slice(0, -2)}…`;
  return [name, short];
}

/** The regions that occur in a message. */
export function regionsIn({ leaves }: Traced): Set<Region> {
  return new Set(leaves.map(({ region }) => region));
}
