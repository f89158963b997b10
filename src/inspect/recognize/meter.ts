import { classOf, classOf64, openBits } from "./classes.ts";
import type { Pattern } from "./make-patterns.ts";
import type { PriceModel } from "./model.ts";
import { CRC_BITS, type PricedBytes } from "./priced-bytes.ts";
import type { Step } from "./steps.ts";

/** State of a reading: the next step, the position, the bits so far, and the elements left in each open array. */
export interface State {
  next: number;
  at: number;
  bits: number;
  left: number[];
  /** The class of the number that each step read last. */
  classes: number[];
}

/** Limits of a reading: its highest price, and the last position where the message can end. */
export interface Limits {
  bits: number;
  end: number;
}

const KNOWN_TAG = 5;
const UNKNOWN_TAG = 23;
const WRONG_TAG_SIZE = 12;
const OVERLONG = 15;
/** The most common error of an API, and what an error that the API never returns adds to the price of its number. */
const USUAL_ERROR = 4;
const OTHER_ERROR = 7;
/** The highest price of empty records in a response. Many fetches get none, but the recordings lack them. */
const NO_RECORDS = 10;
/** Starting a reading takes as long as this many steps. */
const START_STEPS = 10;

/** Measures how many bits it takes to explain bytes as a pattern. It creates no values and no trace. */
export class Meter {
  readonly #model: PriceModel;
  readonly #bytes: PricedBytes;
  readonly #budget: { steps: number };
  /** The lowest price that any pattern is expected to reach, as a share of that of unexplained bytes. */
  leastShare: number = 0.1;

  constructor(model: PriceModel, bytes: PricedBytes, budget: { steps: number }) {
    this.#model = model;
    this.#bytes = bytes;
    this.#budget = budget;
  }

  stepOf(pattern: Pattern, index: number): Step {
    return this.#model.steps[pattern.steps[index]!]!;
  }

  /** The lowest price that a reading is expected to reach. */
  leastBits({ at, bits }: State): number {
    return bits + this.leastShare * this.#bytes.rawBits(at);
  }

