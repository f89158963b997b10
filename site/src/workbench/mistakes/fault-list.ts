import { grouped } from "../../../../src/core/text/index.ts";
import type { EncoderMistake, Verdict } from "../../../../src/inspect/recognize/index.ts";
import type { ByteRange } from "../../scripts/fields.ts";
import { button, make, withCode } from "../dom.ts";
import { keyOfRange } from "./correction.ts";

/** What shows the places of mistakes. */
export interface MistakeDisplay {
  highlightMistake(number: number | undefined): void;
  goToPlace(place: ByteRange): void;
}

/** Lists the faults of a verdict. Mistakes have numbers. The lines that introduce them or tie with them don't. */
export function createFaultList(
  { faults, mistakes = [] }: Pick<Verdict, "faults" | "mistakes">,
  display: MistakeDisplay,
): HTMLElement {
  const list = make("div", { className: "fault-list" });
  for (const fault of faults) {
    const index = mistakes.findIndex(({ text }) => text === fault);
    list.append(index < 0 ? make("p", {}, ...withCode(fault)) : createLine(mistakes[index]!, index + 1, display));
  }
  const highlight = (target: EventTarget | null): void => {
    const line = target instanceof Element ? target.closest<HTMLElement>("[data-mistake]") : null;
    display.highlightMistake(line ? Number(line.dataset.mistake) : undefined);
  };
  list.addEventListener("pointerover", ({ target }) => highlight(target));
  list.addEventListener("pointerleave", () => highlight(document.activeElement));
  list.addEventListener("focusin", ({ target }) => highlight(target));
  list.addEventListener("focusout", () => highlight(null));
  return list;
}

function createLine(mistake: EncoderMistake, number: number, display: MistakeDisplay): HTMLElement {
  const places = [...new Map(mistake.places.map((place) => [keyOfRange(place), place])).values()];
  const count = grouped(places.length);
  let current = -1;
  const goToNext = (): void => {
    current = (current + 1) % places.length;
    if (places.length > 1) next.textContent = `Place ${grouped(current + 1)} of ${count}`;
    display.goToPlace(places[current]!);
  };
  const next = button(places.length > 1 ? `Show ${count} places` : "Show the place", goToNext, {
    className: "link",
    title: `Go to the next place of mistake ${number}`,
  });
  const attributes = { "data-mistake": String(number) };
  return make("p", { attributes }, make("b", {}, String(number)), " ", ...withCode(mistake.text), " ", next);
}
