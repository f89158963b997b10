import { grouped } from "../../../src/core/text/index.ts";
import type { Node } from "../../../src/core/trace/index.ts";
import type { Change } from "../../../src/inspect/edit/index.ts";
import { counted, formatOffset, REGIONS, type Region } from "../../../src/inspect/render/index.ts";
import { byteLayoutHtml, HALF, HEADS, layoutRowsHtml, ROW } from "../message/byte-layout.ts";
import { tracedBytes } from "../message/traced.ts";
import { type ByteRange, lightUp, rangeOf } from "../scripts/fields.ts";
import { button, make } from "./dom.ts";
import { onLostClick } from "./editing-dom.ts";
import type { PlaceMarks } from "./mistakes/place-marks.ts";

/** What the byte layout shows. */
export interface BytesState {
  bytes: Uint8Array;
  root: Node;
  body: "request" | "response" | "body";
  selected: ByteRange;
  /** Bytes that a CRC covers. */
  covered: ByteRange | undefined;
  wrong(node: Node): boolean;
  places: PlaceMarks | undefined;
  changes: readonly Change[];
  /** Whether the bytes were decompressed, so that they can't be changed one by one. */
  isInner: boolean;
}

/** What the byte layout tells its owner. */
export interface BytesEvents {
  /** The reader pointed at a field, or at none. */
  point(range: ByteRange | undefined): void;
  select(byteOffset: number): void;
  /** A byte was typed. */
  type(byteOffset: number, value: number): void;
  /** Back from decompressed bytes to the message. */
  leave(): void;
}

/** Messages of so many rows are drawn as a whole. */
const WHOLE = 64;
/** Rows that are drawn at once of longer ones, and the most that are kept. */
const STEP = 32;
const MOST = 192;

