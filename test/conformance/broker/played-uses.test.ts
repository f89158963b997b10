// Whole uses, on the scripted cluster with its three nodes.
import { expect, onTestFinished, test } from "vitest";
import { type ClusterTraits, ScriptedCluster, serveCluster } from "../../../src/conformance/cluster/index.ts";
import { errorCodes } from "../../../src/core/messages/index.ts";
import { kwire } from "../../cli/run.ts";
import { longTest } from "../../long.ts";

async function play(
  only: string,
  prepare: (cluster: ScriptedCluster) => void,
  timeout = "20",
  traits: ClusterTraits = {},
): Promise<string[]> {
  const cluster = new ScriptedCluster({ createsTopics: true, ...traits });
  prepare(cluster);
  const server = await serveCluster(cluster, { onCall() {}, onError: (error) => expect.fail(String(error)) });
  onTestFinished(server.close);
  const flags = ["--allow-changes", "--timeout", timeout, "--json", "--only", only];
  const { uses } = JSON.parse((await kwire(["test", "broker", server.bootstrap, ...flags])).stdout);
  return uses.map(({ cell, reason }: { cell: string; reason: string | null }) =>
    [cell, reason].filter(Boolean).join(": "),
  );
}

test.each([2, 0] as const)(
  "with transaction.version %i, each client writes, reads and commits",
  async (transactionVersion) => {
    const cells = await play(
      "uses/*/write,uses/*/idempotent-write,uses/*/transaction,uses/*/read-in-group",
      () => {},
      "20",
      {
        transactionVersion,
      },
    );
    expect(cells).toEqual(Array(16).fill("passes"));
  },
);

test.each<[string, (cluster: ScriptedCluster) => void, RegExp]>([
  [
    "a refused commit",
    ({ script }) => script.refuse("OffsetCommit", "each", errorCodes.INVALID_COMMIT_OFFSET_SIZE),
    /^stops: OffsetCommit v9 returns INVALID_COMMIT_OFFSET_SIZE$/,
  ],
  [
    "a coordinator that moves once",
    ({ script }) => script.refuse("JoinGroup", 1, errorCodes.NOT_COORDINATOR),
    /^passes$/,
  ],
  [
    "heartbeats that fail",
    ({ script }) => script.refuse("Heartbeat", "each", errorCodes.UNKNOWN_SERVER_ERROR),
    /^unclear: Heartbeat v4 returns UNKNOWN_SERVER_ERROR$/,
  ],
  ["one rebalance", ({ script }) => script.refuse("SyncGroup", 1, errorCodes.REBALANCE_IN_PROGRESS), /^passes$/],
  [
    "a changed assignment",
    ({ script }) =>
      script.after("SyncGroup", "each", (response) => Object.assign(response, { assignment: new Uint8Array(2) })),
    /^stops: SyncGroup v5 lacks the assignment/,
  ],
  [
    "another assignor",
    ({ script }) => script.after("JoinGroup", "each", (response) => Object.assign(response, { protocolName: "other" })),
    /^stops: JoinGroup v9 lacks one of the member's assignors/,
  ],
  [
    // The real library finishes with this response.
    "a commit without its partition",
    ({ script }) => script.after("OffsetCommit", "each", (response) => Object.assign(response, { topics: [] })),
    /^passes$/,
  ],
  [
    "a changed subscription",
    ({ script }) =>
      script.after("JoinGroup", "each", ({ members = [] }) =>
        members.map((member) => Object.assign(member, { metadata: new Uint8Array(1) })),
      ),
    /^stops: JoinGroup v9 lacks the subscriptions/,
  ],
  [
    "one unknown error in Fetch",
    ({ script }) => script.after("Fetch", 1, (response) => Object.assign(response, { errorCode: -1 })),
    /^unclear: Fetch v18 returns UNKNOWN_SERVER_ERROR for a while$/,
  ],
  [
    "an error of a partition that has a leader",
    ({ script }) =>
      script.after("Metadata", "each", ({ topics = [] }) =>
        topics.map(({ partitions = [] }) => Object.assign(partitions[0]!, { errorCode: -1 })),
      ),
    /^unclear: Metadata v13 returns UNKNOWN_SERVER_ERROR$/,
  ],
])("reading in a group with %s", async (_what, prepare, cell) => {
  expect(await play("uses/java/read-in-group", prepare)).toEqual([expect.stringMatching(cell)]);
});

longTest("a group that always rebalances and a Fetch that hangs both stop the use", async () => {
  const cells = await Promise.all([
    play(
      "uses/java/read-in-group",
      ({ script }) => script.refuse("Heartbeat", "each", errorCodes.REBALANCE_IN_PROGRESS),
      "4",
    ),
    play("uses/java/read-in-group", ({ script }) => script.before("Fetch", "each", () => new Promise(() => {})), "4"),
  ]);
  expect(cells.flat()).toEqual([
    expect.stringMatching(
      /^stops: the group doesn't become stable\. Last, Heartbeat v4 returned REBALANCE_IN_PROGRESS/,
    ),
    expect.stringMatching(/^stops: Fetch v18 gets no response within \d+ s$/),
  ]);
});

test("a consumer keeps its leader and its coordinator", async () => {
  const apis: string[] = [];
  await play("uses/java/read-in-group", ({ script }) => {
    for (const api of ["Metadata", "FindCoordinator", "ListOffsets", "Fetch"] as const)
      script.before(api, "each", () => apis.push(api));
  });
  // kwire asks for Metadata itself, before it writes the second round of records.
  expect(apis.slice(apis.indexOf("ListOffsets"), apis.lastIndexOf("Fetch") + 1)).toEqual([
    "ListOffsets",
    "Fetch",
    "Metadata",
    "Fetch",
  ]);
  expect(apis.slice(0, apis.lastIndexOf("Fetch")).filter((api) => api === "FindCoordinator")).toHaveLength(1);
});

test("a member whose use stops is removed from its group", async () => {
  let leaveCount = 0;
  await play("uses/java/read-in-group", ({ script }) => {
    script.refuse("OffsetCommit", "each", errorCodes.INVALID_COMMIT_OFFSET_SIZE);
    script.before("LeaveGroup", "each", () => leaveCount++);
  });
  expect(leaveCount).toBe(1);
});

test("two members with one partition blame the lack of CreateTopics", async () => {
  expect(await play("uses/kafkajs/two-members", () => {})).toEqual([
    "stops: no client can create a topic: the broker doesn't advertise CreateTopics. So the second member had no partition to read",
  ]);
});
