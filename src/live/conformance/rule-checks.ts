/** Tells the reference which checks test a rule. @module */

import { listChecks } from "./checks/all.ts";

/** The checks of one kind of program that test a rule. */
export interface RuleChecks {
  subject: "broker";
  ids: string[];
  /** The command that runs them. */
  command: string;
}

/** Returns the checks by the ID of their rule. */
export function groupChecksByRule(): Map<string, RuleChecks[]> {
  const idsByRule = new Map<string, string[]>();
  for (const { id, rule } of listChecks()) idsByRule.set(rule.ruleId, [...(idsByRule.get(rule.ruleId) ?? []), id]);
  return new Map(
    [...idsByRule].map(([rule, ids]) => {
      const patterns = ids[0]!.startsWith("bytes/") ? ["bytes"] : ids;
      const command = `kwire conformance localhost:9092 --allow-changes${patterns.map((id) => ` --only ${id}`).join("")}`;
      return [rule, [{ subject: "broker", ids, command }]];
    }),
  );
}
