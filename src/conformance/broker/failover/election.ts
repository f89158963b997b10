/** Makes a node that has returned lead again, because clients only read a leader's copy. @module */

import { groupsByKey } from "../../../core/collections/index.ts";
import { ignoreProblem, UseProblem } from "../imitation/problem.ts";
import type { Body } from "../model/check.ts";
import { listAims } from "./aim.ts";
import type { FailoverClient } from "./client.ts";
import type { FailoverContext } from "./context.ts";
import type { LoadPlan } from "./load-plan.ts";
import type { ManagedNode } from "./nodes.ts";
import type { ReplicaWatch, WatchedPartition } from "./replicas.ts";

/** Asks for the preferred leaders, if the cluster has ElectLeaders. `null` also moves the coordinators. */
export async function electLeaders(
  context: FailoverContext,
  client: FailoverClient,
  topicPartitions: Body[] | null,
): Promise<void> {
  const request = { topicPartitions, timeoutMs: context.settings.target.timeoutMs };
  await client.callController("", "ElectLeaders", request).catch(ignoreProblem);
}

/** Returns the partitions that a node led before the fault, or none if Metadata fails. */
export async function listFormerPartitions(watch: ReplicaWatch, node: ManagedNode): Promise<WatchedPartition[]> {
  const partitions = (await watch.list().catch(ignoreProblem)) ?? [];
  return partitions.filter(({ before }) => before.leader === node);
}

/**
 * Asks the cluster to give a node its partitions back. It also names them, because not every cluster elects for `null`.
 * If the node gets none, returns a successor that it could replace.
 */
export async function giveLeadershipBack(
  context: FailoverContext,
  client: FailoverClient,
  watch: ReplicaWatch,
  node: ManagedNode,
): Promise<ManagedNode | undefined> {
  let partitions = await listFormerPartitions(watch, node);
  const isLed = ({ leader }: WatchedPartition): boolean => leader === node;
  const elect = async (): Promise<void> => {
    const byTopic = groupsByKey(partitions, ({ topic }) => topic);
    const named = Array.from(byTopic, ([topic, former]) => ({ topic, partitions: former.map(({ index }) => index) }));
    await electLeaders(context, client, null);
    await electLeaders(context, client, named);
    partitions = await listFormerPartitions(watch, node);
    if (partitions.length === 0 || !partitions.every(isLed)) throw new UseProblem("stops", "not elected");
  };
  if (!context.findMissing(["ElectLeaders"]))
    await context.persist(client, elect, context.settings.target.timeoutMs).catch(ignoreProblem);
  if (partitions.some(isLed)) return void context.nodes.noteLeader(node);
  return partitions.findLast(({ topic, inSync }) => topic === partitions[0]!.topic && inSync.includes(node))?.leader;
}

/** Returns whether a node coordinates a group again. Its copy of the offsets may catch up after its other partitions. */
export async function giveGroupsBack(
  context: FailoverContext,
  client: FailoverClient,
  plan: LoadPlan,
  node: ManagedNode,
): Promise<boolean> {
  const canElect = plan.groups.length > 0 && !context.findMissing(["ElectLeaders"]);
  const elect = async (): Promise<boolean> => {
    client.forgetRoutes();
    const aims = await listAims(context, client, plan);
    if (aims.some(({ leader, coordinatesGroup }) => leader === node && coordinatesGroup)) return true;
    if (!canElect) return false;
    await electLeaders(context, client, null);
    throw new UseProblem("stops", "not elected");
  };
  return (await context.persist(client, elect, context.settings.target.timeoutMs).catch(ignoreProblem)) ?? false;
}
