import { ignoreProblem } from "../imitation/problem.ts";
import type { FailoverClient } from "./client.ts";
import type { FailoverContext } from "./context.ts";
import type { LoadPlan } from "./load-plan.ts";
import type { ManagedNode } from "./nodes.ts";

/** The nodes that a fault hits. */
export interface FaultAim {
  leader: ManagedNode;
  /** A replica of a partition that `leader` leads. */
  follower: ManagedNode;
  /** Whether `leader` leads a partition, coordinates a group, and coordinates a transactional ID. */
  leads: boolean;
  coordinatesGroup: boolean;
  coordinatesTransactions: boolean;
}

/**
 * Returns what a fault would hit on each node.
 * @param client it asks the nodes, because a proxy may hide them
 */
export async function listAims(context: FailoverContext, client: FailoverClient, plan: LoadPlan): Promise<FaultAim[]> {
  const { nodes } = context;
  const findCoordinators = (type: "group" | "transaction", keys: readonly string[]) =>
    Promise.all(
      keys.map(async (key) => {
        const coordinator = await client.findCoordinator(type, key).catch(ignoreProblem);
        return coordinator && nodes.find(coordinator.endpoint);
      }),
    );
  const { partitions } = await context.persist(client, () => client.listPartitions(plan.topics[0]!));
  const groupCoordinators = await findCoordinators("group", plan.groups);
  const transactionCoordinators = await findCoordinators("transaction", plan.transactionalIds);
  return nodes.all.map((leader): FaultAim => {
    const led = partitions.filter((partition) => partition.leader && nodes.find(partition.leader.endpoint) === leader);
    const replicas = led.flatMap(({ replicas }) => replicas).flatMap(({ endpoint }) => nodes.find(endpoint) ?? []);
    return {
      leader,
      follower: [...replicas, ...nodes.all].find((node) => node !== leader)!,
      leads: led.length > 0,
      coordinatesGroup: groupCoordinators.includes(leader),
      coordinatesTransactions: transactionCoordinators.includes(leader),
    };
  });
}

/**
 * Chooses the leader that also coordinates the most.
 * @param turn among equal nodes, each fault takes another one
 */
export async function aimFault(
  context: FailoverContext,
  client: FailoverClient,
  plan: LoadPlan,
  turn: number,
): Promise<FaultAim> {
  const allAims = await listAims(context, client, plan);
  const aims = allAims.map((_, index) => allAims[(index + turn) % allAims.length]!);
  // If no node coordinates both, the faults take turns.
  const [groupWeight, transactionWeight] = turn % 2 === 1 ? [2, 1] : [1, 2];
  const rate = ({ leads, coordinatesGroup, coordinatesTransactions }: FaultAim): number =>
    (leads ? 4 : 0) + (coordinatesGroup ? groupWeight : 0) + (coordinatesTransactions ? transactionWeight : 0);
  return aims.toSorted((a, b) => rate(b) - rate(a))[0]!;
}
