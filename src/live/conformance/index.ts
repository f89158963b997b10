/** Checks whether a broker responds like Kafka. @module */

export { type ListedCheck, listChecks } from "./checks/all.ts";
export { CrashError } from "./crash-error.ts";
export { recordedExpectations } from "./expectations.ts";
export type { CheckResult, Failure } from "./judge.ts";
export { type Report, runConformance } from "./run.ts";
