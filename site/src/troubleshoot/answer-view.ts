import { grouped } from "kafka-wire/internal/text";
import { button, make, withCode } from "../workbench/dom.ts";
import type { Opinion, Recognized } from "../workbench/recognition.ts";
import { commandBlock } from "./command-block.ts";

const JAVA_NAMES = "These settings have Java's names. The page below has them for other libraries.";

/** Returns the first line of the answer about a text. */
export function headlineOf({ title, certainty }: Opinion): string {
  if (certainty === "unknown") return "kwire doesn't know this error";
  return certainty === "possible" ? `Guess: ${title}` : title;
}

/**
 * Shows what a pasted text tells of: the first opinion in full, and the others as a list.
 * @param openWorkbench opens the text in the workbench, if it has bytes
 */
export function answerView({ opinions, notes }: Recognized, openWorkbench: () => void): HTMLElement[] {
  const [first, ...rest] = opinions;
  if (!first) return notes.map(paragraph);
  const others = rest.filter(({ seen, situation }) => seen ?? situation);
  const parts: HTMLElement[] = [make("h2", {}, ...withCode(headlineOf(first)))];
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
  const summary = make("summary", {}, make("b", {}, ...withCode(headlineOf(opinion))));
  if (opinion.seen) summary.append(make("span", { className: "small soft" }, seenText(opinion.seen)));
  return make("details", {}, summary, ...detailsOf(opinion));
}

function detailsOf({ faults, why, advice, situation, page }: Opinion): HTMLElement[] {
  const what = [...faults, ...why].map(paragraph);
  if (!situation) return [...what, ...advice.map(paragraph)];
  const causes = situation.causes.map(withCode);
  const steps = situation.steps.map(({ text, code }) => [...withCode(text), ...code.map(commandBlock)]);
  const hasSettings = situation.steps.some(({ code }) => code.some((line) => /^[\w.]+=/.test(line)));
  return [
    ...what,
    ...listView("Likely causes", causes),
    ...listView(situation.library ? `Fix for ${situation.framework ?? situation.library}` : "Fix", steps),
    ...(hasSettings && !situation.library ? [paragraph(JAVA_NAMES)] : []),
    make("p", {}, "More: ", make("a", { href: `../${page}` }, ...withCode(situation.title))),
  ];
}

function listView(title: string, items: readonly (Node | string)[][]): HTMLElement[] {
  if (items.length === 0) return [];
  const list = make("ol", { className: "in-order" }, ...items.map((item) => make("li", {}, ...item)));
  return [make("h3", {}, title), list];
}

function seenText({ count, firstLine, lastLine, firstTime, lastTime }: NonNullable<Opinion["seen"]>): string {
  const times = count === 1 ? "Once" : `${grouped(count)} times`;
  const lines = firstLine === lastLine ? `line ${firstLine}` : `lines ${firstLine} to ${lastLine}`;
  if (firstTime === undefined) return `${times}, in ${lines}`;
  const when = lastTime && lastTime !== firstTime ? `from ${firstTime} to ${lastTime}` : `at ${firstTime}`;
  return `${times}, in ${lines}, ${when}`;
}

function paragraph(text: string): HTMLElement {
  return make("p", {}, ...withCode(text));
}
