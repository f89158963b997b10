/** Checks whether a broker responds like Kafka. @module */

export type { BrokerCause } from "./causes/cause.ts";
export { listSymptomKeys } from "./causes/findings.ts";
export { hasShownHarm, isInRemovedVersions, listFailedUses } from "./causes/ranking.ts";
export { listCommonApis, listVersionSenders } from "./census/senders.ts";
export { LATEST_BROKER_SUITE } from "./checks/all.ts";
export { DURABILITY_CHECKS } from "./durability/checks.ts";
export type { FailoverSettings } from "./failover/context.ts";
export type { FaultRun } from "./failover/fault-run.ts";
export { FAILOVER_FAULTS } from "./failover/faults.ts";
export type { FaultFinding } from "./failover/findings.ts";
export { formatTopicConfigs } from "./failover/load-plan.ts";
export { NODE_PLACEHOLDER, type NodeEvent } from "./failover/nodes.ts";
export { FailoverReport } from "./failover/report.ts";
export { FAILOVER_CHECKS, type FailoverResult } from "./failover/results.ts";
export { FAILOVER_SYMPTOMS, type FailoverSymptom } from "./failover/symptoms.ts";
export { recordedExpectations } from "./model/expectations.ts";
export { suiteHas } from "./model/suites.ts";
export { type BrokerCrash, describeCrash, describeEnding, listSuspects, STAYS_UP } from "./process/crash.ts";
export type { BrokerEntry, UseEntry } from "./report/entries.ts";
export { BrokerReport } from "./report/report.ts";
export { IGNORES_SIGTERM } from "./results/durability-fault.ts";
export type { CheckFailure, CheckResult } from "./results/judge.ts";
export { findSymptom } from "./results/symptom.ts";
export { describeUncheckedRules, type ListedCheck, listChecks } from "./run/list-checks.ts";
export type { ConformanceReport } from "./run/options.ts";
export { runConformance } from "./run/run.ts";
export { USE_CHECKS } from "./uses/uses.ts";