  /**
   * Moves a state to the end of a pattern. If bytes are missing, that is the earliest possible end.
   * @param visit called before every step
   * @returns false if the bytes can't be read like this within the limits
   */
  read(pattern: Pattern, state: State, limits: Limits, visit?: (state: State) => void): boolean {
    this.#budget.steps -= START_STEPS;
    for (;;) {
      const step = this.stepOf(pattern, state.next);
      if (this.leastBits(state) > limits.bits || --this.#budget.steps < 0) return false;
      if (step.kind === "end") return true;
      const hasBytes = state.at < this.#bytes.size;
      if (step.kind === "next") {
        if (--state.left[state.left.length - 1]! > 0 && hasBytes) state.next -= step.span + 1;
        else state.at += state.left.pop()! * step.value;
      } else if (hasBytes) {
        visit?.(state);
        const start = state.at;
        const bits = this.#take(pattern, step, state, limits);
        // No number or string explains the bytes of a batch, which would have to look like one by chance.
        const isMisread =
          step.kind !== "records" && step.kind !== "bytes" && this.#bytes.overlapsBatch(start, state.at);
        state.bits += isMisread ? Math.max(bits, this.#bytes.rawBits(start, state.at)) + CRC_BITS : bits;
      } else {
        state.at += step.size;
        state.next += step.span;
      }
      state.next++;
      if (state.bits === Infinity) return false;
    }
  }

  /** Reads one step, and returns its price. */
  #take(pattern: Pattern, step: Step, state: State, limits: Limits): number {
    const { kind, size, name, span, value, nullable } = step;
    const bytes = this.#bytes;
    const { prices } = this.#model;
    const { at, next } = state;
    const id = pattern.steps[next]!;
    state.at += size;
    switch (kind) {
      case "constant":
        return bytes.int(at, size) === value ? 0 : Infinity;
      case "uuid":
        return bytes.uuidBits(at);
      case "option":
        if (bytes.int(at, 1) <= 0) state.next += span;
        return prices.ofNumber(id, classOf(bytes.int(at, 1)));
      case "tags": {
        const count = bytes.uvarint(at);
        state.at = bytes.uvarintEnd(at);
        state.next += span;
        return prices.ofNumber(id, classOf(count)) + this.#tags(pattern, next + 1, count, state, limits);
      }
      case "array":
      case "string":
      case "bytes":
      case "records": {
        if (size === 1) state.at = bytes.uvarintEnd(at);
        const start = state.at;
        const length = bytes.length(at, size);
        if (length < (nullable ? -1 : 0) || length * (value || 1) > limits.end - start) return Infinity;
        const isOverlong = start > at + size && bytes.int(start - 1, 1) === 0;
        const bits = prices.ofNumber(id, classOf(length)) + (isOverlong ? OVERLONG : 0);
        if (kind === "array" && length > 0) state.left.push(length);
        else state.next += span;
        if (kind === "records" && length === 0 && pattern.type === "response") return Math.min(bits, NO_RECORDS);
        if (kind === "array" || length <= 0) return bits;
        state.at += length;
        if (kind === "string") return bits + bytes.textBits(start, state.at);
        if (span > 0) return bits + this.#content(pattern, next + 1, start, state.at, 0);
        return bits + bytes.rawBits(start, state.at) + (kind === "records" ? bytes.batchBits(start, length) : 0);
      }
    }
    const number = bytes.int(at, Math.min(size, 4)) & (kind === "uint16" ? 0xffff : -1);
    const isError = number !== 0 && name === "ErrorCode";
    const rank = isError ? pattern.errors.indexOf(number) : -1;
    if (rank >= 0) return USUAL_ERROR + Math.log2(1 + rank);
    const own = size === 8 ? classOf64(number, bytes.int(at + 4, 4)) : classOf(number);
    const alone = prices.ofNumber(id, own) + (isError ? OTHER_ERROR : 0);
    // The elements of an array are alike, however unusual the first one is.
    const bits = Math.min(alone, state.classes[next] === own ? 1 + openBits(own, size) : Infinity);
    if (state.left.length > 0) state.classes[next] = own;
    // A truncated number costs no more than its remaining bytes.
    return state.at > bytes.size ? Math.min(bits, 1 + bytes.rawBits(at)) : bits;
  }

  /** Reads tagged fields. The steps of the known ones are those from `first` to the state's. */
  #tags(pattern: Pattern, first: number, count: number, state: State, limits: Limits): number {
    const bytes = this.#bytes;
    let bits = 0;
    let left = count;
    for (let last = -1; left > 0 && state.at < bytes.size; left--) {
      const tag = bytes.uvarint(state.at);
      const sizeAt = bytes.uvarintEnd(state.at);
      const start = bytes.uvarintEnd(sizeAt);
      state.at = start + bytes.uvarint(sizeAt);
      if (tag <= last || state.at > limits.end || --this.#budget.steps < 0) return Infinity;
      last = tag;
      let field = first;
      while (field <= state.next && this.stepOf(pattern, field).value !== tag)
        field += 1 + this.stepOf(pattern, field).span;
      const sizeBits = Math.log2(1 + state.at - start);
      if (field > state.next) bits += UNKNOWN_TAG + Math.log2(1 + tag) + sizeBits + bytes.rawBits(start, state.at);
      else bits += KNOWN_TAG + this.#content(pattern, field + 1, start, state.at, WRONG_TAG_SIZE + sizeBits);
    }
    state.at += 2 * left;
    return bits;
  }

  /** The price of bytes that should hold the steps from `next` on. It's `misfit` more if they don't end together. */
  #content(pattern: Pattern, next: number, at: number, end: number, misfit: number): number {
    const inner = { next, at, bits: 0, left: [], classes: [] };
    const raw = misfit + this.#bytes.rawBits(at, end);
    if (!this.read(pattern, inner, { bits: Infinity, end }) || inner.at > end) return raw;
    return Math.min(raw, inner.bits + (inner.at < end ? misfit + this.#bytes.rawBits(inner.at, end) : 0));
  }
}
