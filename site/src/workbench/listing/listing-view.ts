import { many } from "../../lib/many.ts";
import { button, make, switchOf, withCode } from "../dom.ts";
import { EntryList } from "./entry-list.ts";
import { EntryPane, type OpenMessage } from "./entry-pane.ts";
import { findEntries } from "./find-entries.ts";
import { Lanes } from "./lanes.ts";
import type { Entry, EntryMessage, Listing } from "./listing.ts";

/** Callbacks from a listing to its page. */
export interface ListingEvents {
  /** Asks for the messages of an entry. Pass them to `showMessages`. */
  load(number: number): void;
  open: OpenMessage;
  close(): void;
}

const hasProblem = ({ problems, isNormal }: Entry): boolean => problems.length > 0 && !isNormal;

const KINDS = {
  capture: {
    noun: "exchange",
    columns: ["Time, s", "Latency, ms", "Client", "API", "Topic, group", "Bytes", "Problem"],
    placeholder: "Filter by any word, or topic=orders group=billing",
    filters: { All: () => true, Problems: hasProblem, "Over 100 ms": ({ length }: Entry) => length > 100 },
    tickText: (ms: number) => `${ms / 1000} s`,
  },
  segment: {
    noun: "batch",
    columns: [
      "Position",
      "Records",
      "Time, UTC",
      "Offsets",
      "Format",
      "Bytes",
      "First records, as key: value",
      "Problem",
    ],
    placeholder: "Filter by offset, time or format",
    filters: { All: () => true, Problems: hasProblem },
    tickText: (offset: number) => `offset ${offset}`,
  },
};

/** A capture or a segment: its totals, a time line, a list with filters, and the selected entry. */
export class ListingView {
  readonly pane: EntryPane;
  readonly #listing: Listing;
  readonly #events: ListingEvents;
  readonly #list: EntryList;
  readonly #lanes: Lanes;
  readonly #query = make("input", { type: "search", ariaLabel: "Filter", spellcheck: false });
  readonly #count = make("output");
  readonly #switch: HTMLElement;
  #shown: Entry[] = [];
  #selected: Entry | undefined;

  /** Draws a listing into a visible element, and selects the first error. */
  constructor(box: HTMLElement, name: string, listing: Listing, events: ListingEvents) {
    const { kind, entries, warnings, sum } = listing;
    const { columns, placeholder, filters, tickText } = KINDS[kind];
    this.#listing = listing;
    this.#events = events;
    this.pane = new EntryPane(events.open);
    this.#list = new EntryList(name, columns, entries, (entry) => this.#select(entry));
    this.#lanes = new Lanes(entries, tickText, (entry) => this.#select(entry));
    this.#query.placeholder = placeholder;
    this.#query.addEventListener("input", () => this.#filter());
    this.#switch = switchOf("Show", Object.keys(filters), 0, () => this.#filter());
    const controls = make("div", { className: "filters" }, this.#query, this.#switch, this.#count);
    const both = make("div", { className: `both ${kind}` }, controls, this.#list.element, this.pane.element);
    box.replaceChildren(this.#heading(name));
    if (warnings.length > 0)
      box.append(make("p", { className: "warnings", role: "alert" }, ...withCode(warnings.join(" "))));
    if (entries.length > 0) box.append(this.#lanes.element, both);
    box.append(make("div", { className: "tools" }, this.pane.tools, make("span", { className: "soft" }, sum)));
    const withCodes = entries.filter(({ errorCode }) => errorCode !== undefined);
    this.#filter(withCodes.find(hasProblem) ?? entries.find(hasProblem) ?? withCodes[0]);
    this.focus();
  }

  /** Moves the focus to the selected row. */
  focus(): void {
    this.#list.show(this.#shown, this.#selected);
    this.#list.element.focus({ preventScroll: true });
  }

  /** Shows the messages of an entry, if it's still selected. */
  showMessages(number: number, messages: readonly EntryMessage[]): void {
    if (number === this.#selected?.number) this.pane.show(this.#selected, messages);
  }

  #heading(name: string): HTMLElement {
    const facts = make("p");
    const link = (text: string, filterIndex: number, entry?: Entry): HTMLElement => {
      const show = (): void => {
        this.#query.value = "";
        this.#switch.querySelectorAll("input")[filterIndex]!.checked = true;
        this.#filter(entry);
      };
      return button(text, show, { className: "link" });
    };
    for (const { text, entry } of this.#listing.facts)
      facts.append(entry ? link(text, 0, entry) : make("span", {}, text));
    const failed = this.#listing.entries.filter(hasProblem).length;
    if (failed > 0) facts.append(link(many(failed, "problem"), 1));
    const close = button("New", this.#events.close, { className: "button" });
    return make("div", { className: "paste" }, make("h1", {}, name), facts, close);
  }

  #filter(wanted = this.#selected): void {
    const { filters, noun } = KINDS[this.#listing.kind];
    const chosen = [...this.#switch.querySelectorAll("input")].findIndex(({ checked }) => checked);
    const passes = Object.values(filters)[chosen]!;
    this.#shown = findEntries(this.#listing, this.#query.value).filter(passes);
    this.#count.textContent = many(this.#shown.length, noun);
    this.#lanes.show(this.#shown);
    this.#select(wanted && this.#shown.includes(wanted) ? wanted : this.#shown[0]);
  }

  #select(entry: Entry | undefined): void {
    if (entry && entry !== this.#selected) this.#events.load(entry.number);
    this.#selected = entry;
    this.#list.show(this.#shown, entry);
    if (entry) this.#lanes.mark(entry);
    else this.pane.say("No results. Clear the filter to see all rows.");
  }
}
