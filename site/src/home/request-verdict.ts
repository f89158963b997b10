import { countMistakes, numberFaults } from "../../../src/inspect/recognize/index.ts";
import { prose } from "../lib/html.ts";
import { splitSentences } from "../search/sentences.ts";
import type { Opinion } from "../workbench/recognition.ts";

/** What the home page says below its request. */
interface RequestVerdict {
  state: "fits" | "wrong";
  html: string;
  /** The text of the button. */
  action: string;
}

/** Says what is wrong with the home page's request, in the words of the workbench. */
export function describeVerdict(opinion: Opinion): RequestVerdict {
  const { title, faults, fix, mistakes = [], ruleNotes = [] } = opinion;
  const fault = faults[0] ?? ruleNotes[0]?.text;
  const action = fix ? "Apply fix" : fault === undefined ? "Break it again" : "Start again";
  if (fault === undefined)
    return { state: "fits", html: `<b>This is a valid ${prose(title)}.</b> Every byte belongs to a field.`, action };
  if (mistakes.length > 0 && faults.length > 1) {
    const lines = [`<b>${countMistakes(opinion)}</b>`, ...numberFaults(opinion).map(prose)];
    return { state: "wrong", html: lines.join("<br>"), action };
  }
  const [finding = "", ...advice] = splitSentences(fault);
  return { state: "wrong", html: `<b>${prose(finding)}</b> ${prose(advice.join(" "))}`, action };
}
