import { counted } from "../../core/text/index.ts";

/** The results of a diagnosis, the worst first. */
const RESULTS = ["problems", "incomplete", "unproven", "clean"] as const;

/**
 * - `problems`: a finding shows harm.
 * - `incomplete`: no finding does, but kwire couldn't judge all that you asked about.
 * - `unproven`: kwire saw something that may be harm, or may be on purpose.
 * - `clean`: kwire judged all that it saw, apart from minor gaps, and found no problem.
 */
export type DiagnosisResult = (typeof RESULTS)[number];

/** Something that wasn't checked, or that stays open. */
export interface Gap {
  /** Its line under "Not checked". It has none if another part of the report shows it. */
  text?: string | undefined;
  /** The best result of a diagnosis that has it. Minor gaps, which healthy traffic has too, allow `clean`. */
  allows: Exclude<DiagnosisResult, "problems">;
}

/** Returns the best result that all findings and gaps allow. */
export function decideResult(parts: readonly { allows: DiagnosisResult }[]): DiagnosisResult {
  return RESULTS.find((result) => parts.some(({ allows }) => allows === result)) ?? "clean";
}

/** Returns the first words of a headline. */
export function nameResult(result: DiagnosisResult, problemCount: number, noun = "problem"): string {
  if (result === "problems") return counted(problemCount, "problem");
  return result === "clean" ? `No ${noun}s found` : `No ${noun} proven`;
}

/** Returns the lines of "Not checked". */
export function listNotChecked(gaps: readonly Gap[]): string[] {
  return gaps.flatMap(({ text }) => text ?? []);
}

/** Returns a gap that keeps no diagnosis from being clean. */
export function minorGap(text: string): Gap {
  return { text, allows: "clean" };
}
