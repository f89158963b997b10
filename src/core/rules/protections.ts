/** Says which programs go wrong if a broker breaks a rule. @module */

import { protectionData } from "./protection-data.ts";

/** An entry of `catalog/protections.json`. `catalog/README.md` explains the signs. */
export interface RuleProtection {
  /** What an ordinary program's user sees without the rule. It is null if no such program is known. */
  failure: string | null;
  /** The place in a client or a tool that depends on the rule, in the form of a rule's sources. */
  source?: string;
  /** The signs that this rule judges in its own checks. */
  about?: readonly string[];
  /** The signs that it judges in every check, unless that check's rule is about them. */
  owns?: readonly string[];
  /** The checks whose requests no common program sends, so that a broker may refuse them. */
  rareChecks?: readonly string[];
}

let protections: Readonly<Record<string, RuleProtection>> | undefined;

/** Returns the decision for each rule that judges a broker's checks, by the rule's ID. */
export function getProtections(): Readonly<Record<string, RuleProtection>> {
  protections ??= JSON.parse(protectionData) as Record<string, RuleProtection>;
  return protections;
}

/** Says in a sentence or two whether a broker must follow a rule for ordinary programs to work. */
export function describeProtection(ruleId: string): string | undefined {
  const failure = getProtections()[ruleId]?.failure;
  if (failure === null) return "No ordinary program is known to need this rule.";
  return failure && `Without this rule: ${failure}`;
}
