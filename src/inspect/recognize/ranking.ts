import type { ByteEdit } from "../../core/wire/index.ts";
import type { PasteFraming } from "../explanation/index.ts";
import type { VersionSource } from "./encoder/explain-fields.ts";
import { possibleFixes, textLength } from "./fixes.ts";
import { findSizeFault, LARGEST_FRAME, priceSizeFault, type SizeFault } from "./frame-size.ts";
import type { Pattern } from "./make-patterns.ts";
import type { Limits, Meter, State } from "./meter.ts";
import type { PricedBytes } from "./priced-bytes.ts";

/** The price of a frame that ends before its size says. */
const TRUNCATED = 6;

/** The search for an encoder tries many readings, so it fits more messages by chance. */
const SEARCHED = 8;
/** Without a size, the first field of a body also passes for a correlation ID, and then seems to be missing. */
const UNSIZED_RESPONSE = 6;
/** The bits that a request saves if its header leaves no doubt. */
const CLEAR_HEADER = 20;
/** If a named message saves this much against unexplained bytes, no other one is repaired. */
const SETTLED = 40;
/** So many messages that nobody has named get that search. */
const MOST_SEARCHED = 3;
/** The bits of the place are added. */
const BROKEN = 20;
const REST = 7;
const MISSING = 5;
/** Logs print only the first bytes. */
const CUT = 12;

/** Candidates that cost this many bits more than the best one are dropped. */
export const MARGIN = 10;
/** The lowest price per byte that any candidate is expected to reach, as a share of the best one's. */
const SHARE_OF_BEST = 0.5;
/** Number of fields that are searched for a fault, back from the place where reading fails. */
const FIELDS_BACK = 48;
/** Maximum number of candidates that are searched for a fault. */
const MOST_BROKEN = 200;
const FEW_BYTES = 1;
/** The least lead of a version that needs fewer repairs. */
const LEAD = 1;
/** In a longer message, a wrong version costs so many bits that the other ones needn't be searched. */
const MAX_COMPARED_BYTES = 1 << 14;

/** The faults with which a message got its rank. */
interface CandidateFaults {
  size?: SizeFault | "truncated" | undefined;
  /** One change with which the bytes fit. */
  edit?: ByteEdit | undefined;
  /** Number of bytes after the message. Negative if bytes are missing at its end, undefined if it can't be read. */
  rest?: number;
}

/** The framings of a request or response. */
export type MessageFraming = Exclude<PasteFraming, "records">;

/** A message that the bytes may be. */
export interface Candidate {
  pattern: Pattern;
  /** The versions, and how rare each one is here. */
  versions: Pattern["versions"];
  /** `no-size-prefix` also stands for a stored message after its version. */
  framing: MessageFraming;
  /** Who has named this message and its version. */
  source: VersionSource | undefined;
  start: State;
  /** The lowest price so far, and the faults that it includes. */
  bits: number;
  faults: CandidateFaults;
  /** The price if reading stops at the best place and the rest is unexplained. */
  broken: number;
}

/** Finds the simplest wrong encoder of a candidate. */
export interface MistakeSearch {
  /** Returns the price of the bytes if that encoder wrote them. */
  price(candidate: Candidate, winningBits: number): number;
  /** Returns undefined if there is no fix. */
  measureFix(candidate: Candidate): FixSize | undefined;
}

/** How much a fix corrects. A mistake needs a repair in each place that has it. */
export interface FixSize {
  mistakeCount: number;
  repairCount: number;
  /** The price of the mistakes. */
  bits: number;
}

function findBest(candidates: readonly Candidate[]): Candidate {
  return candidates.reduce((a, b) => (b.bits < a.bits ? b : a));
}

/** Whether a fix makes fewer repairs than another one, without more or rarer mistakes. */
function isSimpler(fix: FixSize | undefined, other: FixSize): boolean {
  if (!fix) return false;
  return fix.repairCount < other.repairCount && fix.mistakeCount <= other.mistakeCount && fix.bits < other.bits;
}

function copyOf({ next, at, bits, left, classes }: State): State {
  return { next, at, bits, left: left.slice(), classes: classes.slice() };
}

