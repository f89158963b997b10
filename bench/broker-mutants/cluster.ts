// Import this after the mutants are planted, because it loads the cluster's code.
import { ScriptedCluster } from "../../src/conformance/cluster/index.ts";

export { serveCluster } from "../../src/conformance/cluster/index.ts";

/** Makes a cluster that the broker checks can run on. */
export function createCluster(): ScriptedCluster {
  const cluster = new ScriptedCluster({
    createsTopics: true,
    hasCreateTopics: true,
    namesLeaders: true,
    nodeIds: [0, 1, 2],
  });
  // As in a whole run, a series' topic isn't the only one.
  cluster.createTopic("other", [0n]);
  return cluster;
}
