import type { Catalog } from "../../core/catalog/index.ts";
import type { ByteEdit } from "../../core/wire/index.ts";
import type { Expected } from "../explanation/index.ts";
import { lengthBytes, possibleFixes } from "./fixes.ts";
import type { Pattern } from "./make-patterns.ts";
import { type Limits, Meter, type State } from "./meter.ts";
import { modelOf } from "./model.ts";
import type { PricedBytes } from "./priced-bytes.ts";
import type { FieldSelfCount } from "./self-count-faults.ts";
import type { Step } from "./steps.ts";

/** Prices in bits of the parts before a body, and of mistakes in the size of a frame. */
const FRAMING = { "size and header": 0.6, header: 3, body: 3 };
const SIZE = { "counts itself": 7, "is 0": 7, "is in little-endian order": 8, "is wrong": 12, truncated: 6 };
/** A frame after a request with a size mostly has one too. */
const OTHER_FRAMING = 12;
const OTHER_VERSION = 10;
/** A broker responds in another version about as often as it forgets a field. The bits of the distance are added. */
const OTHER_RESPONSE_VERSION = 5;
/** The lengths of one type count themselves. That is one mistake, however many there are. */
const SELF_COUNT = 7;
/** If a compact string or bytes field seems to count its length, a byte is mostly missing. A batch proves its end. */
const COMPACT_SELF_COUNT = 11;
/** The bits of the place are added. */
const BROKEN = 20;
const REST = 7;
const MISSING = 5;
/** Logs print only the first bytes. */
const CUT = 12;
/** Bits that a message saves if somebody expects its name, direction or version. */
const EXPECTED = { name: 50, direction: 15, version: 18 };

/** Candidates that cost this many bits more than the best one are dropped. */
export const MARGIN = 10;
/** The lowest price per byte that any candidate is expected to reach, as a share of the best one's. */
const SHARE_OF_BEST = 0.5;
/** Number of fields that are searched for a fault, back from the place where reading fails. */
const FIELDS_BACK = 48;
/** Maximum number of candidates that are searched for a fault. */
const MOST_BROKEN = 200;
const LARGEST_FRAME = 1 << 27;
const SMALLEST_FRAME = 8;

/** The mistakes in a message. */
interface CandidateFaults {
  size?: keyof typeof SIZE | undefined;
  /** The change that corrects the bytes. */
  edit?: ByteEdit | undefined;
  lengths?: FieldSelfCount[] | undefined;
  /** Number of bytes after the message. Negative if bytes are missing at its end, undefined if it can't be read. */
  rest?: number;
}

/** A message that the bytes may be. */
export interface Candidate {
  pattern: Pattern;
  /** The versions, and how rare each one is here. */
  versions: Pattern["versions"];
  /** The parts that come before the body; `body` if there are none. */
  framing: keyof typeof FRAMING;
  start: State;
  /** The lowest price so far, and the faults that it includes. */
  bits: number;
  faults: CandidateFaults;
  /** The price if reading stops at the best place and the rest is unexplained. */
  broken: number;
}

/** The message that somebody expects, and the weight of that, up to 1. */
export interface Hint extends Expected {
  trust: number;
  /** Whether the version is that of a request, and the bytes are its response. */
  isOfRequest?: boolean;
  /** Whether the paste says that bytes are left out. */
  isShortened?: boolean | undefined;
}

/**
 * Measures how many bits it takes to explain bytes as each message: how rare it is, how unusual its values are, and what
 * has to be wrong with it. Returns the cheapest ones in order.
 * @param isSized whether the first int32 is exactly the size of the rest. One in four billion other messages starts like that
 */