/** Gives each candidate its lowest price. */
export class Ranking {
  readonly #meter: Meter;
  readonly #bytes: PricedBytes;
  /** Length of the input according to the size in its first int32. */
  readonly #claimed: number;
  readonly #search: MistakeSearch;
  #best = Infinity;

  constructor(meter: Meter, bytes: PricedBytes, search: MistakeSearch) {
    this.#search = search;
    this.#meter = meter;
    this.#bytes = bytes;
    this.#claimed = 4 + bytes.int(0, 4);
  }

  /** Whether a message ends where the bytes do. Then it costs less than unexplained bytes. */
  fits(candidate: Candidate): boolean {
    const bits = this.priceIntact(candidate);
    if (bits < Infinity) this.#offer(candidate, Math.min(bits, this.#bytes.rawBits() - MARGIN), { rest: 0 });
    return bits < Infinity;
  }

  /** Returns the price of a message that ends where the bytes do, or else Infinity. */
  priceIntact(candidate: Candidate): number {
    const state = copyOf(candidate.start);
    // Only the start of a very long frame is measured.
    const end = candidate.framing === "frame" ? this.#claimed : this.#bytes.size;
    const isRead = this.#meter.read(candidate.pattern, state, { bits: Infinity, end });
    return isRead && state.at >= this.#bytes.size && state.at <= end ? state.bits : Infinity;
  }

  /** Prices the candidates as they are, then with mistakes, and returns the best ones. */
  run(all: Candidate[]): Candidate[] {
    if (all.length === 0) return [];
    const request = all.find((candidate) => candidate.source === "header" && this.#hasClearHeader(candidate));
    if (request && this.#claimed === this.#bytes.size && this.#withMistakes(request) && this.#isBelievable(request))
      return [request];
    for (const candidate of all.sort((a, b) => a.start.bits - b.start.bits)) this.#asIs(candidate);
    // Start with those that explain most before they fail, so that the others are dropped early.
    const failing = all.sort((a, b) => a.broken - b.broken).slice(0, MOST_BROKEN);
    const explained = this.#listNamed(all).filter((candidate) => this.#withMistakes(candidate));
    const isSettled = explained.includes(findBest(all)) && this.#best < this.#bytes.rawBits() - SETTLED;
    for (const candidate of isSettled ? [] : failing) this.#withFix(candidate);
    const best = findBest(all);
    // One fault mostly explains the bytes so well that more can't do better.
    const isExplained = (best.faults.rest ?? Infinity) <= FEW_BYTES && this.#isBelievable(best);
    if (!best.source && !isExplained)
      for (const candidate of failing.slice(0, MOST_SEARCHED)) this.#withMistakes(candidate);
    this.#compareVersions(all);
    return all.filter(({ bits }) => bits < this.#best + MARGIN);
  }

  /** Prices can prefer a wrong version, because it's common or has fewer unusual values. One with fewer repairs wins. */
  #compareVersions(all: readonly Candidate[]): void {
    const { pattern, framing } = findBest(all);
    const versions = all.filter(
      (other) =>
        other.pattern.name === pattern.name && other.pattern.type === pattern.type && other.framing === framing,
    );
    // A reading is dropped early if its first fields cost most of its bits, as IDs do. But the bytes may be intact in it.
    for (const other of versions) if (other.pattern !== pattern) this.#asIs(other, Infinity);
    const best = findBest(versions);
    if (best.source || this.#bytes.size > MAX_COMPARED_BYTES) return;
    const fix = this.#search.measureFix(best);
    if (!fix || fix.repairCount < 2) return;
    const simpler = versions.filter((other) => isSimpler(this.#search.measureFix(other), fix));
    for (const other of simpler) this.#withMistakes(other);
    if (simpler.length === 0 || findBest(simpler).bits === Infinity) return;
    const shift = Math.min(0, best.bits - LEAD - findBest(simpler).bits);
    for (const other of simpler) this.#keep(other, other.bits + shift, other.faults);
  }

  /** Lists the named candidates that need a search for mistakes, after all were read as they are. */
  #listNamed(all: readonly Candidate[]): Candidate[] {
    const best = findBest(all);
    const isWhole = best.faults.rest === 0 && this.#isBelievable(best);
    if (best.source && (isWhole || best.faults.size === "truncated")) return [best];
    // A response's correlation ID can look like the header of a request.
    const named = all.filter(({ source }) => source && !(isWhole && source === "header"));
    // The searches share their steps, so a frame comes last if its size is far off.
    const isFarOff =
      this.#sizeFault(0) === "is wrong" && Math.abs(this.#claimed - this.#bytes.size) > this.#bytes.size / 2;
    return isFarOff ? named.sort((a, b) => Number(a.framing === "frame") - Number(b.framing === "frame")) : named;
  }

  #isBelievable({ bits }: Candidate): boolean {
    return bits < this.#bytes.rawBits();
  }

  /** Returns whether a wrong encoder explains the bytes. */
  #withMistakes(candidate: Candidate): boolean {
    const bits =
      candidate.start.bits +
      this.#priceDoubt(candidate) +
      this.#search.price(candidate, this.#best - candidate.start.bits);
    this.#keep(candidate, bits, candidate.faults);
    return bits < Infinity;
  }

  #priceDoubt(candidate: Candidate): number {
    if (!candidate.source) return SEARCHED;
    if (candidate.framing === "no-size-prefix" && candidate.pattern.type === "response") return UNSIZED_RESPONSE;
    return candidate.source === "header" && this.#hasClearHeader(candidate) ? -CLEAR_HEADER : 0;
  }

  #hasClearHeader({ start }: Candidate): boolean {
    const clientIdLength = this.#bytes.int(start.at + 4, 2);
    const hasClientId = clientIdLength > 1 && textLength(this.#bytes, start.at + 6) >= clientIdLength;
    // Most correlation IDs begin with the API key of Produce, and a topic's name often follows.
    return hasClientId && this.#bytes.int(start.at - 4, 2) !== 0;
  }

  /** Reads a message without changes. Only its end or size may be wrong. */
  #asIs(candidate: Candidate, margin: number = MARGIN): void {
    const state = copyOf(candidate.start);
    const isRead = this.#meter.read(candidate.pattern, state, this.#limits(candidate, margin), ({ at, bits }) => {
      candidate.broken = Math.min(candidate.broken, bits + this.#bytes.rawBits(at));
    });
    if (isRead) return this.#settle(candidate, state, {});
    const size = candidate.framing === "frame" ? this.#sizeFault(0) : undefined;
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

