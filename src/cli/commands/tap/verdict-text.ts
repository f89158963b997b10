import { groupsByKey, sumOf } from "../../../core/collections/index.ts";
import { counted, describeHits, listed } from "../../../core/text/index.ts";
import type { TopicFlow } from "../../../troubleshoot/ledger/index.ts";
import { type Judgement, type Trial, verdictTitle } from "../../../troubleshoot/verdict/index.ts";
import { oneLine, style, UNBROKEN } from "../../io/style.ts";
import { flowsText } from "../capture/flow-text.ts";
import { captureCommand, findingText } from "../diagnose/diagnose-text.ts";

const COLOURS = { passed: "green", failed: "red", unknown: "yellow" } as const;
/** With more rules, the text only has each client's total. */
const MAX_LISTED_RULES = 6;

/** Changes the verdict to `failed` if the program failed. */
export function withProgram<Result extends Pick<Judgement, "verdict" | "reasons">>(
  result: Result,
  exitCode = 0,
): Result {
  if (exitCode === 0) return result;
  return {
    ...result,
    verdict: "failed",
    reasons: [`The program ended with exit code ${exitCode}.`, ...result.reasons],
  };
}

/**
 * Writes the verdict, and then its evidence. The end has the result again, because findings can be long.
 * @param recording the file of `--write`
 */
export function verdictText(judgement: Judgement, trial: Trial, recording: string | undefined): string {
  const { verdict, reasons, checked, findings, flows, limits } = judgement;
  const warnings = warningLines(judgement);
  const lines = [...warnings, ...(verdict === "passed" ? checked : reasons)].map(oneLine);
  const title = style(COLOURS[verdict], verdictTitle(judgement));
  const command = recording === undefined ? undefined : captureCommand([recording]);
  const repeat = trial.rules.some(({ isRandom }) => isRandom)
    ? `. To get the same faults again, add --seed ${trial.seed}`
    : "";
  const problems = findings.filter(({ severity }) => severity === "problem");
  const notes = findings.filter((finding) => !problems.includes(finding));
  const parts = [
    [title, ...lines].join("\n  "),
    hitsByClientText(trial),
    flowTable(flows),
    ...problems.map((finding) => findingText(finding, command)),
    notes.length > 0 &&
      ["Notes (the JSON report has their details)", ...notes.map(({ summary }) => oneLine(summary))].join("\n  "),
    verdict !== "passed" && checked.length > 0 && ["Checked", ...checked.map(oneLine)].join("\n  "),
    limits.length > 0 && ["Not checked", ...limits.map(oneLine)].join("\n  "),
    (findings.length > 0 || repeat) && [title + repeat, ...[...warnings, ...reasons].map(oneLine)].join("\n  "),
  ];
  return `\n${parts.filter(Boolean).join("\n\n")}`;
}

/** Returns the lines that go right under the verdict. */
export function warningLines({ warnings = [] }: Pick<Judgement, "warnings">): string[] {
  return warnings.map((warning) => `Warning: ${warning}`);
}

/** Writes a line for each rule that matters. */
export function hitsText({ rules }: Trial): string {
  return shownRules(rules).map(ruleLine).join("\n");
}

/** A scenario has optional rules for all kinds of clients, so those without a hit are left out, unless no rule has hit. */
function shownRules(rules: Trial["rules"]): Trial["rules"] {
  const hasHits = rules.some(({ hits }) => hits > 0);
  return rules.filter(({ hits, parsed }) => hits > 0 || !parsed.isOptional || !hasHits);
}

function ruleLine({ hits, rule }: Trial["rules"][number]): string {
  return `${counted(hits, "hit")}: ${rule}`;
}

/** Also names the clients. */
function hitsByClientText({ rules }: Trial): string {
  const shown = shownRules(rules);
  if (shown.length <= MAX_LISTED_RULES) return shown.map((rule) => ruleLine(rule) + sharesOf([rule])).join("\n");
  const total = sumOf(rules, ({ hits }) => hits);
  return `${counted(total, "hit")} from ${counted(shown.length, "rule")}, which the JSON report lists${sharesOf(rules)}`;
}

function sharesOf(rules: Trial["rules"]): string {
  const byClient = groupsByKey(
    rules.flatMap(({ hitsByClient }) => [...hitsByClient]),
    ([id]) => id,
  );
  const shares = Array.from(byClient, ([clientId, counts]) =>
    describeHits({ clientId, hits: sumOf(counts, ([, hits]) => hits) }),
  );
  return shares.length > 0 ? `\n  ${oneLine(listed(shares))}` : "";
}

/** Writes the flows as lines that a terminal doesn't wrap. Empty without flows. */
export function flowTable(flows: readonly TopicFlow[] = []): string {
  return flows.length > 0 ? flowsText(flows).trimEnd().replace(/^/gm, UNBROKEN) : "";
}
