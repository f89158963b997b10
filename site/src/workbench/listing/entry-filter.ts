import { amountOf } from "../../../../src/core/text/index.ts";
import { make } from "../dom.ts";
import { Status } from "../status.ts";
import { type Chosen, type EntryFinder, numberIn } from "./entry-finder.ts";
import type { Entry, Listing } from "./listing.ts";
import { remarkOnError, remarksOnGaps, type Search } from "./search.ts";
import type { BatchQuery, FoundBatches } from "./search-segment.ts";
import { type Clause, clausesOf, quoteAdviceOn, termsIn } from "./typed-filter.ts";

/** The result of a filter. */
export interface Filtered {
  found: Chosen;
  /** Sentences on what it has left out, or why it has failed. */
  remarks: string[];
  hasFailed: boolean;
}

/** The filter box of the exchanges or batches. In a segment, it searches the records first. */
export class EntryFilter {
  readonly input: HTMLInputElement = make("input", { type: "search", ariaLabel: "Filter", spellcheck: false });
  readonly #status = new Status();
  readonly #search: Search<BatchQuery, FoundBatches> | undefined;
  #searching: AbortController | undefined;
  #clauses: Clause[] = [];
  #advice: string[] = [];
  #inRecords: FoundBatches | undefined;
  #error: string | undefined;

  /** @param search only for a segment */
  constructor(search: Search<BatchQuery, FoundBatches> | undefined) {
    this.#search = search;
  }

  /** Reads the box, and calls back when `apply` has the new result. For a capture, that is at once. */
  async read(entryCount: number, onReady: () => void): Promise<void> {
    this.stop();
    this.#searching = new AbortController();
    const { signal } = this.#searching;
    const terms = termsIn(this.input.value);
    try {
      const clauses = clausesOf(terms, this.#search ? "batches" : "exchanges");
      const needsRecords = this.#search && clauses.length > 0;
      const inRecords = needsRecords
        ? await this.#searchRecords({ clauses, batchCount: entryCount }, signal)
        : undefined;
      if (signal.aborted) return;
      this.#clauses = clauses;
      this.#inRecords = inRecords;
      this.#advice = quoteAdviceOn(terms);
      this.#error = undefined;
    } catch (error) {
      if (signal.aborted) return;
      this.#error = remarkOnError(error);
    }
    this.#status.hide();
    onReady();
  }

  /** Chooses the entries that pass what was read last. */
  apply(listing: Listing, finder: EntryFinder, among: Chosen): Filtered {
    const failure = (text: string): Filtered => ({
      found: new Uint8Array(among.length),
      remarks: [text],
      hasFailed: true,
    });
    if (this.#error !== undefined) return failure(this.#error);
    try {
      const found = finder.find(this.#clauses, among, this.#inRecords?.matches);
      const gaps = this.#inRecords ? remarksOnGaps(this.#inRecords, "batch") : [];
      return {
        found,
        remarks: [...this.#remarksOnNames(listing, among, found), ...gaps, ...this.#advice],
        hasFailed: false,
      };
    } catch (error) {
      return failure(remarkOnError(error));
    }
  }

  /** Returns the offset from which the records of a batch match. Undefined if no records were searched. */
  offsetIn({ number, start, length }: Entry): bigint | undefined {
    const found = this.#inRecords?.offsets[number - 1];
    const typed = numberIn(this.#clauses.find(({ word, isExcluded }) => word && !isExcluded)?.word ?? "") ?? -1;
    return found !== undefined && typed >= start && typed < start + length ? BigInt(typed) : found;
  }

  /** Stops a search. */
  stop(): void {
    this.#searching?.abort();
    this.#status.hide();
  }

  #searchRecords(query: BatchQuery, signal: AbortSignal): Promise<FoundBatches> {
    const text = "Searching the records";
    this.#status.show(text);
    return this.#search!(query, ({ share }) => signal.aborted || this.#status.show(text, share), signal);
  }

  /** A row only has the first names of a large exchange. */
  #remarksOnNames({ entries }: Listing, among: Chosen, found: Chosen): string[] {
    const hasWord = this.#clauses.some(({ word }) => word !== undefined);
    const hasName = hasWord || this.#clauses.some(({ filter }) => filter.topic ?? filter.group ?? filter.error);
    if (!hasName) return [];
    const { length } = entries.filter(
      ({ hasMoreText, row }, i) => among[i] && !found[i] && (row?.lacksNames || (hasWord && hasMoreText)),
    );
    return length > 0 ? [`In ${amountOf(length, "large exchange")}, only the first names were searched.`] : [];
  }
}
