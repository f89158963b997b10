/** The parts of a report that `--client` and `--codec` share. @module */

import { counted } from "../../../core/text/index.ts";
import { oneLine, style } from "../../io/style.ts";
import { type AdapterRun, countResults, hasFailed } from "./adapter-run.ts";

const SHOWN_NAMES = 5;

/** Fits a text to the terminal. */
export type Paragraph = (text: string, indent?: string) => string;

/** Returns a report's first line. */
export function formatVerdict({ checks, suite, error }: AdapterRun): string {
  const known = checks.filter((check) => hasFailed(check) && check.isKnown);
  const { pass, note, fail, timeout, absent, skipped } = countResults(
    checks.filter((check) => !(hasFailed(check) && check.isKnown)),
  );
  const counts = [
    fail > 0 ? `${counted(fail, "check")} failed, ${pass} passed` : `${counted(pass, "check")} passed, none failed`,
    timeout > 0 && `${timeout} timed out`,
    known.length > 0 && counted(known.length, "known failure"),
    note > 0 && counted(note, "note"),
    absent > 0 && `${absent} absent`,
    skipped > 0 && `${skipped} skipped`,
    checks.some(({ result, isProblem }) => result === "skipped" && isProblem) && "so --strict fails",
  ];
  const colour = checks.some(({ isProblem }) => isProblem) ? "red" : error ? "yellow" : "green";
  return `${error ? "The run has no verdict. " : ""}${style(colour, counts.filter(Boolean).join(", "))} (suite ${suite})`;
}

/** Commands and links stay on one line, so that you can copy them. */
export function formatToCopy(text: string): string {
  return `  ${style("gray", oneLine(text))}`;
}

/** Returns the lines that show the end of an adapter's standard error. */
export function formatStderr(lines: readonly string[]): string[] {
  return lines.length > 0
    ? ["  The adapter's standard error ends with:", ...lines.map((line) => `    ${oneLine(line)}`)]
    : [];
}

/** Lists the first few names, and counts the others. */
export function listSome(names: readonly string[]): string {
  const more = names.length > SHOWN_NAMES ? ` and ${names.length - SHOWN_NAMES} more` : "";
  return names.slice(0, SHOWN_NAMES).join(", ") + more;
}