/** The byte layout of a message. Of a long one, it has the rows around the selected field, and more when you scroll. */
export class BytesPane {
  readonly element: HTMLElement = make("div", { className: "bytes" });
  readonly #events: BytesEvents;
  readonly #box: HTMLElement = make("div", { className: "scrolls", tabIndex: 0, ariaLabel: "Bytes", role: "group" });
  readonly #above: HTMLElement = make("p", { className: "inflated" });
  readonly #size: HTMLElement = make("span");
  readonly #legend: HTMLElement = make("ul", { className: "legend", ariaLabel: "Legend" });
  readonly #input: HTMLInputElement = make("input", {
    className: "byte",
    maxLength: 2,
    spellcheck: false,
    autocomplete: "off",
  });
  readonly #seen: IntersectionObserver;
  #state: BytesState | undefined;
  /** The rows that are drawn. */
  #from = 0;
  #to = 0;
  /** The byte that the input is over. */
  #typed = 0;

  constructor(events: BytesEvents) {
    this.#events = events;
    this.#above.append(
      this.#size,
      button("Back to the message", () => events.leave(), { className: "link" }),
    );
    this.element.append(this.#above, this.#box, this.#legend);
    this.#box.addEventListener("pointerover", (event) => {
      const part = partAt(event);
      if (part) events.point(rangeOf(part));
    });
    this.#box.addEventListener("pointerleave", () => events.point(undefined));
    this.#box.addEventListener("click", (event) => {
      const offset = this.#byteAt(event);
      // Selecting text ends with a click too.
      if (offset !== undefined && getSelection()?.isCollapsed !== false) events.select(offset);
    });
    onLostClick(this.#box, partAt, (part) => events.select(rangeOf(part).start));
    this.#box.addEventListener("dblclick", (event) => {
      const offset = this.#byteAt(event);
      if (offset !== undefined) this.edit(offset);
    });
    this.#box.addEventListener("keydown", (event) => {
      if (event.key !== "Enter" || event.target !== this.#box || !this.#state) return;
      event.preventDefault();
      this.edit(this.#state.selected.start);
    });
    this.#input.addEventListener("input", () => this.#typing());
    this.#input.addEventListener("keydown", (event) => this.#key(event));
    this.#input.addEventListener("blur", () => this.#stop());
    this.#seen = new IntersectionObserver(
      (entries) => {
        for (const { isIntersecting, target } of entries)
          if (isIntersecting) this.#more(target.classList.contains("before"));
      },
      { root: this.#box, rootMargin: "200px" },
    );
  }

  /** Draws a message. */
  show(state: BytesState): void {
    this.#state = state;
    this.element.classList.toggle("has-places", state.places !== undefined);
    this.#above.hidden = !state.isInner;
    this.#size.textContent = `Decompressed records, ${counted(state.bytes.length, "byte")}. `;
    this.#place();
    this.#draw();
    this.#reveal();
  }

  /** Selects a field of the same message. */
  select(selected: ByteRange, covered: ByteRange | undefined): void {
    const state = this.#state!;
    state.selected = selected;
    state.covered = covered;
    const row = Math.floor(selected.start / ROW);
    if (row < this.#from || row >= this.#to) {
      this.#place();
      this.#draw();
    } else this.#light(selected);
    this.#reveal();
  }

  /** Lights up a field that the reader points at, or the selected one again. */
  point(range: ByteRange | undefined): void {
    if (this.#state) this.#light(range ?? this.#state.selected);
  }

  /** Brings a byte onto the screen. */
  scrollTo(byteOffset: number): void {
    if (!this.#halfAt(byteOffset)) {
      this.#place(byteOffset);
      this.#draw();
    }
    this.#halfAt(byteOffset)?.scrollIntoView({ block: "nearest" });
  }

  /** Puts an input over a byte. */
  edit(byteOffset: number): void {
    const state = this.#state;
    if (!state || state.isInner || byteOffset >= state.bytes.length) return;
    const half = this.#halfAt(byteOffset);
    if (!half) return;
    this.#input.remove();
    this.#typed = byteOffset;
    this.#input.className = `byte c${byteOffset % HALF}`;
    this.#input.defaultValue = state.bytes[byteOffset]!.toString(16).padStart(2, "0");
    this.#input.value = this.#input.defaultValue;
    this.#input.ariaLabel = `Byte 0x${formatOffset(byteOffset)}`;
    half.append(this.#input);
    this.#input.focus();
    this.#input.select();
  }

  #typing(): void {
    const { value } = this.#input;
    if (!/^[0-9a-f]*$/i.test(value)) this.#input.value = value.replace(/[^0-9a-f]/gi, "");
    if (this.#input.value.length < 2) return;
    const at = this.#typed;
    this.#events.type(at, Number.parseInt(this.#input.value, 16));
    this.edit(Math.min(at + 1, this.#state!.bytes.length - 1));
  }

  #key(event: KeyboardEvent): void {
    const at = this.#typed;
    const step = { ArrowLeft: -1, ArrowRight: 1, ArrowUp: -ROW, ArrowDown: ROW }[event.key];
    if (event.key === "Escape" || event.key === "Enter") this.#box.focus();
    else if (step === undefined) return;
    else {
      const to = at + step;
      if (to < 0 || to >= this.#state!.bytes.length) return;
      this.#events.select(to);
      this.edit(to);
    }
    event.preventDefault();
    event.stopPropagation();
  }

  #stop(): void {
    // The input may lose the focus because its row is drawn again.
    setTimeout(() => {
      if (document.activeElement !== this.#input) this.#input.remove();
    });
  }

  /** The byte under the pointer. */
  #byteAt({ target, clientX }: MouseEvent): number | undefined {
    const half = (target as HTMLElement).closest<HTMLElement>(".half");
    const row = half?.parentElement;
    if (!row) return undefined;
    const { left, width } = half.getBoundingClientRect();
    const column = Math.min(HALF - 1, Math.max(0, Math.floor(((clientX - left) / width) * HALF)));
    const first = this.#from + this.#rows.indexOf(row);
    const offset = first * ROW + (half.previousElementSibling ? HALF : 0) + column;
    return offset < this.#state!.bytes.length ? offset : undefined;
  }

  /** The half row of a byte, if it's drawn. The end of the message is in the last one. */
  #halfAt(byteOffset: number): Element | undefined {
    const at = Math.min(byteOffset, this.#state!.bytes.length - 1);
    return this.#rows[Math.floor(at / ROW) - this.#from]?.children[Math.floor((at % ROW) / HALF)];
  }

  get #rows(): HTMLElement[] {
    return [...this.#box.querySelectorAll<HTMLElement>(".row")];
  }

  /** Chooses the rows to draw: all of them, or those around a byte. */
  #place(byteOffset: number = this.#state!.selected.start): void {
    const count = Math.ceil(this.#state!.bytes.length / ROW);
    const row = Math.floor(byteOffset / ROW);
    if (count <= WHOLE) [this.#from, this.#to] = [0, count];
    else if (row < this.#from || row >= Math.min(this.#to, count) || this.#to - this.#from > 2 * STEP) {
      this.#from = Math.max(0, Math.min(row - STEP / 4, count - STEP));
      this.#to = Math.min(count, this.#from + STEP);
    } else this.#to = Math.min(this.#to, count);
  }

  /** Draws more rows at an end, and forgets those that are far from it. */
  #more(isBefore: boolean): void {
    const count = Math.ceil(this.#state!.bytes.length / ROW);
    const kept = isBefore ? this.#from : this.#to - 1;
    const topOf = (row: number): number => this.#rows[row - this.#from]!.getBoundingClientRect().top;
    const top = topOf(kept);
    if (isBefore) {
      this.#from = Math.max(0, this.#from - STEP);
      this.#to = Math.min(this.#to, this.#from + MOST);
    } else {
      this.#to = Math.min(count, this.#to + STEP);
      this.#from = Math.max(this.#from, this.#to - MOST);
    }
    this.#draw();
    this.#box.scrollTop += topOf(kept) - top;
  }

  #draw(): void {
    const { bytes, root, body, selected, wrong, places, changes } = this.#state!;
    const [start, end] = [this.#from * ROW, Math.min(this.#to * ROW, bytes.length)];
    const message = tracedBytes(bytes, root, body, { start, end });
    const changed = (node: Node): boolean =>
      changes.some((change) => change.start < node.end && change.end > node.start);
    const marks = { wrong, changed };
    this.#seen.disconnect();
    const typing = document.activeElement === this.#input ? this.#input.value : undefined;
    if (start === 0 && end === bytes.length) this.#box.innerHTML = byteLayoutHtml(message, marks);
    else {
      const rest = (rows: number, where: string): string =>
        rows > 0 ? `<p class="rest ${where}">${grouped(rows)} more rows</p>` : "";
      const after = Math.ceil(bytes.length / ROW) - this.#to;
      const rows = layoutRowsHtml(message, start, end, marks);
      this.#box.innerHTML = `<div class="layout">${HEADS}${rest(this.#from, "before")}${rows}${rest(after, "after")}</div>`;
      for (const more of this.#box.querySelectorAll(".rest")) this.#seen.observe(more);
    }
    const told = message.leaves.filter(({ node, region }) => region !== "undecoded" || !wrong(node));
    const regions = new Set(told.map(({ region }) => region));
    const shown = (Object.keys(REGIONS) as Region[]).filter((region) => regions.has(region));
    this.#legend.replaceChildren(
      ...shown.map((region) => make("li", { className: `f ${region}` }, REGIONS[region].name)),
    );
    places?.draw(this.#box, start, this.#legend);
    this.#light(selected);
    if (typing === undefined) return;
    // Somebody is typing a byte, so the input moves to the new row.
    this.edit(this.#typed);
    if (typing.length === 1) {
      this.#input.value = typing;
      this.#input.setSelectionRange(1, 1);
    }
  }

  #light(range: ByteRange): void {
    const parts = this.#box.querySelectorAll<HTMLElement>(".f");
    lightUp(parts, range);
    const { covered, selected } = this.#state!;
    if (!covered || range !== selected) return;
    for (const part of parts) {
      const { start, end } = rangeOf(part);
      if (start < covered.end && end > covered.start) part.classList.add("in");
    }
  }

  #reveal(): void {
    const lit = this.#box.querySelector(".f.lit, .f.in")?.closest(".row") ?? this.#halfAt(this.#state!.selected.start);
    if (!lit) return;
    const [own, box] = [lit.getBoundingClientRect(), this.#box.getBoundingClientRect()];
    if (own.top < box.top + 22) this.#box.scrollTop += own.top - box.top - 30;
    else if (own.bottom > box.bottom) this.#box.scrollTop += Math.min(own.bottom - box.bottom, own.top - box.top - 30);
  }
}

function partAt(event: Event): HTMLElement | undefined {
  return (event.target as HTMLElement).closest<HTMLElement>("[data-a]") ?? undefined;
}
