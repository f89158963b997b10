/** Checks whether a broker responds like Kafka. @module */

export { recordedExpectations } from "./expectations.ts";
export type { CheckResult, Failure } from "./judge.ts";
export { type Report, runConformance } from "./run.ts";
