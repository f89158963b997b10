import { keyOf, layoutOfNode, type Node, pathOf, walk } from "../trace/index.ts";
import { getRule } from "./all-rules.ts";
import { namesApi } from "./rule.ts";
import { findValue, VALUE_CHECKS, type ValueCheck } from "./value-checks.ts";

/** A value that decodes, but that a rule forbids or warns of. */
export interface RuleNote {
  /** The rule's ID. */
  rule: string;
  /** False if the value is legal, and the rule only says how to read it. */
  broken: boolean;
  /** The first place with such a value. */
  path: string;
  byteOffset: number;
  /** The value, the rule, and the effect of breaking it. */
  text: string;
  /** The rule's page, from the site's root. */
  page: string;
}

/**
 * Checks the values of a request or response that decoded without an error. Each rule is named once.
 * @param versions if the version isn't certain, all that it may be. A note must hold for each of them
 */
export function findRuleNotes(root: Node, versions?: readonly number[]): RuleNote[] {
  const layout = layoutOfNode(root);
  if (!layout) return [];
  const api = layout.name.replace(/Request$|Response$/, "");
  const possibleVersions = versions ?? [layout.version];
  const checks = VALUE_CHECKS.filter(
    ({ rule, direction }) =>
      direction === layout.schema.type && possibleVersions.every((version) => namesApi(getRule(rule), api, version)),
  );
  if (checks.length === 0) return [];
  const notes = new Map<string, RuleNote>();
  walk(root, (node, above) => {
    for (const check of checks) {
      if (notes.has(check.rule) || !isChecked(check, node)) continue;
      const facts = possibleVersions.map((version) => check.describe(node, above, version));
      if (facts.every(Boolean)) notes.set(check.rule, writeNote(check, facts[0] as string, node, above));
    }
  });
  return [...notes.values()];
}

function isChecked({ field }: ValueCheck, node: Node): boolean {
  return typeof field === "string" ? node.of.kind === "field" && keyOf(node) === field : node.of === field;
}

function writeNote(check: ValueCheck, fact: string, node: Node, above: readonly Node[]): RuleNote {
  const { id, text, effect: usualEffect, page } = getRule(check.rule);
  const effect =
    findValue("acks", above) === 0 ? "With acks 0, no response tells you that the write failed." : usualEffect;
  const path = pathOf(above, node);
  const sentences = [`\`${path}\` ${fact}.`, ...(check.isLegal ? ["That is legal.", text] : [text, effect])];
  return {
    rule: id,
    broken: !check.isLegal,
    path,
    byteOffset: node.start,
    text: sentences.filter(Boolean).join(" "),
    page,
  };
}
