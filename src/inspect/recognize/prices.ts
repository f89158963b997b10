import { CLASSES, KIND_SIZES, kindOfByte, openBits } from "./classes.ts";
import type { Step } from "./steps.ts";

type Counts = Readonly<Record<string, Readonly<Record<string, number>>>>;

/** Statistics of recorded frames: `catalog/traffic.json`. */
export interface Traffic {
  /** How many frames had an API and a version. */
  apis: Counts;
  /** How many numbers were of a class, for each of {@link groupsOf}. */
  values: Counts;
  /** How often strings have each character of ASCII. */
  characters: readonly number[];
  /** How often a byte of a kind follows one of another, as a table of 5 by 5. */
  bytePairs: readonly number[];
}

/** Weight of the wider group of fields: a count, and a share for each of {@link groupsOf}. Recordings are small. */
const SIMILAR = 3;
const SHARES = [0.1, 0.2, 0.1];
/** Recordings are tests, so they say little about how common an API is: its count is flattened, and unseen APIs have some. */
const FLATTENED = 0.6;
const UNSEEN_API = 1.5;
/** Other clients use other versions, so each one has this share of its API's count. */
const ANY_VERSION = 0.1;
/** The bits of a message that is neither a request nor a response. */
const STORED_MESSAGE = 14;
/** Subscriptions and assignments. Clients write these themselves, so people ask about them. */
const MEMBER_MESSAGE = 6;
const UNUSUAL_CHARACTER = 20;
/** After this many equal bytes, another one costs almost nothing. */
const RUN = 12;
const RUN_BITS = 0.01;
/** After this many visible characters, the next one costs as much as in a string. So no string saves more by being longer. */
const LONG_TEXT = 128;
/** The chance that random bytes, such as compressed ones, start or end at a byte. */
const SWITCH = 0.0001;
/** The kind of visible characters. */
const TEXT = 1;

/** Groups of fields with similar numbers, the widest first: the same type, the same last word, the same name. */
export function groupsOf(kind: string, name: string): string[] {
  return [kind, `${kind} *${/[A-Z][^A-Z]*$/.exec(name) ?? ""}`, `${kind} ${name}`];
}

/** Whether a message is the subscription or the assignment of a consumer. */
export function isMember(name: string): boolean {
  return name.startsWith("ConsumerProtocol");
}

/** How rare an API or a stored message is at one of its versions. */
export function messageBits(
  { apis }: Traffic,
  type: string,
  name: string,
  version: number,
  versions: readonly number[],
): number {
  if (type === "message") return (isMember(name) ? MEMBER_MESSAGE : STORED_MESSAGE) + Math.log2(versions.length);
  const ofApi = (api: string): number => sum(Object.values(apis[api] ?? {})) ** FLATTENED;
  const ofVersion = (own: number): number => (apis[name]?.[own] ?? 0) ** FLATTENED + 1 + ANY_VERSION * ofApi(name);
  const chance = (ofApi(name) + UNSEEN_API) / (sum(Object.keys(apis).map(ofApi)) + 100 * UNSEEN_API);
  return 1 - Math.log2((chance * ofVersion(version)) / sum(versions.map(ofVersion)));
}

/** Prices in bits: the fewer, the more common. A price is -log2 of a probability. */
export class Prices {
  readonly #values: Counts;
  readonly #steps: readonly Step[];
  /** Prices of numbers by step and class; 0 until one is needed. */
  readonly #numbers: Float32Array;
  /** Chances of a character in a string, and of a byte after one of a kind. */
  readonly #characters: readonly number[];
  readonly #pairs: readonly number[];

  constructor({ values, characters, bytePairs }: Traffic, steps: readonly Step[]) {
    this.#values = values;
    this.#steps = steps;
    this.#numbers = new Float32Array(steps.length * CLASSES);
    const all = sum(characters);
    this.#characters = characters.map((count) => (count + 0.05) / all);
    this.#pairs = bytePairs.map((count, i) => {
      const row = i - (i % 5);
      return (count + 1) / (KIND_SIZES[i % 5]! * sum(bytePairs.slice(row, row + 5)));
    });
  }

  /** The price of a number that a step reads. */
  ofNumber(step: number, numberClass: number): number {
    const i = step * CLASSES + numberClass;
    this.#numbers[i] ||= this.estimate(this.#steps[step]!, numberClass);
    return this.#numbers[i];
  }

  /** The price of a number in a field, without a cache. */
  estimate({ kind, name, size }: { kind: string; name: string; size: number }, numberClass: number): number {
    const chance = groupsOf(kind, name).reduce((wider, group, i) => {
      const counts = this.#values[group] ?? {};
      const all = sum(Object.values(counts));
      const weight = SIMILAR + SHARES[i]! * all;
      return ((counts[numberClass] ?? 0) + weight * wider) / (all + weight);
    }, 1 / CLASSES);
    return openBits(numberClass, size) - Math.log2(chance);
  }

  /** Returns the price of all bytes before each position: as unexplained bytes, and as text. */
  ofBytes(bytes: Uint8Array): { raw: Float64Array; text: Float64Array } {
    const raw = new Float64Array(bytes.length + 1);
    const text = new Float64Array(bytes.length + 1);
    // The chance that the next byte is random.
    let random = 0.1;
    for (let i = 0, run = 0, textRun = 0, before = 0; i < bytes.length; i++) {
      const byte = bytes[i]!;
      const kind = kindOfByte(byte);
      const character = kind === TEXT ? this.#characters[byte]! : 2 ** -UNUSUAL_CHARACTER;
      // In text, some letters are more common, even if no field says that it's text.
      const ofPair =
        this.#pairs[before * 5 + kind]! * (before === TEXT && kind === TEXT ? character * KIND_SIZES[TEXT]! : 1);
      textRun = kind === TEXT ? textRun + 1 : 0;
      const usual = textRun > LONG_TEXT ? character : ofPair;
      const chance = (1 - random) * usual + random / 256;
      random = SWITCH + ((1 - 2 * SWITCH) * random) / 256 / chance;
      run = i > 0 && byte === bytes[i - 1] ? run + 1 : 0;
      raw[i + 1] = raw[i]! + (run > RUN ? RUN_BITS : -Math.log2(chance));
      text[i + 1] = text[i]! + (run > RUN ? RUN_BITS : -Math.log2(character));
      before = kind;
    }
    return { raw, text };
  }
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, number) => total + number, 0);
}
