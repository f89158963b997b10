import { counted } from "../../../core/error/index.ts";
import { oneLine, style } from "../../io/style.ts";
import { table } from "../../io/table.ts";
import { prose, wrap } from "../../io/wrap.ts";
import { failureDetails, failureLine } from "./failure-text.ts";
import { type Check, countsOf, type Outcome } from "./outcome.ts";

const PIPE_WIDTH = 120;

/** Returns the report for people: the verdict, each new failure, and the counts. */
export function reportText({ address, checks, error }: Outcome, columns: number | undefined): string {
  const wrapped = (text: string): string => wrap(text, columns);
  const { pass, fail } = countsOf(checks);
  const failed = checks.filter(({ result, isKnown }) => result === "fail" && !isKnown);
  const known = fail > failed.length ? `, ${counted(fail - failed.length, "known failure")}` : "";
  const verdict =
    failed.length > 0
      ? style("red", `${counted(failed.length, "check")} failed, ${pass} passed${known}`)
      : style(error ? "yellow" : "green", `${counted(pass, "check")} passed, none failed${known}`);
  const failures = [...grouped(failed, causeOf).values()].map((same) => {
    const [first, ...others] = same as [Check, ...Check[]];
    const also =
      others.length > 0 ? [wrapped(`  ${prose(`The same in ${others.map(({ id }) => id).join(", ")}`)}`)] : [];
    return [
      `${style("red", "FAIL")} ${style("bold", first.id)}`,
      wrapped(`  ${prose(failureLine(first))}`),
      ...failureDetails(first.failure!, (columns ?? PIPE_WIDTH) - 2).map((line) => `  ${line}`),
      // It stays on one line, so that you can copy it.
      `  ${style("gray", oneLine(first.command!))}`,
      ...also,
    ].join("\n");
  });
  const levels = [...grouped(checks, ({ id }) => id.split("/")[0]!)].map(([level, own]) => ({
    level,
    ...countsOf(own),
  }));
  const skips = grouped(
    checks.filter(({ result }) => result === "skipped"),
    ({ reason }) => reason!,
  );
  const reasons = [...skips].map(([reason, { length }]) => wrapped(prose(`${length} skipped: ${oneLine(reason)}`)));
  const parts = [
    `${address}: ${error ? "the run ended early. " : ""}${verdict}`,
    ...failures,
    table(levels).trimEnd(),
    reasons.join("\n"),
  ];
  return `${parts.filter(Boolean).join("\n\n")}\n`;
}

/** One mistake often fails every version of an API. */
function causeOf({ api, failure, reason }: Check): string {
  return `${api} ${failure!.field} ${reason}`;
}

function grouped(checks: readonly Check[], keyOf: (check: Check) => string): Map<string, Check[]> {
  const groups = new Map<string, Check[]>();
  for (const check of checks) groups.set(keyOf(check), [...(groups.get(keyOf(check)) ?? []), check]);
  return groups;
}
