import {
  type BrokerCause,
  type BrokerEntry,
  type BrokerReport,
  suiteHas,
} from "../../../../conformance/broker/index.ts";
import { countResults, listMistakeLines, type Reported } from "../../../../conformance/shared/index.ts";
import { groupsByKey } from "../../../../core/collections/index.ts";
import { counted } from "../../../../core/text/index.ts";
import { ForcedStop } from "../../../io/interruptible.ts";
import type { JunitCase } from "../../../io/junit-xml.ts";
import { oneLine, style } from "../../../io/style.ts";
import { table } from "../../../io/table.ts";
import { prose, wrap } from "../../../io/wrap.ts";
import { listSome } from "../report-parts.ts";
import { countEffects, listHints } from "./cause-text.ts";
import { failureDetails, failureLine, failureText, listOtherFailures, ruleLine } from "./failure-text.ts";
import { listExchangeLines } from "./obstacle-text.ts";
import { describeStall, listCheckOutput, listProcessCaveats, listStoryLines } from "./process-text.ts";
import { describeSurvival } from "./survival-text.ts";
import { formatUses } from "./uses-text.ts";

const SHOWN_APIS = 12;
const SHOWN_UNCOMPARED = 5;
const JUNIT_COLUMNS = 160;
/** What a run on a controller leaves out. */
export const CONTROLLER =
  "This port is a KRaft controller's. kwire only checks its bytes and manners, and doesn't test its quorum.";

/** Returns the report for people: the verdict, a line for each cause, their evidence, and the counts. */
export function formatBrokerReport(report: BrokerReport, columns: number | undefined): string {
  const { address, checks, error, isController, prefix } = report;
  const wrapText = (text: string): string => wrap(text, columns);
  const formatLines = (lines: readonly string[]): string => lines.map((line) => wrapText(prose(line))).join("\n");
  const hasUses = suiteHas(report.options.suite, "uses");
  const causes = report.listCauses();
  const processLines = [describeStall(report) ?? [], describeSurvival(report) ?? [], listProcessCaveats(report)].flat();
  const nameCause = (index: number): string => (causes.length > 1 ? ` (cause ${index + 1})` : "");
  const { absent } = countResults(checks);
  const parts = [
    formatLines([`${address}: ${describeVerdict(report, hasUses)}`]),
    formatUses(report.listUses(), causes, columns),
    formatLines(processLines.map((line) => oneLine(line))),
    hasUses && !isController && formatLines([describeMissingApis(report.listMissingApis())]),
    isController && formatLines([CONTROLLER]),
    describeUncompared(report).map(wrapText).join("\n"),
    causes.map((cause, index) => formatCause(cause, index, columns)).join("\n"),
    ...causes.map((cause, index) => failureText(cause, nameCause(index), columns)),
    ...formatNotes(checks).map(wrapText),
    formatCountsByKind(checks, hasUses),
    formatLines(listSkipReasons(checks, causes)),
    absent > 0 && `${absent} absent: --json has each reason`,
    error instanceof ForcedStop && formatLines([`Topics, groups and ACLs that start with ${prefix} may be left.`]),
  ];
  return `${parts.filter(Boolean).join("\n\n")}\n`;
}

function describeVerdict(report: BrokerReport, hasUses: boolean): string {
  const { checks, error } = report;
  const { pass, fail } = countResults(checks);
  const failedCount = checks.filter(({ result, isKnown }) => result === "fail" && !isKnown).length;
  const missedCount = checks.filter(({ result, isProblem }) => result === "skipped" && isProblem).length;
  const known = fail > failedCount ? `, ${counted(fail - failedCount, "known failure")}` : "";
  const passColour = error || missedCount > 0 ? "yellow" : "green";
  const headline =
    failedCount > 0
      ? style("red", `${counted(failedCount, "check")} failed, ${pass} passed${known}`)
      : style(passColour, `${counted(pass, "check")} passed, none failed${known}`);
  const verdict = [headline, ...(hasUses ? listOtherCounts(report) : [])].join(", ");
  if (missedCount === 0) return verdict;
  return verdict + style("red", `. --strict fails, because kwire skipped ${counted(missedCount, "check")}`);
}

function listOtherCounts(report: BrokerReport): string[] {
  const { note, absent, skipped } = countResults(report.checks);
  const unclear = report.listUses().filter(({ cell }) => cell === "unclear").length;
  const counts = [
    unclear > 0 && `${unclear} unclear`,
    note > unclear && counted(note - unclear, "note"),
    skipped > 0 && `${skipped} skipped`,
    absent > 0 && `${absent} absent`,
  ];
  return counts.filter((count) => count !== false);
}

function formatCountsByKind(checks: readonly BrokerEntry[], hasNotes: boolean): string {
  const checksByKind = groupsByKey(checks, ({ kind }) => kind);
  const rows = Array.from(checksByKind, ([level, results]) => {
    const { note, timeout: _timeout, ...counts } = countResults(results);
    return hasNotes ? { level, ...counts, note } : { level, ...counts };
  });
  return table(rows).trimEnd();
}

