// A fake cluster without processes, for the direct tests of a failover's parts.
import { setImmediate } from "node:timers/promises";
import { onTestFinished, vi } from "vitest";
import { readClusterSettings } from "../../../../src/cli/commands/conformance/cluster/cluster-settings.ts";
import { Terminal } from "../../../../src/cli/io/terminal.ts";
import type { ActorScene } from "../../../../src/conformance/broker/failover/actors.ts";
import { FailoverClient } from "../../../../src/conformance/broker/failover/client.ts";
import { FailoverContext, type FailoverSettings } from "../../../../src/conformance/broker/failover/context.ts";
import { ClientHistory } from "../../../../src/conformance/broker/failover/history.ts";
import type { LoadPlan } from "../../../../src/conformance/broker/failover/load-plan.ts";
import { ManagedNodes } from "../../../../src/conformance/broker/failover/nodes.ts";
import { loadCodecs } from "../../../../src/core/compression/index.ts";
import { type FailoverBug, FakeCluster } from "./fake-cluster.ts";

/** Starts three nodes for the running test. Its clients wait long for a response, because the machine may be busy. */
export async function startNodes(bug: FailoverBug = {}, settings: Partial<FailoverSettings> = {}) {
  const fake = new FakeCluster(bug);
  const stopper = new AbortController();
  onTestFinished(() => {
    stopper.abort();
    fake.close();
    vi.useRealTimers();
  });
  await Promise.all([fake.listen(false), loadCodecs()]);
  // A long poll would never end while the clock stands still.
  fake.cluster.script.before("Fetch", "each", (request) => Object.assign(request, { maxWaitMs: 0 }));
  const terminal = new Terminal({
    stdin: process.stdin,
    stdout: process.stdout,
    stderr: process.stderr,
    colours: false,
  });
  const defaults = readClusterSettings(terminal, [fake.addresses], ["{n}"], { timeout: 15 } as never);
  const nodes = new ManagedNodes(["{n}"], defaults.target, stopper.signal);
  for (const [index, node] of fake.nodes.entries())
    Object.assign(nodes.all[index]!, {
      process: {
        isRunning: true,
        start: async () => node.isMember || fake.admit(node),
        stop: async () => fake.replace(node, true),
        pause: () => fake.replace(node, false),
        resume: () => node.isMember || fake.admit(node),
        respondsWithin: async () => false,
      },
    });
  await nodes.start(nodes.all);
  const context = new FailoverContext({ ...defaults, ...settings }, nodes, stopper.signal);
  await context.links.start();
  context.links.close();
  const client = new FailoverClient(context.makeStage(stopper.signal, 100_000));
  return { fake, cluster: fake.cluster, script: fake.cluster.script, context, client };
}

const listPartitions = (topic: string, length: number) => Array.from({ length }, (_, index) => ({ topic, index }));

/** What the load gets from a correct cluster. */
export const PLAN: LoadPlan = {
  topics: ["t", "t-tx"],
  partitions: listPartitions("t", 6),
  transactionPartitions: listPartitions("t-tx", 3),
  isIdempotent: true,
  hasTransactionalOffsets: true,
  groups: ["t-g0", "t-g1", "t-g2"],
  lateGroups: ["t-l0", "t-l1", "t-l2"],
  transactionalIds: ["t-t0", "t-t1", "t-t2"],
};

/** Also creates the topics of the plan, and skips the waits. */
export async function startScene(bug: FailoverBug = {}) {
  const started = await startNodes(bug);
  const { context, client, cluster } = started;
  cluster.createTopic("t", Array(6).fill(0n));
  cluster.createTopic("t-tx", Array(3).fill(0n));
  skipWaits(context);
  const clock = { step: 0 };
  const scene: ActorScene = { context, client, history: new ClientHistory(), getStep: () => clock.step };
  return { ...started, plan: PLAN, scene, history: scene.history, clock, partition: PLAN.partitions[0]! };
}

/** Makes each wait put the clock forward by 10 seconds, and take no time. */
export function skipWaits(context: FailoverContext): void {
  vi.useFakeTimers({ toFake: ["Date"] });
  context.wait = () => setImmediate().then(() => void vi.setSystemTime(Date.now() + 10_000));
}
