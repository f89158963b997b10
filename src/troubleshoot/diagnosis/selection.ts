import type { Catalog } from "../../core/catalog/index.ts";
import {
  type CommandFilter,
  FILTERS,
  matcherOf,
  NearNames,
  placesOf,
  timeMatcher,
} from "../../traffic/analysis/index.ts";
import type { Exchange, TopicNames } from "../../traffic/dissect/index.ts";
import { isProbe } from "../ledger/index.ts";
import type { ShownFinding } from "./finding.ts";

/** A long time is tested at this many points. */
const MAX_STEPS = 100_000;

/** One filter, and the numbers of the exchanges that pass it as bits. */
interface Test {
  key: string;
  matches: (exchange: Exchange) => boolean;
  /** Whether it says which traffic to look at. Healthy traffic can lack failed or slow exchanges, but not that. */
  isScope: boolean;
  names: readonly string[];
  bits: Uint8Array;
  hasMatched: boolean;
}

/**
 * Applies the filters of `kwire capture` to findings. The ledger must still get all traffic, or it would miss records.
 * A finding passes a filter if it is about that name or that time, or if one of its exchanges passes.
 */
export class FindingSelection {
  readonly filter: CommandFilter;
  readonly #tests: Test[];
  readonly #nearNames: NearNames;
  readonly #isInTime: ((time: number) => boolean) | undefined;
  #hasTime = false;

  /** @throws KwireError if a filter can't be read */
  constructor(filter: CommandFilter, catalog: Catalog, names: TopicNames) {
    const used = FILTERS.filter(
      ({ key, form }) => form !== "text" && filter[key] !== undefined && filter[key] !== false,
    );
    this.filter = filter;
    this.#nearNames = new NearNames(filter);
    const { topic, partition } = filter;
    this.#tests = used.map(({ key, form, reads }) => {
      // An offset means nothing without its partition, nor that without its topic.
      const own = { ...(reads === "places" && { topic, partition }), [key]: filter[key] };
      return {
        key,
        matches: matcherOf(own, catalog, (exchange: Exchange) => placesOf(catalog, names, exchange)),
        isScope: form === "list",
        names: form === "list" && reads === "request" && key !== "api" ? [filter[key]].flat().map(String) : [],
        bits: new Uint8Array(1024),
        hasMatched: false,
      };
    });
    this.#isInTime = (filter.since ?? filter.until) === undefined ? undefined : timeMatcher(filter);
  }

  /** Whether the traffic has nothing with a name or a time that the filter asks for, as with a misspelled name. */
  get matchesNothing(): boolean {
    const lacksTime = this.#isInTime !== undefined && !this.#hasTime;
    return lacksTime || this.#tests.some(({ isScope, hasMatched }) => isScope && !hasMatched);
  }

  get questions(): string[] {
    return this.#nearNames.questions();
  }

  /** Takes a group that no exchange names, but whose members are in the traffic. */
  addGroup(group: string): void {
    for (const test of this.#tests) test.hasMatched ||= test.key === "group" && test.names.includes(group);
  }

  add(row: Exchange): void {
    this.#hasTime ||= this.#isInTime?.(row.time) === true;
    this.#nearNames.add(row);
    const at = Math.floor(row.number / 8);
    for (const test of this.#tests) {
      if (!test.matches(row)) continue;
      test.hasMatched = true;
      // A probe asks about many groups in one request, so that says nothing about a finding.
      if (isProbe(row)) continue;
      if (at >= test.bits.length) {
        const { bits } = test;
        test.bits = new Uint8Array(2 * at);
        test.bits.set(bits);
      }
      test.bits[at]! |= 1 << (row.number % 8);
    }
  }

  has({ related, evidence, picture, during }: ShownFinding): boolean {
    // In a picture of errors, each line is a client that got them.
    const lines = picture.errorCode === undefined ? picture.lines.slice(0, 1) : picture.lines;
    const numbers = [...evidence, ...lines.flatMap(({ points }) => points.map(([, , exchange]) => exchange))];
    const passes = ({ names, bits }: Test): boolean =>
      names.some((name) => related.some((own) => isNamed(own, name))) ||
      numbers.some((number) => (bits[Math.floor(number / 8)] ?? 0) & (1 << (number % 8)));
    return this.#tests.every(passes) && this.#overlaps(during);
  }

  #overlaps([start, end]: ShownFinding["during"]): boolean {
    if (!this.#isInTime) return true;
    const step = Math.max((end - start) / MAX_STEPS, 0.1);
    for (let time = start; time < end; time += step) if (this.#isInTime(time * 1e6)) return true;
    return this.#isInTime(end * 1e6);
  }
}

/** An address also goes by its IP alone, and by its port alone. */
function isNamed(subject: string, name: string): boolean {
  const [, host, port] = /^\[?([\d.]+|[\da-f:]+(?=\]))\]?(:\d+)$/.exec(subject) ?? [];
  return name === subject || name === host || name === port;
}
