import { make } from "../dom.ts";
import type { Entry } from "./listing.ts";

/** Rows that are drawn above and below the visible ones. */
const SPARE_ROWS = 10;
/** Long client IDs are shortened in the middle, and keep this many characters at the end. */
const TAIL = 7;

/** The list of entries. It only draws the rows in sight. It's one stop for Tab, and the arrow keys move in it. */
export class EntryList {
  readonly element: HTMLElement = make("div", { className: "entries", role: "grid", tabIndex: 0 });
  readonly #body = make("div", { role: "rowgroup" });
  #longest: number;
  #entries: readonly Entry[] = [];
  #selected: Entry | undefined;
  /** Where the list scrolled last to follow new entries. */
  #followedTop: number | undefined;

  /** @param all every entry that the list may show */
  constructor(label: string, columns: readonly string[], all: readonly Entry[], select: (entry: Entry) => void) {
    const { element } = this;
    this.#longest = longestOf(all);
    const head = make("div", { role: "row", ariaRowIndex: "1" });
    for (const text of columns) head.append(make("span", { role: "columnheader" }, text));
    element.ariaLabel = label;
    element.append(head, this.#body);
    element.addEventListener("scroll", () => this.#draw(), { passive: true });
    new ResizeObserver(() => this.#draw()).observe(element);
    // A live list may draw the row again before the button is released.
    this.#body.addEventListener("mousedown", ({ target }) => {
      const row = (target as HTMLElement).closest("[role=row]");
      if (row) select(this.#entries[Number(row.ariaRowIndex) - 2]!);
    });
    element.addEventListener("keydown", (event) => {
      const last = this.#entries.length - 1;
      const page = Math.floor(element.clientHeight / this.#rowHeight) - 1;
      const step = { ArrowDown: 1, ArrowUp: -1, PageDown: page, PageUp: -page, Home: -last, End: last }[event.key];
      if (step === undefined || last < 0) return;
      event.preventDefault();
      select(this.#entries[Math.min(Math.max(this.#entries.indexOf(this.#selected!) + step, 0), last)]!);
    });
  }

  /** Shows entries, and scrolls to the selected one. */
  show(entries: readonly Entry[], selected: Entry | undefined): void {
    const { element } = this;
    this.#entries = entries;
    this.#selected = selected;
    element.ariaRowCount = String(entries.length + 1);
    this.#draw();
    const height = this.#rowHeight;
    const room = element.clientHeight - this.#body.offsetTop - height;
    const top = entries.indexOf(selected!) * height;
    const nearest = Math.max(Math.min(element.scrollTop, top), top - room);
    element.scrollTop = Math.abs(nearest - element.scrollTop) > height ? top - room / 2 : nearest;
    this.#draw();
  }

  /** Shows entries that have grown at their end. The list follows them, unless you have scrolled up. */
  extend(entries: readonly Entry[]): void {
    const { element } = this;
    const height = this.#rowHeight;
    const { scrollTop, scrollHeight, clientHeight } = element;
    // The list also leaves its end if it gets less room, but then it hasn't moved.
    const isAtEnd = scrollHeight - scrollTop - clientHeight < height || scrollTop === this.#followedTop;
    const index = Math.floor(scrollTop / height);
    const moved = Math.max(entries.indexOf(this.#entries[index]!), 0) - index;
    this.#entries = entries;
    this.#longest = longestOf(entries);
    element.ariaRowCount = String(entries.length + 1);
    this.#draw();
    element.scrollTop = isAtEnd ? element.scrollHeight : scrollTop + moved * height;
    this.#followedTop = isAtEnd ? element.scrollTop : undefined;
    this.#draw();
  }

  get #rowHeight(): number {
    return Number.parseFloat(getComputedStyle(this.element).getPropertyValue("--row"));
  }

  #draw(): void {
    const { element } = this;
    const height = this.#rowHeight;
    const first = Math.max(Math.min(Math.floor(element.scrollTop / height), this.#entries.length) - SPARE_ROWS, 0);
    const shown = this.#entries.slice(first, first + Math.ceil(innerHeight / height) + 2 * SPARE_ROWS);
    this.#body.style.height = `${this.#entries.length * height}px`;
    this.#body.style.paddingTop = `${first * height}px`;
    this.#body.replaceChildren();
    for (const [i, entry] of shown.entries()) this.#body.append(this.#rowOf(entry, first + i));
    const active = this.#body.querySelector("[aria-selected=true]");
    if (active) element.setAttribute("aria-activedescendant", active.id);
    else element.removeAttribute("aria-activedescendant");
  }

  #rowOf(entry: Entry, index: number): HTMLElement {
    const row = make("div", {
      id: `entry-${entry.number}`,
      className: entry.isNormal ? "normal" : "",
      role: "row",
      ariaRowIndex: String(index + 2),
      ariaSelected: String(entry === this.#selected),
    });
    // With the square root, 1 ms and 500 ms both show.
    row.style.setProperty("--share", Math.sqrt(entry.length / this.#longest).toFixed(3));
    for (const text of [...entry.cells, entry.problems.join(", ")])
      row.append(
        make("span", { role: "gridcell", title: text }, make("i", {}, text.slice(0, -TAIL)), text.slice(-TAIL)),
      );
    return row;
  }
}

function longestOf(entries: readonly Entry[]): number {
  return entries.reduce((most, { length }) => Math.max(most, length), 1);
}
