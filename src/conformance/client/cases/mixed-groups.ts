import { KwireError } from "../../../core/error/index.ts";
import { message } from "../../../core/messages/index.ts";
import type { ClientCheck } from "../check.ts";
import { defineConsumerChecks } from "../consumer-check.ts";
import type { ConsumerTest } from "../consumer-test.ts";
import { rejoinAfter } from "./groups.ts";

const OTHER_MEMBER = "other";
/** A leader may correct its first assignment once it has metadata. After so many requests, and so long, it has settled. */
const SETTLED = { requests: 12, ms: 6000 };

function encodeSubscription(topic: string, version: 0 | 3): Uint8Array {
  if (version === 0)
    return message("ConsumerProtocolSubscription", 0).encode({ topics: [topic], userData: new Uint8Array() });
  return message("ConsumerProtocolSubscription", 3).encode({ topics: [topic], rackId: "r" });
}

function encodeAssignment(partitions: readonly number[], version: 0 | 3): Uint8Array {
  const assignedPartitions = partitions.length > 0 ? [{ topic: "a", partitions }] : [];
  return message("ConsumerProtocolAssignment", version).encode({ assignedPartitions });
}

/** Makes a version 4 of a version 3, with one more int32. */
function addFutureField(bytes: Uint8Array): Uint8Array {
  return Buffer.concat([Uint8Array.of(0, 4), bytes.subarray(2), Uint8Array.of(0, 0, 0, 7)]);
}

function listAssigned(bytes: Uint8Array): string[] {
  try {
    const { assignedPartitions } = message("ConsumerProtocolAssignment", 3).decodeAt(bytes, 0, bytes.length).value;
    return assignedPartitions.flatMap(({ topic, partitions }) => partitions.map((index) => `${topic}-${index}`));
  } catch (error) {
    if (error instanceof KwireError) return [];
    throw error;
  }
}

/** Says what is wrong with the leader's assignment. The client subscribes to `a`. */
function findWrongAssignment({ cluster, group }: ConsumerTest, otherTopic: string): string | undefined {
  for (const { name, topic } of cluster.logs) {
    const owners = [...group.assignments].filter(([, bytes]) => listAssigned(bytes).includes(name));
    if (owners.some(([memberId]) => topic !== (memberId === OTHER_MEMBER ? otherTopic : "a")))
      return `The leader assigned partition \`${name}\` to a member that doesn't subscribe to its topic. The leader subscribes to \`a\`, and the other member to \`${otherTopic}\`.`;
    if (owners.length !== 1 && (topic === "a" || topic === otherTopic))
      return `The leader assigned partition \`${name}\` to ${owners.length} members.`;
  }
  return undefined;
}

function hasSettled({ state }: ConsumerTest): boolean {
  const { calls } = state.transcript;
  const sinceSync = calls.slice(calls.findLastIndex(({ api }) => api === "SyncGroup"));
  return sinceSync.length > SETTLED.requests && sinceSync.at(-1)!.requestedAt - sinceSync[0]!.respondedAt >= SETTLED.ms;
}

/** The client leads a group with one other member. */
async function lead(test: ConsumerTest, otherTopic: string, subscription: Uint8Array): Promise<void> {
  const { group, state, deliveries } = test;
  group.addScriptedMember(OTHER_MEMBER, subscription);
  for (const { name } of deliveries.logs) deliveries.optional.add(name);
  await state.until(() => group.assignmentCount === 0 && "the leader's assignment");
  await state.until(
    () => findWrongAssignment(test, otherTopic) !== undefined && !hasSettled(test) && "a correct assignment",
  );
  const fault = findWrongAssignment(test, otherTopic);
  if (fault) return state.reportBreach(fault);
  const listOthers = (): string[] => listAssigned(group.assignments.get(OTHER_MEMBER) ?? new Uint8Array());
  await state.until(() => {
    deliveries.optional.clear();
    for (const name of listOthers()) deliveries.optional.add(name);
    return deliveries.findMissing() !== undefined && "the records of the leader's own partitions";
  });
  if (listOthers().length === 0)
    state.judge({ result: "note", reason: "The leader assigned nothing to the other member." });
}

/** A classic group whose other members use other libraries. */
export const MIXED_GROUP_CHECKS: readonly ClientCheck[] = defineConsumerChecks(
  "mixed-group",
  ["classic-groups"],
  [
    {
      id: "own-subscription",
      rule: "embedded-version",
      story: "The member's subscriptions and assignments are read as Java reads them, before and after a rebalance.",
      run: rejoinAfter(({ group }) => group.startRebalance()),
    },
    {
      id: "java-subscription",
      rule: "newer-embedded-version",
      story: "The client leads a member whose subscription has version 3, as Java's does.",
      run: (test) => lead(test, "a", encodeSubscription("a", 3)),
    },
    {
      id: "future-subscription",
      rule: "newer-embedded-version",
      story: "The client leads a member whose subscription has version 4, with one more field.",
      isLatent: true,
      run: (test) => lead(test, "a", addFutureField(encodeSubscription("a", 3))),
    },
    {
      id: "other-topic",
      rule: "assign-to-subscribers",
      story: "The client leads a member that subscribes to another topic.",
      run(test) {
        // Version 0 tests nothing else, but the cooperative protocol is newer than that.
        test.script.before("JoinGroup", "each", ({ protocols }) => {
          if (protocols[0]?.name === "cooperative-sticky")
            test.group.addScriptedMember(OTHER_MEMBER, encodeSubscription("b", 3));
        });
        return lead(test, "b", encodeSubscription("b", 0));
      },
    },
    {
      id: "java-assignment",
      rule: "newer-embedded-version",
      story: "Another leader sends an assignment of version 3, as Java does.",
      run({ group }) {
        group.foreignAssignment = encodeAssignment([0, 1, 2], 3);
      },
    },
    {
      id: "future-assignment",
      rule: "newer-embedded-version",
      story: "Another leader sends an assignment of version 4, with one more field.",
      isLatent: true,
      run({ group }) {
        group.foreignAssignment = addFutureField(encodeAssignment([0, 1, 2], 3));
      },
    },
    {
      id: "empty-assignment",
      rule: "keep-session",
      story: "The member gets no partitions at first, and all of them after a rebalance.",
      async run(test) {
        test.group.foreignAssignment = encodeAssignment([], 0);
        await test.reassigned();
        test.group.foreignAssignment = encodeAssignment([0, 1, 2], 0);
        test.group.startRebalance();
      },
    },
    {
      id: "some-partitions",
      rule: "read-assigned",
      story: "Another leader gives the member two of three partitions.",
      async run(test) {
        test.group.foreignAssignment = encodeAssignment([2, 0], 0);
        test.deliveries.forbid(test.cluster.getPartition("a-1"));
        await test.committed();
      },
    },
  ],
);
