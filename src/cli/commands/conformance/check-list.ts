import { describeUncheckedRules, type ListedCheck, listChecks } from "../../../conformance/broker/index.ts";
import type { Terminal } from "../../io/terminal.ts";
import { prose } from "../../io/wrap.ts";
import { usage } from "../arguments.ts";
import { matches, noMatchError } from "./patterns.ts";

/** Throws if a pattern of `--only` has all its checks in newer suites. */
export function rejectNewerChecks(only: readonly string[], suite: number): void {
  if (only.length === 0) return;
  const all = listChecks();
  for (const pattern of only) {
    const first = all.find(({ id }) => matches(pattern, id));
    if (first && first.suite > suite)
      throw usage(
        "conformance",
        `--only: ${JSON.stringify(pattern)} isn't in suite ${suite}. Add --suite ${first.suite}`,
      );
  }
}

/** Prints the checks that match, each with its rule. */
export async function printChecks(
  terminal: Terminal,
  suite: number,
  only: readonly string[] | undefined,
  isJson: boolean,
): Promise<void> {
  rejectNewerChecks(only ?? [], suite);
  const all = listChecks().filter((check) => check.suite <= suite);
  const unused = only?.find((pattern) => !all.some(({ id }) => matches(pattern, id)));
  if (unused !== undefined) throw noMatchError("--only", unused, all);
  const checks = all.filter(({ id }) => only?.some((pattern) => matches(pattern, id)) ?? true);
  if (isJson)
    return terminal.writeJson(
      checks.map(({ id, rule, suite }) => ({ id, rule: rule.text, ruleId: rule.ruleId, page: rule.page, suite })),
    );
  // A pipe gets one line for each check, so that grep finds whole ones.
  const lines = terminal.columns ? checks.map(withRuleBelow) : checks.map(({ id, rule }) => `${id}  ${rule.text}\n`);
  await terminal.print(lines.join(""));
  if (!only) terminal.note(describeUncheckedRules(suite));
}

/** Checks in a row with the same rule have it once, below the last one. */
function withRuleBelow({ id, rule }: ListedCheck, i: number, all: readonly ListedCheck[]): string {
  return all[i + 1]?.rule.text === rule.text ? `${id}\n` : `${id}\n  ${prose(rule.text)}\n`;
}
