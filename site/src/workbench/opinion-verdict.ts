import { countMistakes, nameAssumedFraming } from "../../../src/inspect/recognize/index.ts";
import { formatOffset } from "../../../src/inspect/render/index.ts";
import { badgeOf, headlineOf } from "../troubleshoot/headline.ts";
import { make } from "./dom.ts";
import { createFaultList, type MistakeDisplay } from "./mistakes/fault-list.ts";
import { whenLoaded } from "./notice.ts";
import { type Choice, createReadingList } from "./reading-list.ts";
import type { Opinion, Recognized } from "./recognition.ts";
import type { VerdictText } from "./verdict.ts";

/**
 * What to say about an opinion, without a button.
 * @param recognized the input that it's about, with the other opinions
 * @param choose opens another opinion
 * @param display shows the places of mistakes, if the opinion has a message
 */
export function opinionVerdict(
  opinion: Opinion,
  { notes, opinions, frames, areFramesValid }: Recognized,
  choose: (other: Opinion) => void,
  display?: MistakeDisplay,
): VerdictText {
  const { title, faults, why, advice, page, message, situation, lead, guess, hasHiddenRecords } = opinion;
  const isAboutText = !message && (situation ?? lead) !== undefined;
  const faultyCount = frames.filter((frame) => hasFault(frame.opinion)).length;
  const isWrong = faultyCount > 0 || hasFault(opinion);
  const isSure =
    areFramesValid &&
    [opinion, ...frames.map((frame) => frame.opinion)].every((other) => isChecked(other) && !other.removal);
  const verdict: VerdictText = {
    state: isWrong ? "wrong" : isSure ? "fits" : "unsure",
    title: isAboutText ? headlineOf(opinion) : title,
    sentences: isAboutText
      ? [...faults, ...why]
      : [...faults.slice(0, 1), ...notes, ...why, ...advice, ...faults.slice(1, 4)],
    ruleNotes: opinion.ruleNotes,
    missingCodecs: opinion.missingCodecs,
    hasHiddenRecords,
    hasMessage: message !== undefined,
  };
  const mistakeCount = countMistakes(opinion);
  if (display && mistakeCount) {
    verdict.title = `${title}: ${mistakeCount}`;
    verdict.faultList = createFaultList(opinion, display);
    verdict.sentences = [...notes, ...why, ...advice];
  }
  const isAllRead = opinion.missingCodecs.length === 0 && !hasHiddenRecords;
  const framing = nameAssumedFraming(opinion);
  const remarks: HTMLElement[] = guess ? [make("p", {}, guess)] : [];
  if (framing) remarks.push(make("p", {}, `kwire assumed ${framing}. You can choose another framing below.`));
  else if (faultyCount > 0 && !hasFault(opinion))
    remarks.push(make("p", {}, "Another message in this input has a fault."));
  else if (opinion.uncheckedMember) remarks.push(make("p", {}, opinion.uncheckedMember));
  else if (opinion.removal) remarks.push(make("p", {}, opinion.removal));
  else if (message && isAllRead && !isWrong && areFramesValid && faults.length === 0)
    remarks.push(createNextSteps(opinion));
  verdict.remarks = remarks;
  if (isAboutText) verdict.answer = { badges: badgeOf(opinion), advice: adviceOf(opinion), notes };
  if (page) verdict.page = { href: `../${page}`, text: "Troubleshoot this" };
  const choice = (other: Opinion, about: string): Choice => ({
    title: other.title,
    about,
    isChosen: other === opinion,
    choose: () => choose(other),
  });
  if (frames.length > 1) return verdict;
  const certain = opinions.filter((other) => other.certainty === "certain");
  if (certain.length > 1) {
    const choices = certain.map((other) => choice(other, ""));
    return { ...verdict, readings: createReadingList("Found in this text", choices) };
  }
  const isFramingOpen = new Set(opinions.flatMap(({ assumedFraming }) => assumedFraming ?? [])).size > 1;
  if (!isFramingOpen && (opinions[0]?.certainty !== "possible" || opinions.length < 2)) return verdict;
  const choices = opinions.map((other) => {
    const problem = countMistakes(other) ?? other.faults[0];
    const otherFraming = isFramingOpen && nameAssumedFraming(other);
    return choice(other, otherFraming ? `As ${otherFraming}: ${problem ?? "valid"}` : (problem ?? other.why[0] ?? ""));
  });
  return { ...verdict, readings: createReadingList("Possible readings", choices) };
}

/**
 * Lists the messages of an input that has several.
 * @param open the index of the one that is shown
 */
export function listFrames(
  { frames }: Recognized,
  open: number,
  isEdited: (index: number) => boolean,
  choose: (other: Opinion) => void,
): HTMLElement {
  const choices = frames.map(({ opinion, start, end }, i) => ({
    title: opinion.title,
    about: isEdited(i) ? "Edited" : `${end - start} bytes at 0x${formatOffset(start)}`,
    isChosen: i === open,
    hasFault: !isEdited(i) && hasFault(opinion),
    choose: () => choose(opinion),
  }));
  const faultyCount = choices.filter((choice) => choice.hasFault).length;
  const legend = `${frames.length} messages${faultyCount > 0 ? `, ${faultyCount} with a fault` : ""}`;
  return createReadingList(legend, choices);
}

/** Returns the opinion to open. Of several messages, that is the first one with a fault. */
export function chooseFirstOpinion({ opinions: [ofWhole], frames }: Recognized): Opinion | undefined {
  const ofFrames = frames.map(({ opinion }) => opinion);
  const first = ofFrames[0]?.message && !ofWhole?.message ? ofFrames[0] : ofWhole;
  return ofFrames.find(isMalformed) ?? ofFrames.find(hasFault) ?? first;
}

function isMalformed({ fix, faults, isOverLimit }: Opinion): boolean {
  return fix !== undefined || (faults.length > 0 && !isOverLimit);
}

function hasFault(opinion: Opinion): boolean {
  return isMalformed(opinion) || (opinion.ruleNotes ?? []).some(({ broken }) => broken);
}

/** Whether kwire knows what a message is, and has read all of it. */
function isChecked({ certainty, isOverLimit, missingCodecs, uncheckedMember }: Opinion): boolean {
  return (
    (certainty === "certain" || certainty === "likely") &&
    !isOverLimit &&
    missingCodecs.length === 0 &&
    !uncheckedMember
  );
}

/** If the bytes are valid, a mistake can only be in a value, or in the code that reads them. */
function createNextSteps({ recordedPage, message }: Opinion): HTMLElement {
  const { subject } = message!;
  const isBody = subject.kind === "message" && !subject.stored;
  const comparison = recordedPage
    ? [" against ", make("a", { href: `../${recordedPage}` }, "a recorded exchange")]
    : [];
  const test = make("a", { href: "../docs/codecs/" }, make("code", {}, "kwire test codec"));
  return make(
    "p",
    {},
    `The bytes are valid${isBody ? " as a body without a header" : ""}. Check the tree's values`,
    ...comparison,
    ", or your reader with ",
    test,
    ".",
  );
}

function adviceOf(opinion: Opinion): HTMLElement {
  const box = make("div", { className: "explained" });
  whenLoaded("Loading the advice", import("./show-advice.ts"), ({ showAdvice }) => showAdvice(box, opinion));
  return box;
}
