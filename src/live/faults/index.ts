/** Rules that make requests fail, and the plan for each request. It has no sockets or clocks. @module */

export { faultExamples } from "./fault-kinds.ts";
export type { FaultPlan } from "./fault-plan.ts";
export type { Fault, Faults } from "./faults.ts";
export { Injector } from "./injector.ts";
export { SELECTORS } from "./parse-rule.ts";
export { entriesAt } from "./split-entries.ts";
