import { type BatchSpec, batch, marker, transactional } from "../batch-spec.ts";
import type { Feature } from "../contract.ts";

/** What the application does, and the features that each workload needs. */
export const WORKLOADS = {
  plain: ["produce"],
  idempotent: ["produce", "idempotence"],
  transactions: ["produce", "idempotence", "transactions"],
  classic: ["consume", "classic-groups"],
  consumer: ["consume", "consumer-groups"],
} as const;

/** The partitions of every case. */
export const CASE_PARTITIONS: readonly string[] = ["a-0", "a-1", "b-0", "b-1"];

// biome-ignore format: a table
/** What each partition of a consumer has at the start. Each has a record at the offset after which a job seeks. */
export const CASE_LOGS: Readonly<Record<"plain" | "committed" | "aborted" | "compacted", readonly BatchSpec[]>> = {
  plain: [batch([0, 1]), batch([2, 3])],
  committed: [transactional(1, [0, 1, 2]), transactional(1, [3, 4]), marker(1, 5, "commit")],
  aborted: [batch([0]), transactional(1, [1, 2]), marker(1, 3, "abort"), transactional(2, [4, 5]), marker(2, 6, "commit")],
  compacted: [batch([0, 2, 4], { lastOffset: 5 }), batch([7, 8])],
};

/** The features that only change a consumer's settings, so that they also fit a list of calls. */
export const SETTING_FEATURES: readonly Feature[] = [
  "bootstrap-list",
  "short-timeouts",
  "commit",
  "static-membership",
  "rack",
  "sticky-assignor",
  "cooperative-assignor",
];

/** One of the {@link WORKLOADS}. */
export type Workload = keyof typeof WORKLOADS;

/** A case that is data. `docs/cases.md` describes its file. */
export interface FaultCase {
  id: string;
  story: string;
  workload: Workload;
  release: string;
  /** A node ID for each of the {@link CASE_PARTITIONS}. */
  leaders: readonly number[];
  features: readonly Feature[];
  /** The words of each round: `a-0 a-1 commit`. */
  rounds: readonly string[];
  faults: readonly string[];
  log: keyof typeof CASE_LOGS;
  /** The number of records after which the application closes its consumer. With 0, it doesn't. */
  closeAfter: number;
  /** The words of each call: `seek a-0 +2`. */
  calls: readonly string[];
}

/** A case without its defaults. */
export type CaseSpec = Partial<FaultCase> & Pick<FaultCase, "workload">;

/** Adds the defaults. Case files rely on them, so they can't change. */
export function completeCase(spec: CaseSpec): FaultCase {
  const everywhere = CASE_PARTITIONS.join(" ");
  const rounds = isConsumer(spec.workload) ? [everywhere] : [everywhere, everywhere, everywhere];
  const ofCluster = { release: "4.4", leaders: [1, 1, 2, 3], log: "plain", faults: [] } as const;
  return { id: "", story: "", ...ofCluster, features: [], rounds, closeAfter: 0, calls: [], ...spec };
}

/** Whether a workload reads records. */
export function isConsumer(workload: Workload): boolean {
  return WORKLOADS[workload][0] === "consume";
}

/** Lists the features that a case can add to a workload. */
export function listCaseFeatures(workload: Workload): Feature[] {
  const forAll: Feature[] = ["bootstrap-list", "short-timeouts"];
  if (!isConsumer(workload)) return forAll;
  const assignors: Feature[] = workload === "classic" ? ["sticky-assignor", "cooperative-assignor"] : [];
  return [...forAll, "slow-processing", "commit", "seek", "static-membership", "rack", "latest", ...assignors];
}
