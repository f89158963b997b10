/** Checks whether a broker responds like Kafka. @module */

export { describeUncheckedRules, LATEST_BROKER_SUITE, type ListedCheck, listChecks } from "./checks/all.ts";
export { CrashError } from "./crash-error.ts";
export { recordedExpectations } from "./expectations.ts";
export type { CheckFailure, CheckResult } from "./judge.ts";
export { type ConformanceReport, runConformance } from "./run.ts";
