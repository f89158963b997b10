import { countMistakes } from "kafka-wire/internal/recognize";
import { formatOffset } from "kafka-wire/internal/render";
import { badgeOf, headlineOf } from "../troubleshoot/headline.ts";
import { make } from "./dom.ts";
import { createFaultList, type MistakeDisplay } from "./mistakes/fault-list.ts";
import { whenLoaded } from "./notice.ts";
import type { Opinion, Recognized } from "./recognition.ts";
import type { Choice, VerdictText } from "./verdict.ts";

/**
 * What to say about an opinion, without a button.
 * @param recognized the input that it's about, with the other opinions
 * @param choose opens another opinion
 * @param display shows the places of mistakes, if the opinion has a message
 */
export function opinionVerdict(
  opinion: Opinion,
  { notes, opinions, frames }: Recognized,
  choose: (other: Opinion) => void,
  display?: MistakeDisplay,
): VerdictText {
  const { title, certainty, faults, why, advice, fix, page, message, situation, lead, isOverLimit } = opinion;
  const isAboutText = !message && (situation ?? lead) !== undefined;
  const isWrong = fix !== undefined || (faults.length > 0 && !isOverLimit);
  const isSure = certainty === "certain" || certainty === "likely";
  const verdict: VerdictText = {
    state: isWrong ? "wrong" : isSure && !isOverLimit ? "fits" : "unsure",
    title: isAboutText ? headlineOf(opinion) : title,
    sentences: isAboutText
      ? [...faults, ...why]
      : [...faults.slice(0, 1), ...notes, ...why, ...advice, ...faults.slice(1, 4)],
    ruleNotes: opinion.ruleNotes,
    missingCodecs: opinion.missingCodecs,
    hasMessage: message !== undefined,
  };
  const mistakeCount = countMistakes(opinion);
  if (display && mistakeCount) {
    verdict.title = `${title}: ${mistakeCount}`;
    verdict.faultList = createFaultList(opinion, display);
    verdict.sentences = [...notes, ...why, ...advice];
  }
  if (isAboutText) verdict.answer = { badges: badgeOf(opinion), advice: adviceOf(opinion), notes };
  if (page) verdict.page = { href: `../${page}`, text: "Troubleshoot this" };
  const choice = (other: Opinion, about: string): Choice => ({
    title: other.title,
    about,
    isChosen: other === opinion,
    choose: () => choose(other),
  });
  if (frames.length > 1) {
    const choices = frames.map((frame) =>
      choice(frame.opinion, `${frame.end - frame.start} bytes at 0x${formatOffset(frame.start)}`),
    );
    return { ...verdict, readings: { title: `${frames.length} messages`, choices } };
  }
  const certain = opinions.filter((other) => other.certainty === "certain");
  if (certain.length > 1)
    return {
      ...verdict,
      readings: { title: "Found in this text", choices: certain.map((other) => choice(other, "")) },
    };
  if (opinions[0]?.certainty !== "possible" || opinions.length < 2) return verdict;
  const choices = opinions.map((other) => choice(other, countMistakes(other) ?? other.faults[0] ?? other.why[0] ?? ""));
  return { ...verdict, readings: { title: "Possible readings", choices } };
}

function adviceOf(opinion: Opinion): HTMLElement {
  const box = make("div", { className: "explained" });
  whenLoaded("Loading the advice", import("./show-advice.ts"), ({ showAdvice }) => showAdvice(box, opinion));
  return box;
}
