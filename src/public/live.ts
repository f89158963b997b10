/**
 * Sends requests to a real broker, diagnoses a cluster, or puts a proxy in front of it that injects faults. Only for Node.
 * @module
 */

export { type BrokerConnection, type BrokerOptions, connect } from "../live/client/index.ts";
export type { Fault, Faults } from "../live/faults/index.ts";
export { type ClusterOptions, diagnoseCluster } from "../live/probe/index.ts";
export { startTap, type Tap, type TapOptions } from "../live/tap/index.ts";
export type { TapReport } from "../live/verdict/index.ts";
