import type { Field, LengthForm, List } from "./field.ts";
import { MISTAKES, type Mistake, readRight, type Taken } from "./mistakes.ts";
import { fixed, hexBytes, numberIn } from "./numbers.ts";

/** A field as the reader wrote it. */
export interface Piece {
  field: Field;
  start: number;
  end: number;
}

/** A mistake in the bytes that a reader wrote, and its place. */
export interface Marking {
  kind: "right" | "incomplete" | "wrong";
  /** What to do, in a sentence or two. */
  text: string;
  /** The fields before the mistake. */
  pieces: readonly Piece[];
  /** The wrong bytes; empty if something is missing. */
  start: number;
  end: number;
  /** What belongs there, if that can be said. */
  expected?: readonly number[];
}

/** Fields that are still to be read. */
interface Rest {
  field: Field;
  next: Rest | undefined;
  /** The best way to read on, by position. */
  known: Map<number, Way>;
  /** Of a list: what follows its count, by the number of elements. */
  lists: Map<number, Rest | undefined>;
}

/** A way to read the bytes from a position on. The best one has the fewest and most common mistakes. */
interface Way {
  cost: number;
  /** The next field; undefined at the end. */
  piece?: Piece;
  mistake?: Mistake | undefined;
  taken?: Taken;
  next?: Way;
  /** The field at which the bytes end, if that is too early. */
  missing?: Field;
}

/** The cost of an end that comes too early, or too late. */
const EARLY = 0.5;
const LATE = 1;

/** Checks bytes that a reader wrote, and finds the first mistake. */
export function check(fields: readonly Field[], bytes: readonly number[]): Marking {
  // If the size fits, the reader thinks that the message is complete.
  const isFinished = fields[0]?.form === "size" && bytes.length > 4 && numberIn(bytes.slice(0, 4)) === bytes.length - 4;
  const pieces: Piece[] = [];
  let way = bestWay(restOf(fields, undefined), bytes, 0, isFinished);
  while (way.piece && !way.mistake) {
    pieces.push(way.piece);
    way = way.next!;
  }
  const { piece, mistake, taken, missing } = way;
  if (piece && mistake) {
    const { field, start } = piece;
    const { size, instead } = taken!.wrong ?? { size: piece.end - start, instead: field.hex && hexBytes(field.hex) };
    return { ...wrong(mistake.says(field), pieces, start, start + size), ...(instead ? { expected: instead } : {}) };
  }
  const end = pieces.at(-1)?.end ?? 0;
  if (missing) {
    const text = `Right so far. Next: ${missing.name}.`;
    return { kind: "incomplete", text, pieces, start: end, end: bytes.length };
  }
  if (end < bytes.length) return wrong("The message ends before this byte.", pieces, end, bytes.length);
  return checkMeaning(fields, bytes, pieces);
}

function wrong(text: string, pieces: readonly Piece[], start: number, end: number): Marking {
  return { kind: "wrong", text, pieces, start, end };
}

function restOf(fields: readonly Field[], after: Rest | undefined): Rest | undefined {
  return fields.reduceRight<Rest | undefined>(
    (next, field) => ({ field, next, known: new Map(), lists: new Map() }),
    after,
  );
}

function bestWay(rest: Rest | undefined, bytes: readonly number[], at: number, isFinished: boolean): Way {
  if (!rest) return { cost: at < bytes.length ? LATE : 0 };
  const known = rest.known.get(at);
  if (known) return known;
  const { field } = rest;
  const right = readRight(field, bytes, at);
  const options: [Taken | undefined, Mistake?][] = [[right]];
  let best: Way = { cost: Number.POSITIVE_INFINITY };
  if (!right && !isFinished && isCutOff(field, bytes.slice(at))) best = { cost: EARLY, missing: field };
  for (const mistake of MISTAKES) options.push([mistake.read(field, bytes, at), mistake]);
  for (const [taken, mistake] of options) {
    const cost = mistake?.cost ?? 0;
    if (!taken || cost > best.cost) continue;
    const next = bestWay(after(rest, taken), bytes, at + taken.size, isFinished);
    const total = cost + next.cost;
    // Of two mistakes that explain the same, the first one is more likely.
    if (total > best.cost || (total === best.cost && (!mistake || best.mistake))) continue;
    best = { cost: total, piece: { field, start: at, end: at + taken.size }, mistake, taken, next };
  }
  rest.known.set(at, best);
  return best;
}

