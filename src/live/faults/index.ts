/** Rules that make requests fail, and the plan for each request. It has no sockets or timers of its own. @module */

export type { Cut, FaultPlan } from "./fault-plan.ts";
export type { Fault, Faults } from "./faults.ts";
export { Injector } from "./injector.ts";
export { parseRuleIn } from "./parse-rule.ts";
export type { AnyKind, Rule } from "./rule.ts";
export { type ArmedRule, RuleBook } from "./rule-book.ts";
export { RULE_WORDS, type RuleWord } from "./rule-words.ts";
export { readRuleLines, readScenario, scenarioNames } from "./scenario.ts";
export type { UnreadRequest } from "./sender.ts";
export { entriesAt } from "./split-entries.ts";
