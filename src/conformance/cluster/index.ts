/** A Kafka cluster in memory, whose troubles follow a script. It exists to test one client. @module */

export { startNewEpoch } from "./apis/transactions.ts";
export { holdUntil } from "./apis/wait.ts";
export type { CallLine, GivenOffset, NodeCall } from "./call.ts";
export { type ClusterTraits, LOGIN, MAX_MISDIRECTED, ScriptedCluster } from "./cluster.ts";
export { CLUSTER_FAULT_KINDS } from "./faults/kinds.ts";
export { type ClusterFault, parseFault } from "./faults/parse-fault.ts";
export { FaultSchedule } from "./faults/schedule.ts";
export type { ScriptedGroup } from "./group.ts";
export type { ScriptedBatch, ScriptedLog } from "./partition-log.ts";
export { PASSING_ERRORS } from "./passing-errors.ts";
export { nameRack } from "./read-replicas.ts";
export { RELEASES } from "./releases.ts";
export { type ClusterServer, serveCluster } from "./server.ts";
