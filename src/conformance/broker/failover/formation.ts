import { KwireError } from "../../../core/error/index.ts";
import { listed } from "../../../core/text/index.ts";
import { type Endpoint, endpointOf } from "../../../traffic/capture/index.ts";
import { UseProblem } from "../imitation/problem.ts";
import type { Body } from "../model/check.ts";
import { FailoverClient } from "./client.ts";
import type { FailoverContext } from "./context.ts";
import type { ManagedNode } from "./nodes.ts";

/** Metadata shows that the nodes aren't one cluster, or not yet. */
class SplitProblem extends UseProblem {}

/**
 * Waits until all nodes have the same cluster ID, and list each other. Behind a proxy, they may advertise any address.
 * The guard remembers these IDs, which it can't ask for later, when a node is down.
 * @throws KwireError if they don't; UseProblem if Metadata fails
 */
export async function awaitFormation(context: FailoverContext): Promise<void> {
  const { nodes, settings, guard } = context;
  using client = new FailoverClient(context.makeStage(context.signal, settings.target.timeoutMs));
  const compareViews = async (): Promise<void> => {
    for (const node of nodes.all) {
      if (await guard.isForeign(node.endpoint)) throw describeStranger(node.endpoint);
      if (!settings.proxy) await checkBrokers(context, node, await client.describeCluster(node.endpoint));
    }
  };
  try {
    await context.persist(client, compareViews);
  } catch (error) {
    throw error instanceof SplitProblem ? describeSplit(error.message) : error;
  }
}

/** @throws SplitProblem if a node's Metadata doesn't have exactly the user's addresses */
async function checkBrokers(
  { nodes, guard }: FailoverContext,
  { number }: ManagedNode,
  { brokers }: Body,
): Promise<void> {
  const endpoints = (brokers as Body[]).map(({ host, port }) => endpointOf(host, port));
  const unknown = endpoints.find((endpoint) => !nodes.find(endpoint));
  if (unknown)
    throw new SplitProblem(
      "stops",
      `node ${number} lists ${JSON.stringify(unknown.text)}, which isn't among your addresses`,
    );
  const missing = nodes.all.filter((node) => !endpoints.some((endpoint) => nodes.find(endpoint) === node));
  const missingAddresses = listed(missing.map(({ endpoint }) => endpoint.text));
  if (missing.length > 0) throw new SplitProblem("stops", `node ${number} doesn't list ${missingAddresses}`);
  for (const endpoint of endpoints) if (await guard.isForeign(endpoint)) throw describeStranger(endpoint);
}

function describeStranger({ text }: Endpoint): KwireError {
  return describeSplit(`${text} has another cluster ID`);
}

function describeSplit(fact: string): KwireError {
  const hint =
    "Each node must advertise its address in your list. If clients use a proxy instead, name it with --proxy.";
  return new KwireError(`the nodes don't form one cluster: ${fact}`, { code: "invalid-value", hint });
}
