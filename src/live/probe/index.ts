/** Asks a cluster how it is, with requests that change nothing. @module */

export { type ClusterOptions, diagnoseCluster } from "./diagnose-cluster.ts";
/** @internal Their types need @types/node. */
export { type ProbeOptions, probeCluster } from "./probe-cluster.ts";
