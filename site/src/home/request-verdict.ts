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
export function describeVerdict({ title, faults, fix, ruleNotes = [] }: Opinion): RequestVerdict {
  const fault = faults[0] ?? ruleNotes[0]?.text;
  const action = fix?.text ?? "Break it again";
  if (fault === undefined)
    return { state: "fits", html: `<b>This is a valid ${prose(title)}.</b> Every byte belongs to a field.`, action };
  const [finding = "", ...advice] = splitSentences(fault);
  return { state: "wrong", html: `<b>${prose(finding)}</b> ${prose(advice.join(" "))}`, action };
}
