import type { ByteChange } from "../encoder/change.ts";
import type { StepBudget } from "../encoder/skimmer.ts";
import type { BatchField } from "./batch-fields.ts";
import { type BatchEncoder, type BatchMistake, type BatchWay, defineMistake } from "./batch-ways.ts";
import { RIGHT, WRONG } from "./number-forms.ts";

/** A number as an encoder wrote it. */
export interface WrittenNumber {
  field: BatchField;
  way: BatchWay | undefined;
  at: number;
  end: number;
  /** Undefined if it's missing, and follows from other bytes. */
  value: number | undefined;
  /** The index of its change. A length is only corrected after its content. */
  changeIndex: number;
}

/** One reading of a batch as the work of an encoder. */
export interface BatchTrial {
  encoder: BatchEncoder;
  budget: StepBudget;
  /** Those of the encoder, and the wrong values that were found. */
  mistakes: Set<BatchMistake>;
  /** What more mistakes may cost. The trial has failed if it's negative. */
  priceLeft: number;
}

const STEPS_PER_NUMBER = 3;
/** With zigzag, a larger number would lose its last bits. */
const MAX_EXACT_BITS = 53;
const NO_BYTES = new Uint8Array(0);
const OVERLONG = defineMistake("The varints in a record end in a needless 00.", "Stop when no bits are left.", 1);

/** Starts a trial whose mistakes may have a total price. */
export function startTrial(encoder: BatchEncoder, maxPrice: number, budget: StepBudget): BatchTrial {
  const priceLeft = encoder.reduce((left, { price }) => left - price, maxPrice);
  return { encoder, budget, mistakes: new Set(encoder), priceLeft };
}

/** Reads numbers as the encoder of a trial writes them, and collects the changes that correct them. */
export class BatchFieldReader {
  readonly bytes: Uint8Array;
  readonly end: number;
  readonly trial: BatchTrial;
  readonly changes: ByteChange[] = [];
  at: number;
  /** How many bytes the corrected numbers add. */
  growth = 0;
  /** The wrong ways that apply to the next numbers. */
  ways: BatchEncoder;

  constructor(bytes: Uint8Array, start: number, end: number, trial: BatchTrial) {
    this.bytes = bytes;
    this.at = start;
    this.end = end;
    this.trial = trial;
    this.ways = trial.encoder;
  }

  /** Whether the encoder can have written the bytes so far. */
  get fits(): boolean {
    return this.trial.priceLeft >= 0;
  }

  /** Fails the trial unless a condition holds. */
  require(condition: boolean): void {
    if (!condition) this.trial.priceLeft = -1;
  }

  /** Reads a number. Call {@link settle} when you know its right value, for later numbers first. */
  read(field: BatchField): WrittenNumber {
    const { at, trial } = this;
    const way = this.ways.find(({ fields }) => fields.includes(field));
    const form = way?.form ?? field.form ?? WRONG.missing;
    const value = form === WRONG.missing ? field.madeUp : form.read(this);
    trial.budget.steps -= STEPS_PER_NUMBER;
    this.require(this.at <= this.end && !Number.isNaN(value) && trial.budget.steps > 0);
    return { field, way, at, end: this.at, value, changeIndex: this.changes.length };
  }

  /** Reads a number that keeps its value. */
  copy(field: BatchField): number {
    const written = this.read(field);
    this.settle(written, written.value!);
    return written.value!;
  }

  /**
   * Passes over a length and its bytes.
   * @param nullMistake set if they can't be null
   */
  copyBytes(field: BatchField, nullMistake?: BatchMistake): void {
    const written = this.read(field);
    const length = written.value!;
    this.settle(written, nullMistake && length === -1 ? 0 : length, nullMistake);
    // Kafka reads each negative length as null, but a wrong encoder that needs this fits by chance.
    this.require(length >= -1 || (!nullMistake && this.trial.encoder.length === 0));
    if (length > 0) this.at += length;
    this.require(this.at <= this.end);
  }

  /**
   * Gives a number its right form and value.
   * @param mistake the reason for another value, unless that only follows from other changes
   */
  settle(written: WrittenNumber, value: number, mistake?: BatchMistake): void {
    const { field, way, at, end, changeIndex } = written;
    const isSame = value === written.value;
    const cause = (isSame ? undefined : mistake) ?? way ?? (this.#isOverlong(written) ? OVERLONG : undefined);
    if (isSame && !cause) return;
    this.require(Math.abs(value) < 2 ** (Math.min(field.form?.bits ?? Infinity, MAX_EXACT_BITS) - 1));
    // Any bytes would fit a number that has both a wrong form and a wrong value.
    if (way?.fields.length === 1 && written.value !== undefined) this.require(cause === way);
    const blamed = written.value === undefined ? way : cause;
    if (blamed) this.#charge(blamed);
    if (!this.fits) return;
    const insert = field.form?.write(value) ?? NO_BYTES;
    if (this.#hasBytes(written, insert)) return;
    const onlyFollows =
      !isSame && blamed === way && end > at && this.#hasBytes(written, field.form!.write(written.value!));
    this.trial.budget.steps -= STEPS_PER_NUMBER;
    this.growth += insert.length - (end - at);
    this.changes.splice(changeIndex, 0, {
      at,
      remove: end - at,
      insert,
      mistake: onlyFollows ? undefined : blamed?.text,
    });
  }

  #hasBytes({ at, end }: WrittenNumber, bytes: Uint8Array): boolean {
    return bytes.length === end - at && bytes.every((byte, index) => byte === this.bytes[at + index]);
  }

  #charge(mistake: BatchMistake): void {
    if (!this.trial.mistakes.has(mistake)) this.trial.priceLeft -= mistake.price;
    this.trial.mistakes.add(mistake);
  }

  /** Kafka reads such a varint, so it only counts in an encoder that is wrong anyway. */
  #isOverlong({ field: { form }, at, end }: WrittenNumber): boolean {
    const isVarint = form === RIGHT.varint || form === RIGHT.varlong;
    return isVarint && end - at > 1 && this.bytes[end - 1] === 0 && this.trial.encoder.length > 0;
  }
}