  #limits({ framing }: Candidate, margin: number): Limits {
    // The last bytes may be missing.
    const end = Math.max(this.#bytes.size, this.#claimed < LARGEST_FRAME ? this.#claimed : 0) + 8;
    return { bits: this.#best + margin, end: framing === "frame" ? end : LARGEST_FRAME };
  }

  /** Prices the end of a message: missing or extra bytes, and a wrong size. */
  #settle(candidate: Candidate, { bits, at }: State, { edit }: CandidateFaults): void {
    const { size } = this.#bytes;
    const added = edit ? edit.insert.length - edit.remove : 0;
    const rest = size - at;
    const isFramed = candidate.framing === "frame";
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
      size: isFramed && unseen !== 0 ? this.#sizeFault(added) : undefined,
      rest,
    });
  }

  /** Describes a wrong size. It is right if it matches the bytes before or after the correction. */
  #sizeFault(added: number): CandidateFaults["size"] {
    return findSizeFault(this.#claimed - 4, [this.#bytes.size - 4, this.#bytes.size - 4 + added]);
  }

  /** Adds the price of its size to a reading. */
  #offer(candidate: Candidate, price: number, faults: CandidateFaults): void {
    const sizeBits =
      faults.size === "truncated" ? TRUNCATED : priceSizeFault(faults.size, this.#claimed - this.#bytes.size);
    this.#keep(candidate, price + sizeBits, faults);
  }

  /** Keeps a reading if it is the candidate's cheapest. */
  #keep(candidate: Candidate, bits: number, faults: CandidateFaults): void {
    if (bits >= candidate.bits) return;
    candidate.bits = bits;
    candidate.faults = faults;
    this.#best = Math.min(this.#best, bits);
    this.#meter.leastShare = Math.max(0.1, (SHARE_OF_BEST * this.#best) / this.#bytes.rawBits());
  }
}
