import { make } from "../dom.ts";
import type { Entry } from "./listing.ts";

const MAX_LANES = 60;
/** The resolution of a lane. Entries that start in the same step share a bar. */
const STEPS = 1200;

/** The time line: a lane for each client or producer, and a bar for each entry. A click selects the nearest one. */
export class Lanes {
  /** Screen readers skip the picture, because the list has the same facts. */
  readonly element: HTMLElement = make("div", { className: "lanes", ariaHidden: "true" });
  readonly #tracks = new Map<string, HTMLElement>();
  readonly #mark = make("b");
  readonly #start: number;
  readonly #length: number;
  #entries: readonly Entry[] = [];

  constructor(all: readonly Entry[], tickText: (at: number) => string, select: (entry: Entry) => void) {
    this.#start = all.reduce((least, { start }) => Math.min(least, start), Infinity);
    this.#length = all.reduce((most, { start, length }) => Math.max(most, start + length - this.#start), 1);
    const lanes = make("div", { tabIndex: -1 });
    let track = make("div");
    for (const [i, name] of [...new Set(all.map(({ lane }) => lane))].entries()) {
      if (i <= MAX_LANES) {
        const own = make("div");
        own.addEventListener("click", ({ clientX }) => {
          const nearest = this.#nearest(own, clientX);
          if (nearest) select(nearest);
        });
        const label = i < MAX_LANES ? name : "all others";
        lanes.append(make("span", { title: label }, label), own);
        track = own;
      }
      this.#tracks.set(name, track);
    }
    this.element.append(lanes, this.#axis(tickText));
  }

  /** Draws the bars of some entries. */
  show(entries: readonly Entry[]): void {
    this.#entries = entries;
    const byTrack = Map.groupBy(entries, ({ lane }) => this.#tracks.get(lane));
    for (const track of new Set(this.#tracks.values())) {
      const own = byTrack.get(track) ?? [];
      const failed = own.filter(({ problems, isNormal }) => problems.length > 0 && !isNormal);
      track.innerHTML = `<svg viewBox="0 0 ${STEPS} 1" preserveAspectRatio="none"><path d="${this.#bars(own)}"/><path class="no" d="${this.#bars(failed)}"/></svg>`;
    }
  }

  /** Marks the selected entry. */
  mark({ lane, start, length }: Entry): void {
    const track = this.#tracks.get(lane);
    // A live list can drop the selected entry.
    if (!track) return;
    this.#mark.style.left = `${this.#shareAt(start) * 100}%`;
    this.#mark.style.width = `${(length / this.#length) * 100}%`;
    track.append(this.#mark);
    const box = track.parentElement!;
    const top = track.offsetTop;
    box.scrollTop = Math.max(Math.min(box.scrollTop, top), top + track.offsetHeight - box.clientHeight);
  }

  #shareAt(at: number): number {
    return (at - this.#start) / this.#length;
  }

  #bars(entries: readonly Entry[]): string {
    const widths = new Map<number, number>();
    for (const { start, length } of entries) {
      const x = Math.round(this.#shareAt(start) * STEPS);
      widths.set(x, Math.max(widths.get(x) ?? 0, Math.round((length / this.#length) * STEPS) - 2));
    }
    return Array.from(widths, ([x, width]) => `M${x} 0h${width}v1H${x}z`).join("");
  }

  #nearest(track: HTMLElement, clientX: number): Entry | undefined {
    const { left, width } = track.getBoundingClientRect();
    const at = this.#start + ((clientX - left) / width) * this.#length;
    const distance = ({ start, length }: Entry): number => Math.max(start - at, at - start - length, 0);
    const own = this.#entries.filter(({ lane }) => this.#tracks.get(lane) === track);
    return own.reduce((best, entry) => (distance(entry) <= distance(best!) ? entry : best), own[0]);
  }

  /** Draws up to five ticks at round numbers. */
  #axis(tickText: (at: number) => string): HTMLElement {
    const power = 10 ** Math.max(Math.floor(Math.log10(this.#length / 5)), 0);
    const step = power * ([1, 2, 5].find((factor) => 5 * factor * power >= this.#length) ?? 10);
    const axis = make("p");
    for (let i = 0; i < 5; i++) {
      const at = (Math.ceil(this.#start / step) + i) * step;
      if (this.#shareAt(at) > 0.95) break;
      axis.appendChild(make("span", {}, tickText(at))).style.left = `${this.#shareAt(at) * 100}%`;
    }
    return axis;
  }
}
