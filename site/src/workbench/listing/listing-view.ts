import { many } from "../../lib/many.ts";
import { button, make, switchOf, withCode } from "../dom.ts";
import { EntryList } from "./entry-list.ts";
import { EntryPane, type OpenMessage } from "./entry-pane.ts";
import { findEntries } from "./find-entries.ts";
import type { WantedField } from "./find-field.ts";
import { FindingsPanel, proofOf } from "./findings-panel.ts";
import { Lanes } from "./lanes.ts";
import type { Entry, EntryMessage, Listing } from "./listing.ts";
import { tlsNotice } from "./tls-notice.ts";

/** Callbacks from a listing to its page. */
export interface ListingEvents {
  /** Asks for the messages of an entry. Pass them to `showMessages`. */
  load(number: number): void;
  open: OpenMessage;
  close(): void;
  /** Asks for another file, such as a key log. */
  chooseFile?: () => void;
  /** Goes into the heading of a live list. */
  control?: HTMLElement;
}

/** A field to mark, and whether to scroll to its message. */
type Marked = { field: WantedField; scrolls: boolean };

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

/** A capture or a segment: its totals and findings, a time line, a list with filters, and the selected entry. */
export class ListingView {
  readonly pane: EntryPane;
  readonly findings: FindingsPanel = new FindingsPanel((number, field) => this.#showField(number, field));
  readonly #events: ListingEvents;
  readonly #list: EntryList;
  readonly #facts = make("p");
  readonly #warnings = make("p", { className: "warnings", role: "alert" });
  readonly #sum = make("span", { className: "soft" });
  readonly #query = make("input", { type: "search", ariaLabel: "Filter", spellcheck: false });
  readonly #count = make("output");
  readonly #switch: HTMLElement;
  #listing: Listing;
  #lanes: Lanes;
  #shown: Entry[] = [];
  #selected: Entry | undefined;
  /** The field to mark when the messages of the selected entry arrive. */
  #marked: Marked | undefined;

  /** Draws a listing into a visible element, and selects the first evidence or error. */
  constructor(box: HTMLElement, name: string, listing: Listing, events: ListingEvents) {
    const { kind, entries, report, unreadTls } = listing;
    const { columns, placeholder, filters } = KINDS[kind];
    const isLive = events.control !== undefined;
    this.#listing = listing;
    this.#events = events;
    this.pane = new EntryPane(events.open);
    this.#list = new EntryList(name, columns, entries, (entry) => this.#select(entry));
    this.#lanes = this.#lanesOf(listing);
    this.#query.placeholder = placeholder;
    this.#query.addEventListener("input", () => this.#filter());
    this.#switch = switchOf("Show", Object.keys(filters), 0, () => this.#filter());
    const controls = make("div", { className: "filters" }, this.#query, this.#switch, this.#count);
    const both = make("div", { className: `both ${kind}` }, controls, this.#list.element, this.pane.element);
    const close = button("New", events.close, { className: "button" });
    box.replaceChildren(
      make("div", { className: "paste" }, make("h1", {}, name), this.#facts, events.control ?? close),
    );
    this.#showTotals();
    if (unreadTls?.length) box.append(tlsNotice(unreadTls, events.chooseFile));
    if (report && (isLive || entries.length + report.findings.length > 0)) {
      box.append(this.findings.element);
      this.findings.show(report);
    }
    if (isLive || entries.length > 0) box.append(this.#lanes.element, both);
    box.append(make("div", { className: "tools" }, this.pane.tools, this.#sum));
    const withCodes = entries.filter(({ errorCode }) => errorCode !== undefined);
    const finding = report?.findings[0];
    const evidence =
      finding?.severity === "problem" ? entries.find(({ number }) => number === finding.evidence[0]) : undefined;
    const first = evidence ?? withCodes.find(hasProblem) ?? entries.find(hasProblem) ?? withCodes[0];
    this.#filter(first, evidence && { field: proofOf(finding!), scrolls: false });
    this.focus();
  }

  /** Shows a later state of a live list. The filter and the selection stay. */
  update(listing: Listing): void {
    const before = this.#listing;
    const lanes = this.#lanesOf(listing);
    this.#listing = listing;
    this.#lanes.element.replaceWith(lanes.element);
    this.#lanes = lanes;
    this.#showTotals();
    if (listing.report && listing.report !== before.report) this.findings.show(listing.report);
    if (!this.#selected) return this.#filter();
    this.#findShown();
    this.#list.extend(this.#shown);
    lanes.mark(this.#selected);
  }

  /** Moves the focus to the selected row. */
  focus(): void {
    this.#list.show(this.#shown, this.#selected);
    this.#list.element.focus({ preventScroll: true });
  }

  /** Shows the messages of an entry, if it's still selected. */
  showMessages(number: number, messages: readonly EntryMessage[]): void {
    if (number !== this.#selected?.number) return;
    this.pane.show(this.#selected, messages, this.#marked?.field);
    if (this.#marked?.scrolls) this.pane.element.scrollIntoView({ block: "nearest" });
  }

  #showField(number: number, field: WantedField): void {
    const entry = this.#listing.entries.find((own) => own.number === number);
    if (!entry) return this.pane.say(`Exchange ${number} isn't in the list.`);
    if (!this.#shown.includes(entry)) this.#showOnly(0, entry);
    // The same entry has to be drawn again with another field.
    this.#selected = undefined;
    this.#select(entry, { field, scrolls: true });
  }

  /** Clears the query, and chooses a filter. */
  #showOnly(filterIndex: number, entry?: Entry): void {
    this.#query.value = "";
    this.#switch.querySelectorAll("input")[filterIndex]!.checked = true;
    this.#filter(entry);
  }

  #lanesOf({ kind, entries }: Listing): Lanes {
    return new Lanes(entries, KINDS[kind].tickText, (entry) => this.#select(entry));
  }

  #showTotals(): void {
    const facts = this.#facts;
    const { warnings, sum } = this.#listing;
    facts.replaceChildren();
    const link = (text: string, filterIndex: number, entry?: Entry): HTMLElement =>
      button(text, () => this.#showOnly(filterIndex, entry), { className: "link" });
    for (const { text, entry } of this.#listing.facts)
      facts.append(entry ? link(text, 0, entry) : make("span", {}, text));
    const failed = this.#listing.entries.filter(hasProblem).length;
    if (failed > 0)
      facts.append(
        link(this.#listing.report ? `${many(failed, "exchange")} with problems` : many(failed, "problem"), 1),
      );
    this.#warnings.replaceChildren(...withCode(warnings.join(" ")));
    if (warnings.length > 0) facts.parentElement!.after(this.#warnings);
    this.#sum.textContent = sum;
  }

  #filter(wanted = this.#selected, marked?: Marked): void {
    this.#findShown();
    this.#select(wanted && this.#shown.includes(wanted) ? wanted : this.#shown[0], marked);
  }

  #findShown(): void {
    const { filters, noun } = KINDS[this.#listing.kind];
    const chosen = [...this.#switch.querySelectorAll("input")].findIndex(({ checked }) => checked);
    const passes = Object.values(filters)[chosen]!;
    this.#shown = findEntries(this.#listing, this.#query.value).filter(passes);
    this.#count.textContent = many(this.#shown.length, noun);
    this.#lanes.show(this.#shown);
  }

  #select(entry: Entry | undefined, marked?: Marked): void {
    const isNew = entry !== this.#selected;
    this.#selected = entry;
    if (isNew) this.#marked = marked;
    if (entry && isNew) this.#events.load(entry.number);
    this.#list.show(this.#shown, entry);
    if (entry) this.#lanes.mark(entry);
    else if (this.#listing.entries.length === 0) this.pane.say("No traffic yet. Point a client at the tap.");
    else this.pane.say("No results. Clear the filter to see all rows.");
  }
}
