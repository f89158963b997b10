import { isSettingLine, loginNote, placeholderNote } from "../../../src/troubleshoot/advice/index.ts";
import { make, withCode } from "../workbench/dom.ts";
import type { Opinion } from "../workbench/recognition.ts";
import { commandBlock } from "./command-block.ts";

type Step = NonNullable<Opinion["situation"]>["steps"][number];

const JAVA_NAMES = "These settings have Java's names. The page below has them for other libraries.";

/**
 * Shows what to do about an opinion: the first step, the likely causes, the other steps, and pages. It needs answer.css.
 * @param heading the level of its headings
 */
export function adviceView({ situation, lead, advice, page }: Opinion, heading: "h2" | "h3"): HTMLElement[] {
  const { steps = [] } = situation ?? lead ?? {};
  const [first, ...others] = steps;
  const program = situation?.framework ?? situation?.library;
  const titleFor = (title: string, some: readonly Step[]): HTMLElement =>
    make(heading, {}, program && some.some(hasSettings) ? `${title} for ${program}` : title);
  const parts = first ? [cardView(titleFor("First step", [first]), first)] : advice.map(paragraph);
  if (situation?.causes.length)
    parts.push(make(heading, {}, "Likely causes"), listView("ol", situation.causes.map(withCode)));
  if (others.length > 0) parts.push(titleFor("Next steps", others), listView("ol", others.map(stepView)));
  const note = loginNote(steps.flatMap(({ code, isCheck }) => (isCheck ? [] : code)));
  if (note) parts.push(paragraph(note));
  if (situation && !situation.library && steps.some(hasSettings)) parts.push(paragraph(JAVA_NAMES));
  if (situation?.matched) parts.push(make("p", { className: "small soft" }, `Matched: ${situation.matched}`));
  if (situation) parts.push(make("p", { className: "more" }, "More: ", linkView(page!, situation.title)));
  const links = lead?.pages.map(({ id, title }) => [linkView(`troubleshoot/${id}/`, title)]) ?? [];
  // Without a step, the headline already says that these are pages.
  if (links.length > 0 && first) parts.push(make(heading, {}, "Pages to read"));
  return links.length > 0 ? [...parts, listView("ul", links)] : parts;
}

/** Shows a sentence that has its code in backticks. */
export function paragraph(text: string): HTMLElement {
  return make("p", {}, ...withCode(text));
}

function cardView(title: HTMLElement, step: Step): HTMLElement {
  const note = placeholderNote(step.code);
  const card = make("div", { className: "first-step" }, title, ...stepView(step));
  if (note) card.append(make("p", { className: "small soft" }, note));
  return card;
}

/** A check has its command first, so that a phone shows it sooner. */
function stepView({ text, code, isCheck }: Step): HTMLElement[] {
  const blocks = code.map(commandBlock);
  return isCheck ? [...blocks, paragraph(text)] : [paragraph(text), ...blocks];
}

function listView(tag: "ol" | "ul", items: readonly (Node | string)[][]): HTMLElement {
  return make(tag, { className: "in-order" }, ...items.map((item) => make("li", {}, ...item)));
}

function linkView(page: string, title: string): HTMLElement {
  return make("a", { href: `../${page}` }, ...withCode(title));
}

function hasSettings({ code }: Step): boolean {
  return code.some(isSettingLine);
}