function listSkipReasons(checks: readonly BrokerEntry[], causes: readonly BrokerCause[]): string[] {
  const causeNumbers = new Map(causes.flatMap(({ blocked }, index) => blocked.map(({ id }) => [id, index + 1])));
  const findReason = ({ id, reason }: BrokerEntry): string =>
    causeNumbers.has(id) ? `blocked by cause ${causeNumbers.get(id)}` : reason!;
  const skipped = checks.filter(({ result }) => result === "skipped");
  return Array.from(
    groupsByKey(skipped, findReason),
    ([reason, { length }]) => `${length} skipped: ${oneLine(reason)}`,
  );
}

function describeMissingApis(apis: readonly string[]): string {
  return apis.length > 0 ? `Missing APIs: ${nameFirstApis(apis)}.` : "";
}

/** Names the first APIs of a list, and counts the others. */
export function nameFirstApis(apis: readonly string[]): string {
  const more = apis.length > SHOWN_APIS ? ` and ${apis.length - SHOWN_APIS} more` : "";
  return apis.slice(0, SHOWN_APIS).join(", ") + more;
}

function describeUncompared({ uncompared }: BrokerReport): string[] {
  if (uncompared.length === 0) return [];
  const lines = uncompared.slice(0, SHOWN_UNCOMPARED).map(({ subject, reason }) => oneLine(`${subject}: ${reason}`));
  if (uncompared.length > lines.length) lines.push(`${uncompared.length - lines.length} more, which --json lists`);
  const heading = style("yellow", "kwire gave up comparing these values, so a check may have passed with a wrong one:");
  return [heading, ...lines.map((line) => `  ${line}`)].map((line) => prose(line));
}

/** The table of uses has the reasons of its own notes. */
export function formatNotes(checks: readonly BrokerEntry[]): string[] {
  const notes = checks.filter(({ kind, result }) => result === "note" && kind !== "uses");
  return [...groupsByKey(notes, ({ reason }) => reason!)].map(([reason, sharing]) =>
    prose(`${style("yellow", "NOTE")} ${listSome(sharing.map(({ id }) => id))}: ${oneLine(reason)}`),
  );
}

function formatCause(cause: BrokerCause, index: number, columns: number | undefined): string {
  const { harm, summary, effect, clients } = cause;
  const senders = clients.length > 0 ? [`Senders include ${clients.join(", ")}.`] : [];
  const number = `${index + 1}. `.padStart(4);
  const sentences = [summary, ...listHints(cause), effect, ...senders].filter(Boolean).join(" ");
  const text = prose(
    `${style("red", cause.losesData ? "lost data" : harm)}: ${oneLine(sentences)} (${countEffects(cause)})`,
  );
  return number + wrap(" ".repeat(number.length) + text, columns).trimStart();
}

/** Names what is left in the cluster, with a line for each kind. Names only differ in their ends. */
export function listLeftovers({ leftovers, prefix }: BrokerReport): string[] {
  const parts = leftovers.map((leftover) => leftover.split(` ${prefix}`));
  return [...groupsByKey(parts, ([kind]) => kind)].map(
    ([kind, names]) => `  ${kind} ${prefix}${listSome(names.map(([, end]) => end!))}`,
  );
}

/** Absent checks and known failures count as skipped. With `--strict`, skipped checks fail. */
export function toJunitCase(check: Reported<BrokerEntry>): JunitCase {
  return { classname: check.kind, name: check.id, result: toJunitResult(check) };
}

function toJunitResult(check: Reported<BrokerEntry>): JunitCase["result"] {
  const { result, reason, failure, isProblem } = check;
  if (result === "pass") return undefined;
  if (!isProblem) return { kind: "skipped", message: `${result === "fail" ? "known failure" : result}: ${reason}` };
  if (failure) {
    const headLines = [ruleLine(failure), failureLine(check)];
    const lines = [...headLines, ...listOtherFailures(check), ...failureDetails(failure, JUNIT_COLUMNS)];
    const details = [...lines, ...listCheckOutput(check), ...listMistakeLines(check), check.command].join("\n");
    return { kind: "failure", message: headLines.join(" "), details };
  }
  if (result === "fail")
    return { kind: "failure", message: reason!, details: listUncomparedEvidence(check).join("\n") };
  return { kind: "failure", message: `skipped with --strict: ${reason}` };
}

/** For a check that fails without a compared response, such as a use or a durability check. */
function listUncomparedEvidence(check: Reported<BrokerEntry>): string[] {
  return [
    ...listStoryLines(check),
    ...listCheckOutput(check),
    ...listExchangeLines(check),
    ...listMistakeLines(check),
    ...(check.command ? [check.command] : []),
    check.checkCommand,
  ];
}
