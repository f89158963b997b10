import { formatHeadline } from "../../../src/inspect/explanation/index.ts";
import { make } from "../workbench/dom.ts";
import type { Opinion } from "../workbench/recognition.ts";

/** Returns the first line of the answer about a text. Like `kwire explain`, it says if the answer isn't certain. */
export function headlineOf(opinion: Opinion): string {
  if (opinion.certainty !== "unknown") return formatHeadline(opinion);
  return opinion.lead && opinion.lead.kind !== "nothing" ? opinion.title : "kwire doesn't know this error";
}

/** Returns the badge that says whether an opinion's situation is harmless, if it has one. */
export function badgeOf({ harm }: Opinion): HTMLElement[] {
  return harm ? [make("span", { className: `harm harmless-${harm.harmless}` }, harm.label)] : [];
}
