/** The clients of the load that ask for offsets, as a consumer does when it starts. They throw `UseProblem`. @module */

import type { PartitionAddress } from "../durability/client.ts";
import { UseProblem } from "../imitation/problem.ts";
import { describeSeries, isOlderThan, namePartition } from "./differences.ts";
import type { SentCommit } from "./history.ts";
import { type ClientScene, noteCoordinatorIncident, noteLeaderIncident } from "./incidents.ts";

const LATEST = -1;

/**
 * Asks for a partition's end, which must be after each record that was acknowledged with acks=all.
 * @source Kafka 4.3.1, `Partition.fetchOffsetForTimestamp`: a new leader returns an error until it knows the end
 */
export async function lookUpEnd(scene: ClientScene, partition: PartitionAddress): Promise<void> {
  const acknowledgedOffset = scene.history.findLastOffset(partition);
  const endOffset = await scene.client.listOffset(partition, LATEST);
  if (acknowledgedOffset < 0 || endOffset > acknowledgedOffset) return;
  const text = `returned ${endOffset} as the end of ${namePartition(partition)}`;
  const found = `offset ${acknowledgedOffset} was acknowledged before that request`;
  await noteLeaderIncident(scene, partition, { symptom: "low-end", text, found });
  scene.client.forgetRoutes();
}

/**
 * Asks for a group's offsets, which must have each commit that was acknowledged before.
 * Without RequireStable, a new coordinator may lack the last commit for a moment, but not all of them.
 * @source Kafka 4.3.1, `GroupCoordinatorService.fetchOffsets`
 */
export async function lookUpCommits(scene: ClientScene, groupId: string): Promise<void> {
  const allSeries = scene.history.listGroupSeries(groupId);
  if (allSeries.length === 0) return;
  const certainCommits = new Map(allSeries.map((series) => [series, series.commits.filter(isCertain)]));
  const partitions = allSeries.map(({ partition }) => partition);
  const { offsets, areStable, endpoint } = await scene.client.fetchCommits(groupId, partitions);
  for (const [series, commits] of certainCommits) {
    const offset = offsets.get(series.partition.index);
    const last = commits.at(-1);
    if (offset === undefined || !last || !isOlderThan(last, offset, series)) continue;
    if (!areStable && (offset >= 0 || commits.length === 1)) continue;
    const text = `returned ${offset < 0 ? "no offset" : `offset ${offset}`} of ${describeSeries(series)}`;
    const found = `offset ${last.offset} was committed before that request`;
    await noteCoordinatorIncident(scene, groupId, endpoint, { symptom: "stale", text, found });
    return scene.client.forgetRoutes();
  }
  if (offsets.size < partitions.length) throw new UseProblem("stops", "OffsetFetch returns UNSTABLE_OFFSET_COMMIT");
}

function isCertain({ acknowledged, transaction }: SentCommit): boolean {
  return transaction ? transaction.state === "committed" : acknowledged !== undefined;
}
