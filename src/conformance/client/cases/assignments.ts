/** Reads and judges what the members of a classic group exchange. @module */

import { message } from "../../../core/messages/index.ts";
import type { ConsumerTest } from "../consumer-test.ts";
import { readAssigned, readOwned } from "../ownership.ts";

export { COOPERATIVE } from "../ownership.ts";

/** A leader may correct its first assignment once it has metadata. After so many requests, and so long, it has settled. */
const SETTLED = { requests: 12, ms: 6000 };

/** Encodes an assignment of partitions of topic `a`. */
export function encodeAssignment(partitions: readonly number[], version: 0 | 3 = 0): Uint8Array {
  const assignedPartitions = partitions.length > 0 ? [{ topic: "a", partitions }] : [];
  return message("ConsumerProtocolAssignment", version).encode({ assignedPartitions });
}

/** Names the partitions that the leader has given a member. If they can't be decoded, that ends the check. */
export function listAssigned({ group, state }: ConsumerTest, memberId: string): string[] {
  const assigned = readAssigned(group.assignments.get(memberId));
  if (assigned) return assigned;
  const reason = "The leader sent an assignment whose partitions can't be decoded.";
  if (!state.judgement) state.judge({ result: "fail", reason, ruleId: "embedded-version", api: "SyncGroup" });
  return [];
}

/** Names the partitions that a member still had when it joined. Returns undefined if they can't be decoded. */
export function listOwned({ group }: ConsumerTest, memberId: string): string[] | undefined {
  return readOwned(group.members.get(memberId)?.metadata);
}

/** Ends the check as absent if the client prefers another assignor. */
export function requireAssignor({ script, state }: ConsumerTest, name: string): void {
  script.before("JoinGroup", 1, ({ protocols }) => {
    if (protocols[0]?.name !== name) state.reportAbsence(`The client's first assignor isn't \`${name}\`.`);
  });
}

/**
 * Waits until the client, as the leader, has assigned each partition once and has read its own.
 * @param otherTopic the topic of the scripted members. The client subscribes to `a`
 */
export async function judgeLeader(test: ConsumerTest, otherTopic = "a"): Promise<void> {
  const { group, state, deliveries } = test;
  const { assignmentCount } = group;
  for (const { name } of deliveries.logs) deliveries.optional.add(name);
  await state.until(() => group.assignmentCount === assignmentCount && "the leader's assignment");
  await state.until(
    () => findWrongAssignment(test, otherTopic) !== undefined && !hasSettled(test) && "a correct assignment",
  );
  const fault = findWrongAssignment(test, otherTopic);
  if (fault) return state.reportBreach(fault);
  const listOthers = (): string[] =>
    [...group.members].flatMap(([memberId, { isScripted }]) => (isScripted ? listAssigned(test, memberId) : []));
  await state.until(() => {
    deliveries.optional.clear();
    for (const name of listOthers()) deliveries.optional.add(name);
    return deliveries.findMissing() !== undefined && "the records of the leader's own partitions";
  });
  if (listOthers().length === 0)
    state.judge({ result: "note", reason: "The leader assigned nothing to the other member." });
}

function findWrongAssignment(test: ConsumerTest, otherTopic: string): string | undefined {
  const { cluster, group } = test;
  for (const { name, topic } of cluster.logs) {
    const owners = [...group.assignments.keys()].filter((memberId) => listAssigned(test, memberId).includes(name));
    if (owners.some((memberId) => topic !== (group.members.get(memberId)?.isScripted ? otherTopic : "a")))
      return `The leader assigned partition \`${name}\` to a member that doesn't subscribe to its topic. The leader subscribes to \`a\`, and the other member to \`${otherTopic}\`.`;
    if (owners.length !== 1 && (topic === "a" || topic === otherTopic))
      return `The leader assigned partition \`${name}\` to ${owners.length} members.`;
  }
  return undefined;
}

function hasSettled({ state, group }: ConsumerTest): boolean {
  // The leader has joined again, so its next assignment is still to come.
  if (group.state === "syncing") return false;
  const { calls } = state.transcript;
  const sinceSync = calls.slice(calls.findLastIndex(({ api }) => api === "SyncGroup"));
  return sinceSync.length > SETTLED.requests && sinceSync.at(-1)!.requestedAt - sinceSync[0]!.respondedAt >= SETTLED.ms;
}