export function findCandidates(
  catalog: Catalog,
  bytes: PricedBytes,
  isSized: boolean,
  hint: Hint,
  budget: { steps: number },
): Candidate[] {
  const model = modelOf(catalog);
  const search = new Search(new Meter(model, bytes, budget), bytes);
  const all: Candidate[] = [];
  const add = (pattern: Pattern, framing: Candidate["framing"], at: number, own = pattern.versions): void => {
    const versions = hint.name || hint.direction ? own.map((entry) => hinted(hint, pattern, entry)) : own;
    const other = hint.isOfRequest && framing !== "size and header" ? OTHER_FRAMING : 0;
    const bits = FRAMING[framing] + other - Math.log2(versions.reduce((sum, entry) => sum + 2 ** -entry[1], 0));
    const start = { next: framing === "body" ? pattern.body : 0, at, bits, left: [], classes: [] };
    all.push({ pattern, versions, framing, start, bits: Infinity, faults: {}, broken: Infinity });
  };
  const starts = bytes.size < SMALLEST_FRAME ? [0] : isSized ? [4] : [4, 0];
  for (const at of starts) {
    const framing = at === 4 ? "size and header" : "header";
    const api = bytes.size >= at + 8 ? catalog.findApi(bytes.int(at, 2)) : undefined;
    for (const pattern of model.patterns.filter(({ type, name }) => type === "request" && name === api?.name)) {
      const exact = pattern.versions.filter(([version]) => version === bytes.int(at + 2, 2));
      // The version in the header may not match the body.
      const other = OTHER_VERSION + Math.log2(1 + Math.abs(bytes.int(at + 2, 2)));
      add(
        pattern,
        framing,
        at + 4,
        exact.length > 0 ? exact : pattern.versions.map(([version, bits]) => [version, bits + other]),
      );
    }
    for (const pattern of model.patterns)
      if (pattern.type === "response" && bytes.size >= at + 4) add(pattern, framing, at);
  }
  for (const pattern of model.patterns) {
    if (!starts.includes(0) && pattern.name !== hint.name) continue;
    if (pattern.type === "message") add(pattern, "header", 0);
    if (pattern.type !== "message" || pattern.name === hint.name) add(pattern, "body", 0);
  }
  // If a header or the user names a message and it fits, its values don't matter.
  const isNamed = ({ pattern, framing, versions }: Candidate): boolean => {
    const hasHeader = pattern.type === "request" && framing !== "body";
    const isTrusted = hint.isOfRequest ? isSized : hint.trust === 1;
    const isTold = isTrusted && pattern.name === hint.name && pattern.type === (hint.direction ?? pattern.type);
    const named = hasHeader && isSized ? bytes.int(6, 2) : isTold && hint.version;
    return (framing === "size and header") === isSized && versions.some(([version]) => version === named);
  };
  const intact = all.filter((candidate) => isNamed(candidate) && search.fits(candidate));
  return (intact.length > 0 ? intact : search.run(all, hint.isOfRequest ? hint.name : undefined)).sort(
    (a, b) => a.bits - b.bits,
  );
}

function hinted(hint: Hint, { name, type }: Pattern, [version, bits]: [number, number]): [number, number] {
  if (hint.isOfRequest && hint.name === name && type === "response") {
    // It no longer matters how rare the message is.
    const distance = Math.abs(version - hint.version!);
    const other = distance > 0 ? OTHER_RESPONSE_VERSION + Math.log2(distance) : 0;
    return [version, other - hint.trust * (EXPECTED.name + EXPECTED.direction)];
  }
  const named = hint.name === name ? EXPECTED.name + (hint.version === version ? EXPECTED.version : 0) : 0;
  return [version, bits - hint.trust * (named + (hint.direction === type ? EXPECTED.direction : 0))];
}

function copyOf({ next, at, bits, left, classes }: State): State {
  return { next, at, bits, left: left.slice(), classes: classes.slice() };
}

class Search {
  readonly #meter: Meter;
  readonly #bytes: PricedBytes;
  /** Length of the input according to the size in its first int32. */
  readonly #claimed: number;
  #best = Infinity;

  constructor(meter: Meter, bytes: PricedBytes) {
    this.#meter = meter;
    this.#bytes = bytes;
    this.#claimed = 4 + bytes.int(0, 4);
  }

