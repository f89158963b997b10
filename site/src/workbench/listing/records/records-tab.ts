import { amountOf, grouped } from "../../../../../src/core/text/index.ts";
import type { RecordStory } from "../../../../../src/troubleshoot/story/index.ts";
import { button, make } from "../../dom.ts";
import { Status } from "../../status.ts";
import { RowList } from "../row-list.ts";
import { remarksOnScope, type Scope } from "../scope.ts";
import { remarkOnError, remarksOnGaps, type SearchProgress } from "../search.ts";
import type { TabPanel } from "../tabs.ts";
import { quoteAdviceOn, termsIn } from "../typed-filter.ts";
import { RECORD_COLUMNS } from "./record-columns.ts";
import { RecordPane } from "./record-pane.ts";
import { type FoundRecords, recordQueryOf, type SearchRecords } from "./record-search.ts";

/** What the tab of records needs from its owner. */
export interface RecordsEvents {
  search: SearchRecords;
  isTap: boolean;
  showExchange(number: number): void;
  /** Gets the number of records that were found. Empty while it isn't known. */
  counted(text: string): void;
}

/** The search and the selected record. */
export interface RecordsPlace {
  query: string;
  /** See `idOf`. */
  selected: string | undefined;
}

/** A search begins this long after the last key. */
const TYPING_MS = 350;

