import { groupsByKey, groupsOf, type Some } from "../../../../core/collections/index.ts";
import { getRule } from "../../../../core/rules/index.ts";
import { counted } from "../../../../core/text/index.ts";
import { SERVED_SITE } from "../../../io/served-site.ts";
import { oneLine, style } from "../../../io/style.ts";
import { table } from "../../../io/table.ts";
import { prose, wrap } from "../../../io/wrap.ts";
import { commandLine } from "../repeat-command.ts";
import { type ClientRun, countResults, hasFailed, type ReportedCheck } from "./client-run.ts";

const SHOWN_IDS = 5;
const SHOWN_REMARKS = 5;

type Paragraph = (text: string, indent?: string) => string;

/** Returns the report for people: the verdict, each new failure, the notes and the counts. */
export function formatClientReport(run: ClientRun, columns: number | undefined): string {
  const { checks } = run;
  const paragraph: Paragraph = (text, indent = "") => wrap(indent + prose(oneLine(text)), columns);
  const failures = groupsOf(
    checks.filter((check) => hasFailed(check) && !check.isKnown),
    ({ reason, ruleId }) => `${ruleId} ${reason}`,
  );
  const notes = checks
    .filter(({ result }) => result === "note")
    .map(({ id, reason, check }) => `${style("yellow", "NOTE")} ${id}\n${paragraph(`${check.story} ${reason}`, "  ")}`);
  const remarks = [...new Set(checks.flatMap((check) => check.remarks ?? []))].slice(0, SHOWN_REMARKS);
  const folders = groupsByKey(checks, ({ id }) => id.split("/").slice(0, 2).join("/"));
  const unchecked = groupsOf(
    checks.filter(({ result }) => result === "absent" || result === "skipped"),
    ({ reason }) => reason,
  );
  const parts = [
    wrap(prose(formatVerdict(run)), columns),
    ...failures.map((same) => formatFailure(same, paragraph)),
    notes.length > 0 && paragraph("The protocol allows the following, but Java does it differently."),
    notes.join("\n"),
    remarks.map((remark) => paragraph(`A broker tolerates this: ${remark}`)).join("\n"),
    table([...folders].map(([folder, results]) => ({ checks: folder, ...countResults(results) }))).trimEnd(),
    unchecked.map((same) => paragraph(`${same.length} ${same[0].result}: ${same[0].reason}`)).join("\n"),
    failures.some(([{ capture }]) => !capture) && paragraph("To get each failure as a capture, add --save FOLDER."),
    // After a long report, the first line has scrolled away.
    failures.length > 1 && wrap(prose(formatVerdict(run)), columns),
  ];
  return `${parts.filter(Boolean).join("\n\n")}\n`;
}

function formatVerdict({ checks, suite, error }: ClientRun): string {
  const known = checks.filter((check) => hasFailed(check) && check.isKnown);
  const { pass, note, fail, timeout, absent, skipped } = countResults(checks.filter((check) => !known.includes(check)));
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

/** Checks with the same fault are printed once. */
function formatFailure([first, ...others]: Some<ReportedCheck>, paragraph: Paragraph): string {
  const { id, result, reason, ruleId, check, exchanges = [], stderr = [], command, capture } = first;
  const rule = getRule(ruleId);
  // Commands and links stay on one line, so that you can copy them.
  const toCopy = (text: string): string => `  ${style("gray", oneLine(text))}`;
  const more = others.length > SHOWN_IDS ? ` and ${others.length - SHOWN_IDS} more` : "";
  const lines = [
    `${style("red", result.toUpperCase())} ${style("bold", id)}`,
    paragraph(reason!, "  "),
    paragraph(
      result === "timeout"
        ? "A timeout doesn't prove a fault. On a slow machine, raise --timeout or lower --jobs."
        : rule.text,
      "  ",
    ),
    paragraph(`The case: ${check.story}${check.isLatent ? " No Kafka does this today." : ""}`, "  "),
    ...exchanges.map((exchange) => paragraph(exchange, "    ").replaceAll("\n", "\n  ")),
    stderr.length > 0 && "  The adapter's standard error ends with:",
    ...stderr.map((line) => `    ${oneLine(line)}`),
    toCopy(`Rule (run kwire serve): ${SERVED_SITE}${rule.page}`),
    toCopy(command),
    capture && toCopy(commandLine(["serve", capture])),
    others.length > 0 &&
      paragraph(
        `The same in ${others
          .slice(0, SHOWN_IDS)
          .map((other) => other.id)
          .join(", ")}${more}`,
        "  ",
      ),
  ];
  return lines.filter(Boolean).join("\n");
}
