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
import { listCheckOutput, listProcessCaveats, listStoryLines } from "./process-text.ts";
import { describeSurvival } from "./survival-text.ts";
import { formatUses } from "./uses-text.ts";

const SHOWN_APIS = 12;
const SHOWN_UNCOMPARED = 5;
/** What a run on a controller leaves out. */
export const CONTROLLER =
  "This port is a KRaft controller's. kwire only checks its bytes and manners, and doesn't test its quorum.";

/** Returns the report for people: the verdict, a line for each cause, their evidence, and the counts. */
export function formatBrokerReport(report: BrokerReport, columns: number | undefined): string {
  const { address, checks, error, isController, prefix } = report;
  const wrapped = (text: string): string => wrap(text, columns);
  const { pass, note, fail, absent, skipped } = countResults(checks);
  const isSinceUses = suiteHas(report.options.suite, "uses");
  const uses = report.listUses();
  const unclear = uses.filter(({ cell }) => cell === "unclear").length;
  const otherCounts = [
    unclear > 0 && `${unclear} unclear`,
    note > unclear && counted(note - unclear, "note"),
    skipped > 0 && `${skipped} skipped`,
    absent > 0 && `${absent} absent`,
  ];
  const others = isSinceUses ? otherCounts.flatMap((count) => (count ? `, ${count}` : [])).join("") : "";
  const failed = checks.filter(({ result, isKnown }) => result === "fail" && !isKnown);
  const known = fail > failed.length ? `, ${counted(fail - failed.length, "known failure")}` : "";
  const missed = checks.filter(({ result, isProblem }) => result === "skipped" && isProblem).length;
  const strict = missed > 0 ? style("red", `. --strict fails, because kwire skipped ${counted(missed, "check")}`) : "";
  const verdict =
    failed.length > 0
      ? style("red", `${counted(failed.length, "check")} failed, ${pass} passed${known}`)
      : style(error || missed > 0 ? "yellow" : "green", `${counted(pass, "check")} passed, none failed${known}`);
  const causes = report.listCauses();
  const levels = [...groupsByKey(checks, ({ kind }) => kind)].map(([level, results]) => {
    const { note: notes, timeout: _timeout, ...counts } = countResults(results);
    return { level, ...counts, ...(isSinceUses && { note: notes }) };
  });
  const blockers = new Map(causes.flatMap(({ blocked }, index) => blocked.map(({ id }) => [id, index + 1])));
  const skips = groupsByKey(
    checks.filter(({ result }) => result === "skipped"),
    ({ id, reason }) => (blockers.has(id) ? `blocked by cause ${blockers.get(id)}` : reason!),
  );
  const reasons = [...skips].map(([reason, { length }]) => wrapped(prose(`${length} skipped: ${oneLine(reason)}`)));
  const parts = [
    wrapped(prose(`${address}: ${verdict}${others}${strict}`)),
    formatUses(uses, causes, columns),
    [describeSurvival(report) ?? [], listProcessCaveats(report)]
      .flat()
      .map((line) => wrapped(prose(oneLine(line))))
      .join("\n"),
    isSinceUses && !isController && wrapped(prose(describeMissingApis(report.listMissingApis()))),
    isController && wrapped(prose(CONTROLLER)),
    describeUncompared(report).map(wrapped).join("\n"),
    causes.map((cause, index) => formatCause(cause, index, columns)).join("\n"),
    ...causes.map((cause, index) => failureText(cause, causes.length > 1 ? ` (cause ${index + 1})` : "", columns)),
    ...formatNotes(checks).map(wrapped),
    table(levels).trimEnd(),
    reasons.join("\n"),
    absent > 0 && `${absent} absent: --json has each reason`,
    error instanceof ForcedStop && wrapped(prose(`Topics, groups and ACLs that start with ${prefix} may be left.`)),
  ];
  return `${parts.filter(Boolean).join("\n\n")}\n`;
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
  const { result, reason, failure, isProblem, command } = check;
  if (result === "pass") return undefined;
  if (!isProblem) return { kind: "skipped", message: `${result === "fail" ? "known failure" : result}: ${reason}` };
  if (!failure && result === "fail")
    return {
      kind: "failure",
      message: reason!,
      details: [
        ...listStoryLines(check),
        ...listCheckOutput(check),
        ...listExchangeLines(check),
        ...listMistakeLines(check),
        ...(command ? [command] : []),
        check.checkCommand,
      ].join("\n"),
    };
  if (!failure) return { kind: "failure", message: `skipped with --strict: ${reason}` };
  const lines = [ruleLine(failure), failureLine(check)];
  const details = [
    ...lines,
    ...listOtherFailures(check),
    ...failureDetails(failure, 160),
    ...listCheckOutput(check),
    ...listMistakeLines(check),
    command,
  ].join("\n");
  return { kind: "failure", message: lines.join(" "), details };
}
