import type { RuleNote } from "../../../src/core/rules/index.ts";
import { make, withCode } from "./dom.ts";
import { createFold } from "./view-options.ts";

/** What the page says about the input. */
export interface VerdictText {
  /** `fits` and `wrong` are certain. `unsure` means that other readings are nearly as good, or that nothing fits. */
  state: "fits" | "wrong" | "unsure";
  title: string;
  /** The most important sentence comes first. Only that one is shown if there is a message below. */
  sentences: readonly string[];
  /** The mistakes in the message. They take the place of the first sentence. */
  faultList?: HTMLElement | undefined;
  /** What kwire has assumed, or what to do next. They are never folded away. */
  remarks?: readonly HTMLElement[] | undefined;
  /** Values that fit, but that a rule forbids or warns of. */
  ruleNotes?: readonly RuleNote[] | undefined;
  /** The compression types whose records weren't checked. */
  missingCodecs?: readonly string[] | undefined;
  /** Whether compressed records are all x, as in a share link. */
  hasHiddenRecords?: boolean | undefined;
  /** For an error message: what follows its title, and what follows its sentences. */
  answer?: { badges: readonly HTMLElement[]; advice: HTMLElement; notes: readonly string[] } | undefined;
  /** The page that explains the message. */
  page?: { href: string; text: string } | undefined;
  action?: { text: string; about?: string; isMain: boolean; run(): void } | undefined;
  /** Other things that the input may be, or its frames. */
  readings?: HTMLElement | undefined;
  /** Whether a message is shown below. */
  hasMessage: boolean;
}

/** Shows what the input is, what is wrong with it and what corrects it. */
export function showVerdict(box: HTMLElement, verdict: VerdictText): void {
  const { title, sentences, ruleNotes = [], missingCodecs = [], answer, page, action, readings, hasMessage } = verdict;
  const state = chooseState(verdict);
  const sign = { wrong: "!", unsure: "?", fits: "" }[state];
  const { faultList } = verdict;
  const first = faultList ? undefined : sentences[0];
  const others = faultList ? sentences : sentences.slice(1);
  // A screen reader announces changes of an element that stays.
  const words = box.querySelector<HTMLElement>("[role=status]")!;
  words.replaceChildren(
    make("h1", {}, make("i", { className: state, ariaHidden: "true" }, sign), title, ...(answer?.badges ?? [])),
  );
  const text = make("p", {}, ...withCode(first ?? ""));
  if (page) text.append(first ? " " : "", make("a", { href: page.href }, page.text));
  if (faultList) words.append(faultList);
  else if (first || page) words.append(text);
  for (const type of missingCodecs)
    words.append(make("p", {}, `The records aren't checked, because the code for ${type} hasn't loaded.`));
  if (verdict.hasHiddenRecords)
    words.append(
      make("p", {}, "The compressed records are hidden, not checked. Their bytes are all x, as in a share link."),
    );
  for (const note of ruleNotes) {
    const link = make("a", { href: `../${note.page}` }, `Rule ${note.rule}`);
    words.append(make("p", { className: "rule-note" }, ...withCode(note.text), " ", link));
  }
  words.append(...(verdict.remarks ?? []));
  const rest = others.map((sentence) => make("p", {}, ...withCode(sentence)));
  if (faultList && page) rest.push(text);
  const isFolded = hasMessage && rest.length > 0;
  const summary = make("summary", {}, faultList ? "Details" : "Why");
  (isFolded ? words.appendChild(createFold("verdict", summary)) : words).append(...rest);
  if (answer) words.append(answer.advice, ...answer.notes.map((note) => make("p", {}, ...withCode(note))));
  const focused = document.activeElement?.closest(".do, .readings")?.className;
  removeControls(box);
  if (action) {
    const button = make("button", { type: "button", className: action.isMain ? "button main" : "button" }, action.text);
    button.addEventListener("click", action.run);
    words.after(make("div", { className: "do" }, button, action.about ?? ""));
    if (focused === "do") button.focus();
  }
  if (!readings) return;
  box.append(readings);
  if (focused === "readings") readings.querySelector<HTMLElement>(":checked")?.focus();
}

/** Removes the verdict, with its button and its readings. */
export function clearVerdict(box: HTMLElement): void {
  box.querySelector("[role=status]")!.replaceChildren();
  removeControls(box);
}

function removeControls(box: HTMLElement): void {
  for (const old of box.querySelectorAll(":scope > :is(.do, .readings)")) old.remove();
}

/** A message only gets a tick if all of it was read, and it breaks no rule. */
function chooseState({
  state,
  ruleNotes = [],
  missingCodecs = [],
  hasHiddenRecords,
}: VerdictText): VerdictText["state"] {
  if (state !== "fits") return state;
  if (ruleNotes.some(({ broken }) => broken)) return "wrong";
  return missingCodecs.length > 0 || hasHiddenRecords ? "unsure" : "fits";
}
