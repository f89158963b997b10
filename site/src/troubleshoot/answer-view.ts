import { grouped } from "../../../src/core/text/index.ts";
import { numberFaults } from "../../../src/inspect/recognize/index.ts";
import { button, make, withCode } from "../workbench/dom.ts";
import type { Opinion, Recognized } from "../workbench/recognition.ts";
import { adviceView, paragraph } from "./advice-view.ts";
import { badgeOf, headlineOf } from "./headline.ts";

/**
 * Shows what a pasted text tells of: the first opinion in full, and the others as a list.
 * @param openWorkbench opens the text in the workbench, if it has bytes
 */
export function answerView({ opinions, notes }: Recognized, openWorkbench: () => void): HTMLElement[] {
  const [first, ...rest] = opinions;
  if (!first) return notes.map(paragraph);
  const others = rest.filter(({ seen, situation }) => seen ?? situation);
  const parts: HTMLElement[] = [
    make("div", { className: "headline" }, make("h2", {}, ...withCode(headlineOf(first))), ...badgeOf(first)),
  ];
  if (first.seen && (others.length > 0 || first.seen.lastLine > 1))
    parts.push(make("p", { className: "small soft" }, seenText(first.seen)));
  for (const part of detailsOf(first)) parts.push(part);
  if (first.message)
    parts.push(make("p", {}, button("Open the bytes in the workbench", openWorkbench, { className: "button main" })));
  if (others.length > 0) parts.push(make("h2", {}, "Also in this log"));
  for (const other of others) parts.push(otherView(other));
  return notes.length > 0 ? [...parts, make("h3", {}, "Notes"), ...notes.map(paragraph)] : parts;
}

function otherView(opinion: Opinion): HTMLElement {
  const summary = make("summary", {}, make("b", {}, ...withCode(headlineOf(opinion))), ...badgeOf(opinion));
  if (opinion.seen) summary.append(make("span", { className: "small soft" }, seenText(opinion.seen)));
  return make("details", {}, summary, ...detailsOf(opinion));
}

function detailsOf(opinion: Opinion): HTMLElement[] {
  return [...[...numberFaults(opinion), ...opinion.why].map(paragraph), ...adviceView(opinion, "h3")];
}

function seenText({ count, firstLine, lastLine, firstTime, lastTime }: NonNullable<Opinion["seen"]>): string {
  const times = count === 1 ? "Once" : `${grouped(count)} times`;
  const lines = firstLine === lastLine ? `line ${firstLine}` : `lines ${firstLine} to ${lastLine}`;
  if (firstTime === undefined) return `${times}, in ${lines}`;
  const when = lastTime && lastTime !== firstTime ? `from ${firstTime} to ${lastTime}` : `at ${firstTime}`;
  return `${times}, in ${lines}, ${when}`;
}