  /** Whether a message ends where the bytes do. Then it costs less than unexplained bytes. */
  fits(candidate: Candidate): boolean {
    const state = copyOf(candidate.start);
    // Only the start of a very long frame is measured.
    const end = candidate.framing === "size and header" ? this.#claimed : this.#bytes.size;
    const isRead = this.#meter.read(candidate.pattern, state, { bits: Infinity, end });
    if (!isRead || state.at < this.#bytes.size || state.at > end) return false;
    this.#offer(candidate, Math.min(state.bits, this.#bytes.rawBits() - MARGIN), { rest: 0 });
    return true;
  }

  /** @param expected the API whose versions are all read to their end. Otherwise a near miss can hide the one that fits */
  run(all: Candidate[], expected: string | undefined): Candidate[] {
    for (const candidate of all.sort((a, b) => a.start.bits - b.start.bits))
      this.#asIs(candidate, candidate.pattern.name === expected ? Infinity : MARGIN);
    // Start with those that explain most before they fail, so that the others are dropped early.
    const failing = all.sort((a, b) => a.broken - b.broken).slice(0, MOST_BROKEN);
    for (const candidate of failing) this.#withFix(candidate);
    return all.filter(({ bits }) => bits < this.#best + MARGIN);
  }

  /** Reads a message without changes. Only its end or size may be wrong. */
  #asIs(candidate: Candidate, margin: number): void {
    const state = copyOf(candidate.start);
    const isRead = this.#meter.read(candidate.pattern, state, this.#limits(candidate, margin), ({ at, bits }) => {
      candidate.broken = Math.min(candidate.broken, bits + this.#bytes.rawBits(at));
    });
    if (isRead) return this.#settle(candidate, state, {});
    const size = candidate.framing === "size and header" ? this.#sizeFault(0) : undefined;
    this.#offer(candidate, candidate.broken + BROKEN + Math.log2(this.#bytes.size), { size });
  }

