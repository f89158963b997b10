import type { BrokerEntry, BrokerReport } from "../../../../conformance/broker/index.ts";
import { countResults, type Reported } from "../../../../conformance/shared/index.ts";
import { groupsByKey } from "../../../../core/collections/index.ts";
import { counted } from "../../../../core/text/index.ts";
import type { JunitCase } from "../../../io/junit-xml.ts";
import { SERVED_SITE } from "../../../io/served-site.ts";
import { oneLine, style } from "../../../io/style.ts";
import { table } from "../../../io/table.ts";
import { prose, wrap } from "../../../io/wrap.ts";
import { formatToCopy } from "../report-parts.ts";
import { failureDetails, failureLine, ruleLine } from "./failure-text.ts";

const PIPE_WIDTH = 120;
/** A longer `kwire send` command is only in the JSON and in the JUnit file. */
const LONGEST_COMMAND = 160;

/** Returns the report for people: the verdict, each new failure, and the counts. */
export function formatBrokerReport({ address, checks, error }: BrokerReport, columns: number | undefined): string {
  const wrapped = (text: string): string => wrap(text, columns);
  const { pass, fail } = countResults(checks);
  const failed = checks.filter(({ result, isKnown }) => result === "fail" && !isKnown);
  const known = fail > failed.length ? `, ${counted(fail - failed.length, "known failure")}` : "";
  const missed = checks.filter(({ result, isProblem }) => result === "skipped" && isProblem).length;
  const strict = missed > 0 ? style("red", `. --strict fails, because kwire skipped ${counted(missed, "check")}`) : "";
  const verdict =
    failed.length > 0
      ? style("red", `${counted(failed.length, "check")} failed, ${pass} passed${known}`)
      : style(error || missed > 0 ? "yellow" : "green", `${counted(pass, "check")} passed, none failed${known}`);
  const failures = [...groupsByKey(failed, causeOf).values()].map((same) => failureText(same, columns));
  const levels = [...groupsByKey(checks, ({ id }) => id.split("/")[0]!)].map(([level, results]) => {
    const { note: _note, timeout: _timeout, ...counts } = countResults(results);
    return { level, ...counts };
  });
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
function failureText([first, ...others]: readonly BrokerEntry[], columns: number | undefined): string {
  const { id, failure, command, checkCommand } = first!;
  const paragraph = (text: string): string => wrap(`  ${prose(text)}`, columns);
  const lines = [
    `${style("red", "FAIL")} ${style("bold", id)}`,
    paragraph(ruleLine(failure!)),
    paragraph(failureLine(first!)),
    ...failureDetails(failure!, (columns ?? PIPE_WIDTH) - 2).map((line) => `  ${line}`),
    formatToCopy(command!.length <= LONGEST_COMMAND ? command! : checkCommand),
    formatToCopy(`Guide (run kwire serve): ${SERVED_SITE}${failure!.rule.page}`),
  ];
  if (others.length > 0) lines.push(paragraph(`The same in ${others.map((other) => other.id).join(", ")}`));
  return lines.join("\n");
}

/** One mistake often fails every version of an API. */
function causeOf({ api, failure, reason }: BrokerEntry): string {
  return `${api} ${failure!.field} ${reason} ${failure!.rule.text}`;
}

/** Absent checks and known failures count as skipped. With `--strict`, skipped checks fail. */
export function toJunitCase(check: Reported<BrokerEntry>): JunitCase {
  return { classname: check.id.split("/")[0]!, name: check.id, result: toJunitResult(check) };
}

function toJunitResult(check: Reported<BrokerEntry>): JunitCase["result"] {
  const { result, reason, failure, isProblem, command } = check;
  if (result === "pass") return undefined;
  if (!isProblem) return { kind: "skipped", message: `${failure ? "known failure" : result}: ${reason}` };
  if (!failure) return { kind: "failure", message: `skipped with --strict: ${reason}` };
  const lines = [ruleLine(failure), failureLine(check)];
  const details = [...lines, ...failureDetails(failure, 160), command].join("\n");
  return { kind: "failure", message: lines.join(" "), details };
}
