import {
  type BrokerCause,
  type BrokerEntry,
  type BrokerReport,
  findSymptom,
  listSymptomKeys,
} from "../../../../conformance/broker/index.ts";
import { capital, counted } from "../../../../core/text/index.ts";
import { ForcedStop } from "../../../io/interruptible.ts";
import { oneLine } from "../../../io/style.ts";
import { wrap } from "../../../io/wrap.ts";
import type { ConformanceFlags } from "../flags.ts";
import type { FailureNews, Overview, OverviewEntry, PlacedCheck } from "../overview/overview.ts";
import { joinMistakes } from "../report-parts.ts";
import { CONTROLLER, formatNotes } from "./broker-text.ts";
import { describeBlocker, describeShortTimeout, listHints } from "./cause-text.ts";
import { describeLeftOut } from "./consent.ts";
import { describeDeclining } from "./declining.ts";
import { failureText } from "./failure-text.ts";
import { describeCommonApis, describeFinishLine, describeSettings } from "./finish-line.ts";
import { describeStall, listProcessCaveats, listUnplayed, quoteOutput, summarizeCrash } from "./process-text.ts";
import { describeSurvival } from "./survival-text.ts";

const ROWS: Partial<Record<BrokerEntry["kind"], string>> = {
  bytes: "bytes: responses decode",
  manners: "manners: frames and connections",
  behaviour: "behaviour: values and errors",
  durability: "durability: load and restarts",
};

/** Returns what `kwire test broker` says. */
export function describeBroker(report: BrokerReport, flags: ConformanceFlags, columns: number | undefined): Overview {
  const { address = "The broker", checks, uncompared, isController, error, prefix, detour } = report;
  const opening = [describeStall(report), describeLeftOut(report, flags)].filter(Boolean).join("\n");
  const uses = report.listUses();
  const causes = report.listCauses();
  const toFix = causes.filter((cause) => cause.class === "must-fix");
  const differences = causes.slice(toFix.length).map((cause) => toEntry(cause, columns));
  const entries = toFix.map((cause) => ({
    ...toEntry(cause, columns, describeBlocker(cause, causes)),
    declining: describeShortTimeout(cause, flags.timeout) ?? describeDeclining(cause, checks, flags),
  }));
  const visible = toFix.length > 0 && !flags.verbose && !flags.only ? toFix : causes;
  const hasEntry = (id: string): boolean => visible.some((cause) => cause.uses.some((use) => use.id === id));
  const unexplained = uses.find(
    ({ cell, check }) => !hasEntry(check.id) && !check.isKnown && ["stops", "unclear"].includes(cell),
  );
  const caveats = [
    isController && CONTROLLER,
    detour !== undefined &&
      `${address} advertises ${detour}, so clients send most requests there. If you are testing a proxy, that address must lead to the proxy too.`,
    ...listProcessCaveats(report),
    unexplained !== undefined &&
      `${unexplained.id}${unexplained.cell === "unclear" ? " is unclear" : ""}: ${unexplained.check.reason}.`,
    uncompared.length > 0 &&
      `kwire gave up comparing ${counted(uncompared.length, "value")}, such as ${uncompared[0]!.subject}. So a check may have passed with a wrong one.`,
    error instanceof ForcedStop && `Topics, groups and ACLs that start with ${prefix} may be left.`,
  ];
  const ofUses = uses.map(
    ({ use, profile, check }): PlacedCheck => ({ row: use.title, column: profile.name, check, isAlone: true }),
  );
  const ofLevels = checks.flatMap((check) => {
    const row = ROWS[check.kind];
    return row ? { row, column: "", check } : [];
  });
  const legend = toFix.some((cause) => cause.uses.length > 0) ? " Numbers point to the list below." : "";
  return {
    subject: address,
    opening: opening && wrap(opening, columns),
    table: uses.length > 0 ? ofUses : ofLevels,
    caption: uses.length > 0 ? `kwire imitated these libraries.${legend}` : undefined,
    hasGaps: listUnplayed(report).length > 0,
    belowTable: describeSurvival(report),
    entries,
    finishLine: {
      differences,
      settings: describeSettings(report, causes).map((sentences) => oneLine(sentences)),
      missingApis: describeCommonApis(report, causes, flags),
      ...describeFinishLine(report, causes, flags),
    },
    caveats: caveats.filter((caveat): caveat is string => Boolean(caveat)),
    formatNotes: () => formatNotes(checks).map((note) => wrap(note, columns)),
  };
}

function toEntry(cause: BrokerCause<BrokerEntry>, columns: number | undefined, blocker?: string): OverviewEntry {
  const { title, example, checks, uses, blocked } = cause;
  const sentences = [listHints(cause).join(" "), explainCause(cause)];
  return {
    title,
    explanation: [...(cause.applications.length > 0 ? sentences.reverse() : sentences), blocker]
      .filter(Boolean)
      .join(" "),
    example: { id: example.id, command: example.checkCommand },
    checks: [...checks, ...uses],
    blockedCount: blocked.length,
    formatDetails: () => failureText(cause, columns),
  };
}

function explainCause(cause: BrokerCause): string {
  const { effect, example, harm, hasTrait, applications } = cause;
  if (example.failedRestart) return effect + quoteOutput(example.failedRestart.output);
  if (example.crashes) return summarizeCrash(example.crashes[0]!);
  if (hasTrait) return effect;
  if (example.failure?.setting) return "To have these checks judged, remove that setting from your test broker.";
  const { kind, failure } = example;
  const consequence = joinMistakes(example) || effect;
  if (applications.length > 0) return `${effect} ${joinMistakes(example)}`.trim();
  // The rule describes the situation, which doesn't matter for a crash or a broken response.
  const needsSituation = !["crash", "unreadable"].includes(harm) && kind !== "bytes";
  if (!failure || !(needsSituation || failure.relation)) return consequence;
  // A check compares every field, so its rule may be about another one.
  if (!failure.relation && findSymptom(example).isPlainValue)
    return `${consequence} ${capital(failure.reason)}.`.trim();
  const rule = failure.relation ? failure.rule.text : `Expected: ${failure.rule.text}`;
  return cause.class === "must-fix" ? `${consequence} ${rule}`.trim() : rule;
}

/** A cause is new if this check is its example, and no use has shown it before. */
export function describeBrokerNews(report: BrokerReport, check: BrokerEntry): FailureNews[] {
  const isNew = ({ example, uses }: BrokerCause): boolean =>
    example.id === check.id && uses.every(({ id, result }) => id === check.id || result !== "fail");
  const listTitles = (): string[] =>
    report
      .listCauses()
      .filter(isNew)
      .map(({ title }) => title);
  return listSymptomKeys(check).map((key) => ({ key, listTitles }));
}
