import { groupsByKey } from "../../../core/collections/index.ts";
import { counted } from "../../../core/text/index.ts";
import { SERVED_SITE } from "../../io/served-site.ts";
import { oneLine, style } from "../../io/style.ts";
import { table } from "../../io/table.ts";
import { prose, wrap } from "../../io/wrap.ts";
import { failureDetails, failureLine, ruleLine } from "./failure-text.ts";
import { countsOf, type RunOutcome, type ShownCheck } from "./outcome.ts";

const PIPE_WIDTH = 120;
/** A longer `kwire send` command is only in the JSON and in the JUnit file. */
const LONGEST_COMMAND = 160;

/** Returns the report for people: the verdict, each new failure, and the counts. */
export function reportText({ address, checks, error }: RunOutcome, columns: number | undefined): string {
  const wrapped = (text: string): string => wrap(text, columns);
  const { pass, fail } = countsOf(checks);
  const failed = checks.filter(({ result, isKnown }) => result === "fail" && !isKnown);
  const known = fail > failed.length ? `, ${counted(fail - failed.length, "known failure")}` : "";
  const missed = checks.filter(({ result, isProblem }) => result === "skipped" && isProblem).length;
  const strict = missed > 0 ? style("red", `. --strict fails, because kwire skipped ${counted(missed, "check")}`) : "";
  const verdict =
    failed.length > 0
      ? style("red", `${counted(failed.length, "check")} failed, ${pass} passed${known}`)
      : style(error || missed > 0 ? "yellow" : "green", `${counted(pass, "check")} passed, none failed${known}`);
  const failures = [...groupsByKey(failed, causeOf).values()].map((same) => failureText(same, columns));
  const levels = [...groupsByKey(checks, ({ id }) => id.split("/")[0]!)].map(([level, own]) => ({
    level,
    ...countsOf(own),
  }));
  const skips = groupsByKey(
    checks.filter(({ result }) => result === "skipped"),
    ({ reason }) => reason!,
  );
  const reasons = [...skips].map(([reason, { length }]) => wrapped(prose(`${length} skipped: ${oneLine(reason)}`)));
  const parts = [
    wrapped(prose(`${address}: ${error ? "the run ended early. " : ""}${verdict}${strict}`)),
    ...failures,
    table(levels).trimEnd(),
    reasons.join("\n"),
  ];
  return `${parts.filter(Boolean).join("\n\n")}\n`;
}

/** Checks with the same mistake are printed once. */
function failureText([first, ...others]: readonly ShownCheck[], columns: number | undefined): string {
  const { id, failure, command, checkCommand } = first!;
  const paragraph = (text: string): string => wrap(`  ${prose(text)}`, columns);
  // Commands and links stay on one line, so that you can copy them.
  const toCopy = (text: string): string => `  ${style("gray", oneLine(text))}`;
  const lines = [
    `${style("red", "FAIL")} ${style("bold", id)}`,
    paragraph(ruleLine(failure!)),
    paragraph(failureLine(first!)),
    ...failureDetails(failure!, (columns ?? PIPE_WIDTH) - 2).map((line) => `  ${line}`),
    toCopy(command!.length <= LONGEST_COMMAND ? command! : checkCommand!),
    toCopy(`Guide (run kwire serve): ${SERVED_SITE}${failure!.rule.page}`),
  ];
  if (others.length > 0) lines.push(paragraph(`The same in ${others.map((other) => other.id).join(", ")}`));
  return lines.join("\n");
}

/** One mistake often fails every version of an API. */
function causeOf({ api, failure, reason }: ShownCheck): string {
  return `${api} ${failure!.field} ${reason} ${failure!.rule.text}`;
}
