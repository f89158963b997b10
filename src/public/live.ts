/**
 * Sends requests to a real broker, diagnoses a cluster, or puts a proxy in front of it that injects faults. Only for Node.
 * @module
 */

export { type BrokerConnection, type BrokerOptions, connect } from "../live/client/index.ts";
export type { Fault, Faults } from "../live/faults/index.ts";
export { type ClusterOptions, diagnoseCluster } from "../troubleshoot/probe/index.ts";
export { startTap, type Tap, type TapOptions } from "../troubleshoot/tap/index.ts";
export type { TapReport } from "../troubleshoot/verdict/index.ts";
