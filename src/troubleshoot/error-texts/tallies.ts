import type { Catalog } from "../../core/catalog/index.ts";
import type { Verdict } from "../../inspect/explanation/index.ts";
import { follows } from "../situations/index.ts";
import type { Entry } from "./entry.ts";
import type { Match } from "./match-entry.ts";
import { compareTimes, timeOf, timesFall } from "./times.ts";

/** Sizes and unknown error codes can have any number of values. Situations and known codes always count. */
const MAX_ODD_TALLIES = 20;
const CERTAINTIES = ["certain", "likely", "possible", "unknown"];

interface Sighting {
  match: Match;
  entry: Entry;
}

/** The sightings nearest to the top and to the bottom of a file. */
type Span = [top: Sighting, bottom: Sighting];

/** All entries of a log that tell of one thing. */
export interface LogTally extends Sighting {
  seen: NonNullable<Verdict["seen"]>;
}

/** Counts what the entries of a log tell of. They can come in any order. */
export class Tallies {
  readonly #catalog: Catalog;
  readonly #byKey = new Map<string, { count: number; all: Span; surest: Span }>();
  #oddCount = 0;

  constructor(catalog: Catalog) {
    this.#catalog = catalog;
  }

  add(match: Match, entry: Entry): void {
    const key = match.size?.title ?? match.situation?.id ?? String(match.code);
    const sighting = { match, entry };
    const tally = this.#byKey.get(key);
    if (!tally) {
      const isOdd = match.size !== undefined || !(match.situation ?? this.#catalog.findError(match.code!));
      if (isOdd && ++this.#oddCount > MAX_ODD_TALLIES) return;
      this.#byKey.set(key, { count: 1, all: [sighting, sighting], surest: [sighting, sighting] });
      return;
    }
    tally.count++;
    widen(tally.all, sighting);
    const doubt = measureDoubt(match) - measureDoubt(tally.surest[0].match);
    if (doubt < 0) tally.surest = [sighting, sighting];
    else if (doubt === 0) widen(tally.surest, sighting);
  }

  /**
   * Returns the likely root first. Each tally has its surest entry, and of those the oldest.
   * @param isReversed whether the log is known to have its newest line first. Otherwise its times decide
   */
  sorted(isReversed: boolean): LogTally[] {
    const counted = [...this.#byKey.values()];
    const entries = counted.flatMap(({ all }) => all.map(({ entry }) => entry)).sort((a, b) => a.place - b.place);
    const isNewestFirst = isReversed || timesFall(entries.map(({ head }) => head));
    const oldest = isNewestFirst ? 1 : 0;
    counted.sort((a, b) => (a.all[oldest].entry.place - b.all[oldest].entry.place) * (isNewestFirst ? -1 : 1));
    const tallies = counted.map(({ count, all: [{ entry: top }, { entry: bottom }], surest }): LogTally => {
      const times = [timeOf(top.head), timeOf(bottom.head)];
      const order = compareTimes(times[0], times[1]);
      const [first, last] = order > 0 || (order === 0 && isNewestFirst) ? times.reverse() : times;
      const lines = { firstLine: top.lineNumber, lastLine: bottom.lineNumber };
      return { ...surest[oldest], seen: { count, ...lines, firstTime: first?.text, lastTime: last?.text } };
    });
    return rootsFirst(tallies);
  }
}

/** Among entries that are equally sure, a final failure says more than the retries before it. */
function measureDoubt({ certainty, finalFailure }: Match): number {
  return 2 * CERTAINTIES.indexOf(certainty) + Number(!finalFailure);
}

function widen(span: Span, sighting: Sighting): void {
  if (sighting.entry.place < span[0].entry.place) span[0] = sighting;
  if (sighting.entry.place > span[1].entry.place) span[1] = sighting;
}

/** Sorts what a log has: harm before noise, and causes before their consequences. Otherwise the earlier one comes first. */
function rootsFirst(tallies: readonly LogTally[]): LogTally[] {
  const sure = tallies
    .filter(({ match }) => match.certainty !== "possible")
    .flatMap(({ match }) => match.situation ?? []);
  const rankOf = ({ match: { situation, certainty, finalFailure } }: LogTally): number => {
    const leadsToHarm =
      finalFailure ?? (situation && sure.some((other) => other.harmless === "no" && follows(other, situation)));
    if (certainty === "possible" && !leadsToHarm) return 6;
    if (!situation) return 1;
    if (situation.harmless === "yes" && !finalFailure) return 5;
    if (situation.wraps) return 3;
    if (sure.some((other) => other.harmless !== "yes" && follows(situation, other))) return 4;
    if (situation.isSymptom && !leadsToHarm) return situation.harmless === "no" ? 1.5 : 2.5;
    if (situation.harmless === "often" && !leadsToHarm) return 2;
    return situation.follows ? 1 : 0;
  };
  const ranks = new Map(tallies.map((tally) => [tally, rankOf(tally)]));
  return tallies.toSorted((a, b) => ranks.get(a)! - ranks.get(b)!);
}
