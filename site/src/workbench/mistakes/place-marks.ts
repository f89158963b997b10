import { spacedHex } from "../../../../src/core/wire/index.ts";
import { HALF } from "../../message/byte-layout.ts";
import { make } from "../dom.ts";
import type { Correction } from "./correction.ts";

/** The numbered marks of mistakes in a byte layout. They have no text, so copying a row still gives hex. */
export class PlaceMarks {
  readonly #correction: Correction;
  #layout: HTMLElement | undefined;
  #highlighted: number | undefined;

  constructor(correction: Correction) {
    this.#correction = correction;
  }

  /**
   * Marks rows that were just drawn, and adds the kinds of marks to their legend.
   * @param firstByte the offset of the first row
   */
  draw(layout: HTMLElement, firstByte: number, legend: HTMLElement): void {
    this.#layout = layout;
    markPlaces(layout, firstByte, this.#correction);
    this.highlight(this.#highlighted);
    const kinds = new Set(this.#correction.places.map(({ start, end }) => (start === end ? "missing" : "wrong")));
    for (const kind of kinds) legend.append(make("li", { className: `f ${kind}-bytes` }, `${kind} bytes`));
  }

  /** Highlights the marks of one mistake, or of none. */
  highlight(number: number | undefined): void {
    this.#highlighted = number;
    for (const mark of this.#layout?.querySelectorAll(".place") ?? [])
      mark.classList.toggle("pointed", mark.matches(`[data-mistakes~="${number}"]`));
  }
}

function markPlaces(layout: HTMLElement, firstByte: number, { bytes, places }: Correction): void {
  const halves = [...layout.querySelectorAll(".half")];
  const drawn = places.filter(({ start, end }) => end >= firstByte && start <= firstByte + halves.length * HALF);
  for (const [index, half] of halves.entries()) {
    const halfStart = firstByte + index * HALF;
    const halfEnd = Math.min(halfStart + HALF, bytes.length);
    for (const { start, end, numbers } of drawn) {
      const [from, to] = [Math.max(start, halfStart), Math.min(end, halfEnd)];
      const hasGap = start === end && start >= halfStart && (start < halfEnd || halfEnd === bytes.length);
      if (from >= to && !hasGap) continue;
      const className = `place c${from - halfStart} ${hasGap ? "missing" : `w${to - from}`}`;
      const attributes = { "data-mistakes": numbers.join(" "), "data-hex": spacedHex(bytes.subarray(from, to)) };
      half.append(make("i", { className, ariaHidden: "true", attributes }));
    }
  }
}
