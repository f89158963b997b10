/** Asks a cluster how it is, with requests that change nothing. @module */

/** @internal */
export { askDirectory } from "./ask-directory.ts";
export { type ClusterOptions, diagnoseCluster } from "./diagnose-cluster.ts";
/** @internal Their types need @types/node. */
export { type ProbeOptions, probeCluster } from "./probe-cluster.ts";
