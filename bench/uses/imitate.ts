import { Cluster } from "../../src/conformance/broker/connections/cluster.ts";
import { Links } from "../../src/conformance/broker/connections/links.ts";
import { cleanUp, type Traces } from "../../src/conformance/broker/preparation/clean-up.ts";
import type { NamedOutcome } from "../../src/conformance/broker/results/judge.ts";
import { playUses } from "../../src/conformance/broker/uses/play-uses.ts";
import type { UseCheck } from "../../src/conformance/broker/uses/uses.ts";
import { targetOf } from "../../src/live/client/index.ts";

let runCount = 0;

export async function connect(to: string): Promise<{ links: Links; cluster: Cluster } & Disposable> {
  const links = new Links(targetOf({ to, write: true }));
  await links.start();
  const cluster = new Cluster(links, undefined);
  return { links, cluster, [Symbol.dispose]: () => links.close() };
}

/** Returns the cells of kwire's table. */
export async function imitate(
  checks: readonly UseCheck[],
  to: string,
  prefix = `imitated-${process.pid}-${++runCount}`,
): Promise<NamedOutcome[]> {
  using connection = await connect(to);
  const allTraces: Traces[] = [];
  const { results } = await playUses(connection, checks, { prefix, allTraces });
  await cleanUp(connection.links, connection.cluster, allTraces);
  return results;
}