/** What follows a field: of a list, its elements first. */
function after({ field, next, lists }: Rest, { count = 0 }: Taken): Rest | undefined {
  if (field.form !== "list") return next;
  if (!lists.has(count)) lists.set(count, count === 0 ? next : restOf(Array(count).fill(field.element).flat(), next));
  return lists.get(count);
}

/** Whether bytes end inside a field, and are right up to there. */
function isCutOff({ hex, ...field }: Field, rest: readonly number[]): boolean {
  if (rest.length === 0) return true;
  // With enough bytes after them, they would be right. Null goes on with ff.
  if (hex === undefined) return [0, 0xff].some((byte) => readRight(field, [...rest, ...Array(300).fill(byte)], 0));
  const right = hexBytes(hex);
  return rest.length < right.length && rest.every((byte, i) => byte === right[i]);
}

/** Everything can be read. Is it also what was asked for? */
function checkMeaning(fields: readonly Field[], bytes: readonly number[], pieces: readonly Piece[]): Marking {
  const numberOf = ({ start, end }: Piece): number => numberIn(bytes.slice(start, end));
  const size = pieces.find(({ field }) => field.form === "size");
  if (size && numberOf(size) !== bytes.length - 4) {
    const isWhole = numberOf(size) === bytes.length;
    const text = isWhole
      ? "The size doesn't count its own four bytes."
      : `${bytes.length - 4} bytes follow. Fill in the size when you have the rest.`;
    return { ...wrong(text, [], size.start, size.end), expected: fixed(bytes.length - 4, 4) };
  }
  for (const [i, { field, start, end }] of pieces.entries()) {
    if (field.form !== "text" || !field.rule) continue;
    if (!new RegExp(field.rule.pattern).test(textIn(bytes.slice(start, end), field.length)))
      return wrong(field.rule.says, pieces.slice(0, i), start, end);
  }
  for (const field of fields) {
    if (field.form !== "list") continue;
    const problem = checkList(field, pieces, numberOf);
    if (problem) return problem;
  }
  return { kind: "right", text: "", pieces, start: bytes.length, end: bytes.length };
}

function textIn(bytes: readonly number[], length: LengthForm): string {
  const start = length === "int16" ? 2 : length === "int32" ? 4 : bytes.findIndex((byte) => byte < 0x80) + 1;
  return new TextDecoder("latin1").decode(Uint8Array.from(bytes.slice(start)));
}

function checkList(
  list: List & Field,
  pieces: readonly Piece[],
  numberOf: (piece: Piece) => number,
): Marking | undefined {
  const first = pieces.findIndex(({ field }) => field === list);
  const inside = pieces.filter(({ field }) => list.element.includes(field));
  const elements = Array.from({ length: inside.length / list.element.length }, (_, i) =>
    inside.slice(i * list.element.length, (i + 1) * list.element.length),
  );
  const named = (element: readonly Piece[], name: string): Piece => element.find(({ field }) => field.name === name)!;
  for (const element of elements) {
    const [low, high] = list.range.map((name) => named(element, name)) as [Piece, Piece];
    if (numberOf(low) > numberOf(high)) {
      const text = `${high.field.name} can't be less than ${low.field.name}.`;
      return wrong(text, pieces.slice(0, pieces.indexOf(high)), high.start, high.end);
    }
  }
  const wanted = Object.entries(list.includes);
  if (elements.some((element) => wanted.every(([name, value]) => numberOf(named(element, name)) === value)))
    return undefined;
  const { start, end } = pieces[first]!;
  const text = `The list lacks an element with ${wanted.map(([name, value]) => `${name} ${value}`).join(", ")}.`;
  return wrong(text, pieces.slice(0, first), start, end);
}
