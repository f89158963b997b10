import { counted } from "../../core/text/index.ts";
import type { Verdict } from "../explanation/index.ts";

type Faults = Pick<Verdict, "faults" | "mistakes">;

/** `2 likely mistakes`. Undefined if there are none. */
export function countMistakes({ mistakes = [] }: Faults): string | undefined {
  return mistakes.length > 0 ? counted(mistakes.length, "likely mistake") : undefined;
}

/** Returns the faults as lines to print. If there are several mistakes, those have numbers, to which ties refer. */
export function numberFaults({ faults, mistakes = [] }: Faults): string[] {
  return faults.map((fault) => {
    const number = mistakes.findIndex(({ text }) => text === fault) + 1;
    return number > 0 && mistakes.length > 1 ? `${number}. ${fault}` : fault;
  });
}
