import type { FieldReading } from "../../../src/inspect/render/index.ts";
import { readingWidth } from "./text-width.ts";

/** A reading under the bytes of a row: where its own bytes are, and what it says. */
export interface Hanging {
  start: number;
  end: number;
  reading: FieldReading;
}

/** Where a reading is: on which line below the bytes, and whether it ends at its bytes' right edge. */
export interface ReadingPlace {
  line: number;
  isRight: boolean;
  /** How many letters of its name have room. An ellipsis follows if the name has more. */
  letters: number;
}

/** The measures of a row in pixels, as the stylesheet has them. */
export interface RowMeasures {
  cell: number;
  /** The gap between the two halves. */
  gap: number;
  /** The stylesheet has as many lines for readings as a row has bytes. */
  bytes: 8 | 16;
  /** How far a reading may reach past the last byte. */
  beyond: number;
}

export const WIDE: RowMeasures = { cell: 33, gap: 8, bytes: 16, beyond: 14 };
/** For the narrowest phones that are common. */
export const NARROW: RowMeasures = { cell: 36, gap: 0, bytes: 8, beyond: 12 };

/** Between the edge of a field and its reading. */
export const INSET = 4;
const MIN_GAP = 3;
/** Browsers can draw a text a few pixels wider. Between readings that grow toward each other, that adds up. */
const FACING_GAP = 10;
const LEADER = 5;
const MIN_LETTERS = 3;

interface Item extends ReadingPlace {
  hanging: Hanging;
  from: number;
  to: number;
  width: number;
}

interface Arrangement {
  items: Item[];
  cost: number;
}

/**
 * Puts each reading on the highest line where it touches no other. On a lower line it hangs on a leader, which crosses
 * nothing. Near the right end of a row, readings may end at their bytes' right edge instead. If a row has
 * no room for that, leaders pass behind the readings above. A name is only shortened if it has room on neither side.
 */
export function placeReadings(
  hangings: readonly Hanging[],
  measures: RowMeasures,
): { lines: number; places: Map<Hanging, ReadingPlace> } {
  const items = hangings.map((hanging) => fitItem(hanging, measures));
  const arranged = bestArrangement(items, measures)?.items ?? stackItems(items);
  return {
    lines: countLines(arranged),
    places: new Map(arranged.map(({ hanging, line, isRight, letters }) => [hanging, { line, isRight, letters }])),
  };
}

/** Returns a name as its place shows it. */
export function shortName(name: string, letters: number): string {
  return name.length > letters ? `${name.slice(0, letters)}…` : name;
}

/** Tries both sides for the last readings of a row. Returns undefined if they fit in no way. */
function bestArrangement(items: readonly Item[], measures: RowMeasures): Arrangement | undefined {
  let best: Arrangement | undefined;
  const free = Math.min(items.length, 4);
  for (let sides = 0; sides < 1 << free; sides++) {
    const placed = items.map((item, i) => ({
      ...item,
      isRight: ((sides >> (items.length - 1 - i)) & 1) === 1 && items.length - i <= free,
    }));
    if (!placed.every((item) => isInRow(item, measures))) continue;
    const lines = arrange(placed, measures.bytes);
    const cost = lines * 100 + placed.reduce((sum, item) => sum + item.line * 3 + (item.isRight ? 400 : 0), 0);
    const isBetter = !best || cost < best.cost;
    if (lines <= measures.bytes && isBetter) best = { items: placed, cost };
    // Nothing is better than all readings directly below their bytes.
    if (sides === 0 && lines === 1) break;
  }
  return best;
}

/** Puts each reading below those that it would touch, even if its leader must pass behind them. */
function stackItems(items: readonly Item[]): readonly Item[] {
  // In this order, readings of the same side cover no leaders.
  const ordered = [...items.filter(({ isRight }) => !isRight).reverse(), ...items.filter(({ isRight }) => isRight)];
  for (const item of ordered) {
    const touched = items.filter((other) => other.line > 0 && !areApart(item, other, 2));
    item.line = touched.length === 0 ? 1 : countLines(touched) + 1;
  }
  return items;
}

/** Finds the most letters of a name, and a side, with which its reading stays in the row. */
function fitItem(hanging: Hanging, measures: RowMeasures): Item {
  for (let letters = hanging.reading[0].length; ; letters--) {
    const item = itemOf(hanging, measures, letters);
    const fitting = [item, { ...item, isRight: true }].find((side) => isInRow(side, measures));
    if (fitting || letters <= MIN_LETTERS) return fitting ?? item;
  }
}

function isInRow({ isRight, from, to, width }: Item, { bytes, cell, gap, beyond }: RowMeasures): boolean {
  return isRight ? to >= width : from + width <= bytes * cell + gap + beyond;
}

function countLines(items: readonly Item[]): number {
  return items.reduce((most, { line }) => Math.max(most, line), 1);
}

function itemOf(hanging: Hanging, { cell, gap, bytes }: RowMeasures, letters: number): Item {
  const [name, value] = hanging.reading;
  const x = (at: number): number => (at % bytes) * cell + (at % bytes >= 8 ? gap : 0);
  return {
    hanging,
    from: x(hanging.start) + INSET,
    to: x(hanging.end - 1) + cell - INSET,
    width: readingWidth([shortName(name, letters), value]),
    isRight: false,
    line: 0,
    letters,
  };
}

/** Gives each reading its line, the highest first, and returns their number. A reading goes below every leader it spans. */
function arrange(items: readonly Item[], maxLines: number): number {
  let left = items.length;
  for (let line = 1; left > 0; line++) {
    if (line > maxLines) return maxLines + 1;
    for (let next = free(items, line); next; next = free(items, line)) {
      next.line = line;
      left--;
    }
  }
  return countLines(items);
}

function free(items: readonly Item[], line: number): Item | undefined {
  return items.find((item) => item.line === 0 && fits(item, line, items));
}

function fits(item: Item, line: number, items: readonly Item[]): boolean {
  const own = boxOf(item, line);
  const anchor = anchorOf(item);
  return items.every((other) => {
    if (other === item) return true;
    const theirs = anchorOf(other);
    if (theirs > own.from - MIN_GAP && theirs < own.to + MIN_GAP) return other.line > 0 && other.line < line;
    if (other.line === 0) return true;
    const box = boxOf(other, other.line);
    if (anchor > box.from - MIN_GAP && anchor < box.to + MIN_GAP) return line < other.line;
    return line !== other.line || areApart(item, other, line);
  });
}

/** Whether two readings have room next to each other on a line. */
function areApart(item: Item, other: Item, line: number): boolean {
  const [box, otherBox] = [boxOf(item, line), boxOf(other, line)];
  const gap = item.isRight === other.isRight ? MIN_GAP : FACING_GAP;
  return box.from >= otherBox.to + gap || otherBox.from >= box.to + gap;
}

/** Where the leader is. */
function anchorOf({ isRight, from, to }: Item): number {
  return isRight ? to : from;
}

function boxOf({ isRight, from, to, width }: Item, line: number): { from: number; to: number } {
  const whole = width + (line > 1 ? LEADER : 0);
  return isRight ? { from: to - whole, to } : { from, to: from + whole };
}
