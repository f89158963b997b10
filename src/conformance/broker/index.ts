/** Checks whether a broker responds like Kafka. @module */

export type { BrokerCause } from "./causes/causes.ts";
export { listSymptomKeys } from "./causes/findings.ts";
export { listVersionSenders } from "./census/senders.ts";
export { describeUncheckedRules, LATEST_BROKER_SUITE, type ListedCheck, listChecks } from "./checks/all.ts";
export { DURABILITY_CHECKS } from "./durability/checks.ts";
export { recordedExpectations } from "./model/expectations.ts";
export { type BrokerCrash, describeCrash, describeEnding, listSuspects, STAYS_UP } from "./process/crash.ts";
export type { BrokerEntry, UseEntry } from "./report/entries.ts";
export { BrokerReport } from "./report/report.ts";
export { IGNORES_SIGTERM } from "./results/durability-fault.ts";
export type { CheckFailure, CheckResult } from "./results/judge.ts";
export { type ConformanceReport, runConformance } from "./run/run.ts";
export { USES_SUITE } from "./uses/uses.ts";
