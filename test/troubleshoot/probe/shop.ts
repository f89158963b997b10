import {
  type ClusterTraits,
  LOGIN,
  type NodeCall,
  ScriptedCluster,
  serveCluster,
} from "../../../src/conformance/cluster/index.ts";
import { message } from "../../../src/core/messages/index.ts";
import { encodeBatch } from "../../../src/core/records/index.ts";
import { type ProbeOptions, probeCluster } from "../../../src/troubleshoot/probe/index.ts";

/** Serves a scripted cluster that a probe can ask. */
export async function startCluster(traits: ClusterTraits = {}) {
  const cluster = new ScriptedCluster({ hasAdminApis: true, ...traits });
  const calls: NodeCall[] = [];
  const server = await serveCluster(cluster, {
    onCall: (call) => calls.push(call),
    onError(error) {
      throw error;
    },
  });
  const to = server.bootstrap;
  const sasl = traits.sessionLifetimeMs === undefined ? undefined : LOGIN;
  const probe = async ({ broker, ...options }: Partial<ProbeOptions> = {}) => {
    const report = await probeCluster({
      topics: [],
      groups: [],
      seconds: 0,
      ...options,
      broker: { to, sasl, ...broker },
    });
    const brokers = report.statuses?.find(({ part }) => part === "Brokers");
    return { ...report, brokers, gaps: report.notChecked.join("\n") };
  };
  return { cluster, script: cluster.script, calls, to, probe, [Symbol.dispose]: server.close };
}

/**
 * Serves a healthy cluster. Each of its three brokers leads a partition of topic `orders`.
 * The classic group `billing` and the consumer group `shipping` have read all of it. Broker 2 coordinates them.
 */
export async function startShop(traits: ClusterTraits = {}) {
  const served = await startCluster(traits);
  const { cluster } = served;
  const { partitions } = cluster.createTopic("orders", [0n, 0n, 0n]);
  cluster.createTopic("__consumer_offsets", [0n]);
  const [billing, shipping] = [cluster.getGroup("billing"), cluster.getGroup("shipping")];
  const topics = ["orders"];
  const assignedPartitions = [{ topic: "orders", partitions: [0, 1, 2] }];
  billing.addScriptedMember("billing-1", message("ConsumerProtocolSubscription", 0).encode({ topics }));
  billing.assignments.set("billing-1", message("ConsumerProtocolAssignment", 0).encode({ assignedPartitions }));
  const epochs = { epoch: 1, previousEpoch: 0, assignedAt: new Map() };
  shipping.generation = epochs.epoch;
  shipping.heartbeatMembers.set("shipping-1", {
    ...epochs,
    identity: { clientId: "shipping-1", instanceId: null, rackId: null },
    topics,
    assigned: partitions,
    owned: partitions,
    target: partitions,
  });
  const produce = (count = 1): void => {
    const records = Array.from({ length: count }, () => ({ timestamp: Date.now(), value: Buffer.from("{}") }));
    for (const partition of partitions) partition.append(encodeBatch({ records }));
  };
  produce();
  for (const { offsets } of [billing, shipping])
    for (const partition of partitions) offsets.set(partition, { committedOffset: 1n });
  return { ...served, billing, shipping, produce };
}