/** The records of a capture: a search, the list of what it found, and the selected record. */
export class RecordsTab implements TabPanel {
  readonly element: HTMLElement;
  readonly #events: RecordsEvents;
  readonly #list: RowList<RecordStory>;
  readonly #pane: RecordPane;
  readonly #query = make("input", {
    type: "search",
    ariaLabel: "Search the records",
    placeholder: "Search text, key=KEY, or partition=1 offset=23",
    spellcheck: false,
  });
  readonly #count = make("output");
  readonly #progress = make("progress", { ariaLabel: "Search", hidden: true });
  readonly #stop = button("Stop", () => this.stop(), { className: "button", hidden: true });
  readonly #again = button("Refresh", () => this.#searchAgain(), { className: "button", hidden: true });
  readonly #remark = make("p", { className: "remark", hidden: true });
  readonly #status = new Status();
  #scope: Scope = {};
  #stories: readonly RecordStory[] = [];
  #selected: RecordStory | undefined;
  /** The record to select after each search, if it finds it. */
  #selectedId: string | undefined;
  #searching: AbortController | undefined;
  #typing: ReturnType<typeof setTimeout> | undefined;
  /** Whether the list isn't the result for the query, the scope, the schemas and the traffic. */
  #isOutdated = true;

  constructor(events: RecordsEvents) {
    this.#events = events;
    this.#pane = new RecordPane(events.showExchange, !events.isTap);
    this.#list = new RowList({
      label: "Records",
      columns: RECORD_COLUMNS,
      idOf: (_, index) => `record-${index}`,
      select: (story) => this.#select(story),
    });
    this.#query.addEventListener("input", () => {
      clearTimeout(this.#typing);
      this.#typing = setTimeout(() => void this.#search(), TYPING_MS);
    });
    this.#query.addEventListener("keydown", ({ key }) => key === "Enter" && void this.#search());
    const controls = [this.#query, this.#count, this.#progress, this.#stop, this.#again];
    const filters = make("div", { className: "filters" }, ...controls);
    const list = make("div", { className: "list" }, filters, this.#remark, this.#list.element);
    this.element = make("div", { className: "both records" }, list, this.#pane.element);
  }

  get place(): RecordsPlace {
    return { query: this.#query.value, selected: this.#selectedId };
  }

  returnTo({ query, selected }: RecordsPlace): void {
    this.#selectedId = selected;
    if (query !== this.#query.value) this.setQuery(query);
    else if (this.#count.ariaBusy === "false" && !this.#isOutdated) this.#selectAgain();
  }

  shown(): void {
    this.#list.show(this.#stories, this.#selected);
    if (this.#isOutdated) void this.#search();
  }

  setQuery(text: string): void {
    this.#query.value = text;
    this.refresh();
  }

  /** Searches only a part of the capture. */
  setScope(scope: Scope): void {
    this.#scope = scope;
    this.refresh();
  }

  /** Searches again, as soon as the tab is visible. */
  refresh(): void {
    this.#isOutdated = true;
    this.#events.counted("");
    if (!this.element.hidden) void this.#search();
  }

  /** Offers to search again, because there is new traffic. */
  markOutdated(): void {
    this.#isOutdated = true;
    this.#events.counted("");
    this.#again.hidden = false;
  }

  /** Stops the search. The list gets what it has found so far. */
  stop(): void {
    clearTimeout(this.#typing);
    this.#searching?.abort();
    this.#status.hide();
  }

  #searchAgain(): void {
    this.#query.focus();
    void this.#search();
  }

  async #search(): Promise<void> {
    this.stop();
    const searching = new AbortController();
    const { signal } = searching;
    const isCurrent = (): boolean => this.#searching === searching;
    this.#searching = searching;
    this.#isOutdated = false;
    this.#again.hidden = true;
    this.#status.show("Searching the records");
    this.#showProgress({ share: 0, matchCount: 0 });
    try {
      const query = recordQueryOf(this.#query.value, this.#scope);
      const found = await this.#events.search(query, (now) => isCurrent() && this.#showProgress(now), signal);
      const scope = { ...this.#scope, hidesReplication: query.hidesReplication };
      if (isCurrent()) this.#showResult(found, this.#remarkOn(found, scope, signal.aborted));
    } catch (error) {
      if (!isCurrent()) return;
      this.#showResult({ stories: [], isFull: false, unreadCount: 0 }, remarkOnError(error));
      this.#count.textContent = "Not searched";
      this.markOutdated();
    }
  }

  #showProgress({ share, matchCount = 0 }: SearchProgress): void {
    this.#progress.hidden = this.#stop.hidden = false;
    this.#progress.value = share;
    this.#count.ariaBusy = "true";
    this.#count.textContent = `${grouped(matchCount)} found`;
  }

  #showResult({ stories, isFull }: FoundRecords, remark: string): void {
    if (this.#stop.matches(":focus")) this.#query.focus();
    this.#status.hide();
    this.#progress.hidden = this.#stop.hidden = true;
    this.#count.ariaBusy = "false";
    this.#count.textContent = amountOf(stories.length, "record");
    this.#events.counted(grouped(stories.length) + (isFull ? "+" : ""));
    this.#remark.textContent = remark;
    this.#remark.hidden = remark === "";
    this.#stories = stories;
    this.#selectAgain();
  }

  #selectAgain(): void {
    this.#select(this.#stories.find((story) => idOf(story) === this.#selectedId) ?? this.#stories[0]);
  }

  #remarkOn(found: FoundRecords, scope: Scope, wasStopped: boolean): string {
    const { stories, isFull, unsearched } = found;
    const remarks: string[] = [];
    const hasQuery = this.#query.value.trim() !== "";
    if (wasStopped)
      remarks.push(`Stopped at ${Math.floor(this.#progress.value * 100)} %. Later records and steps are missing.`);
    else if (stories.length === 0 && hasQuery && unsearched?.place)
      remarks.push(`Not in the traffic of ${unsearched.place}.`);
    else if (stories.length === 0 && hasQuery)
      remarks.push("No results in keys, values and headers. Case matters. For a topic, type topic=NAME.");
    else if (stories.length === 0) remarks.push("No records. Only Produce requests and Fetch responses have them.");
    if (stories.length === 0) remarks.push(remarksOnScope(scope).join(" "));
    // Text in the page has no marks for code.
    if (!wasStopped) for (const reason of unsearched?.reasons ?? []) remarks.push(reason.replaceAll("`", '"'));
    if (isFull) remarks.push("These are only the first records. Search for a key or a text to find the others.");
    const advice = quoteAdviceOn(termsIn(this.#query.value));
    return [...remarks, ...remarksOnGaps(found, "message"), ...advice].filter(Boolean).join(" ");
  }

  #select(story: RecordStory | undefined): void {
    this.#selected = story;
    this.#selectedId = story && idOf(story);
    this.#list.show(this.#stories, story);
    this.#pane.show(story, `record ${this.#selectedId}`);
  }
}

/** Identifies a record from one search to the next. */
function idOf({ topic, partition, time, offsets }: RecordStory): string {
  return JSON.stringify([topic, partition, time, offsets[0]]);
}
