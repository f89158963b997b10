/** What kwire must say about a group of clients/Faults.java. */
export interface Fault {
  /** The ID of its finding, or the IDs that are right. */
  ids: readonly string[];
  severity?: "note";
  /** What the text of the finding names. */
  names?: readonly string[];
}

/** The faults, by group. Each group reads the topic GROUP-events. */
export const FAULTS: Readonly<Record<string, Fault>> = {
  "slow-classic": { ids: ["consumer-lag"], names: ["`slow-classic-1`", "127.0.0.1"] },
  "slow-consumer": { ids: ["consumer-lag"], names: ["`slow-consumer-1`", "127.0.0.1"] },
  "slow-share": { ids: ["consumer-lag"] },
  "slow-streams": { ids: ["consumer-lag"] },
  "stuck-json": { ids: ["stuck-consumer"], names: ["offset 42", "`stuck-json-1`", "127.0.0.1", "JSON"] },
  "stuck-partition": { ids: ["stuck-consumer"], names: ["offset 42", "`stuck-partition-events-1`"] },
  "hung-member": { ids: ["stale-commits", "stuck-consumer"], names: ["`hung-member-1`", "127.0.0.1"] },
  blocked: { ids: ["open-transaction"], names: ["`blocked-writer`"] },
  hanging: { ids: ["hanging-transaction"], names: ["`hanging-events-0`"] },
  "storm-classic": { ids: ["rebalance-storm"], names: ["`storm-classic-2`"] },
  "storm-consumer": { ids: ["rebalance-storm"], names: ["`storm-consumer-2`"] },
  "endless-rebalance": { ids: ["slow-rebalance"] },
  abandoned: { ids: ["no-members"], severity: "note" },
  oversized: { ids: ["idle-members"], severity: "note", names: ["`oversized-2`"] },
  overtaken: { ids: ["offset-reset"], severity: "note", names: ["958"] },
};

/** The groups of clients/Healthy.java. */
export const HEALTHY: readonly string[] = [
  "ok-keeping-up",
  "ok-catching-up",
  "ok-rare-commits",
  "ok-batch-job",
  "ok-after-transaction",
  "ok-short-transactions",
  "ok-streams",
  "ok-share",
  "ok-assign",
];