  /** Looks for a fault inside a message, and for the change that corrects it. */
  #withFix(candidate: Candidate): void {
    const { pattern, start } = candidate;
    const states: State[] = [];
    let count = 0;
    this.#meter.read(pattern, copyOf(start), this.#limits(candidate, 0), (state) => {
      states[count++ % FIELDS_BACK] = copyOf(state);
    });
    const place = Math.log2(Math.max(2, count));
    this.#withSelfCounts(candidate, states, place);
    for (const state of states.sort((a, b) => b.at - a.at)) {
      const limits = this.#limits(candidate, MARGIN / 2);
      const step = this.#meter.stepOf(pattern, state.next);
      const most = limits.bits - this.#meter.leastBits(state);
      for (const { edit, bits } of possibleFixes(this.#bytes, pattern, step, state, place, most)) {
        // The new bytes end where the old ones did, so the rest stays in place.
        const at = edit.at + edit.remove - edit.insert.length;
        const fixed = copyOf({ ...state, at, bits: state.bits + bits });
        const old = this.#bytes.replace(at, edit.insert);
        const isRead = this.#meter.read(pattern, fixed, limits);
        this.#bytes.replace(at, old);
        if (isRead) this.#settle(candidate, fixed, { edit });
      }
    }
  }

  /**
   * Reads a message as if all lengths of a type counted themselves, and as if only one did.
   * @param states those before the last fields that could be read
   */
  #withSelfCounts(candidate: Candidate, states: readonly State[], place: number): void {
    const fields = states.map(({ next, at }) => ({ kind: this.#meter.stepOf(candidate.pattern, next).kind, at }));
    // Other code often writes the header.
    const namesClient = candidate.pattern.type === "request" && candidate.framing !== "body";
    const clientIdAt = candidate.start.at + 4;
    for (const kind of ["records", "bytes", "string"] as const) {
      const own = fields.filter((field) => field.kind === kind);
      if (own.length === 0) continue;
      this.#readSelfCounts(candidate, kind, SELF_COUNT, () => true);
      if (kind === "string" && namesClient)
        this.#readSelfCounts(candidate, kind, SELF_COUNT + 1, (at) => at !== clientIdAt);
      for (const field of own) this.#readSelfCounts(candidate, kind, SELF_COUNT + place, (at) => at === field.at);
    }
  }

  /** @param isChosen whether the length at a position counts itself */
  #readSelfCounts(
    candidate: Candidate,
    of: "records" | "bytes" | "string",
    price: number,
    isChosen: (at: number) => boolean,
  ): void {
    const lengths: FieldSelfCount[] = [];
    const state = copyOf({ ...candidate.start, bits: candidate.start.bits + price });
    const countsItself = ({ kind, size }: Step, at: number): boolean => {
      if (kind !== of || !isChosen(at)) return false;
      const remove = size === 1 ? this.#bytes.uvarintEnd(at) - at : size;
      const got = this.#bytes.length(at, size);
      const expected = got - remove;
      if (expected < 0 || expected > this.#bytes.size) return false;
      if (size === 1 && of !== "records" && lengths.length === 0) state.bits += COMPACT_SELF_COUNT;
      lengths.push({ of, at, expected, got, edit: { at, remove, insert: lengthBytes(size, expected) } });
      return true;
    };
    const isRead = this.#meter.read(candidate.pattern, state, { ...this.#limits(candidate, MARGIN / 2), countsItself });
    if (isRead && lengths.length > 0 && state.at === this.#bytes.size) this.#settle(candidate, state, { lengths });
  }

  #limits({ framing }: Candidate, margin: number): Limits {
    // The last bytes may be missing.
    const end = Math.max(this.#bytes.size, this.#claimed < LARGEST_FRAME ? this.#claimed : 0) + 8;
    return { bits: this.#best + margin, end: framing === "size and header" ? end : LARGEST_FRAME };
  }

  /** Prices the end of a message: missing or extra bytes, and a wrong size. */
  #settle(candidate: Candidate, { bits, at }: State, { edit, lengths }: CandidateFaults): void {
    const { size } = this.#bytes;
    const added = edit ? edit.insert.length - edit.remove : 0;
    const rest = size - at;
    const isFramed = candidate.framing === "size and header";
    const unseen = this.#claimed - added - at;
    if (isFramed && rest < 0 && unseen >= 0 && this.#claimed > size && this.#claimed < LARGEST_FRAME) {
      const price = Math.log2(this.#claimed / size) + Math.log2(1 + unseen);
      this.#offer(candidate, bits + price, { edit, size: "truncated", rest });
    }
    const countBits = Math.log2(1 + Math.abs(rest));
    let price = rest > 0 ? REST + 3 * countBits + this.#bytes.rawBits(at) : 0;
    if (rest < 0) price = Math.min(MISSING + 2 * countBits, isFramed ? Infinity : CUT + countBits);
    this.#offer(candidate, bits + price, {
      edit,
      lengths,
      size: isFramed && unseen !== 0 ? this.#sizeFault(added) : undefined,
      rest,
    });
  }

  /** Describes a wrong size. It is right if it matches the bytes before or after the correction. */
  #sizeFault(added: number): CandidateFaults["size"] {
    const sizes = [this.#bytes.size, this.#bytes.size + added];
    if (sizes.includes(this.#claimed)) return undefined;
    if (sizes.includes(this.#claimed - 4)) return "counts itself";
    if (this.#claimed === 4) return "is 0";
    const littleEndian = [3, 2, 1, 0].reduce((value, at) => value * 256 + (this.#bytes.int(at, 1) & 0xff), 0);
    return sizes.includes(4 + littleEndian) ? "is in little-endian order" : "is wrong";
  }

  /** Keeps a reading if it is the candidate's cheapest. Adds the price of its size. */
  #offer(candidate: Candidate, price: number, faults: CandidateFaults): void {
    let bits = price + (faults.size ? SIZE[faults.size] : 0);
    if (faults.size === "is wrong") bits += Math.log2(1 + Math.abs(this.#claimed - this.#bytes.size));
    if (bits >= candidate.bits) return;
    candidate.bits = bits;
    candidate.faults = faults;
    this.#best = Math.min(this.#best, bits);
    this.#meter.leastShare = Math.max(0.1, (SHARE_OF_BEST * this.#best) / this.#bytes.rawBits());
  }
}
