import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, test } from "vitest";
import type { Body } from "../../../../src/conformance/broker/model/check.ts";
import { writeMemberBytes } from "../../../../src/conformance/broker/uses/member-bytes.ts";
import type { OfferedApi } from "../../../../src/conformance/cluster/bodies.ts";
import { errorCodes } from "../../../../src/core/messages/index.ts";
import type { RoughFault } from "../rough-fault.ts";
import { edit, editPartitions, editRequest, respond, set } from "./faults.ts";
import { ALL, expectStop, listProblems, type PlantedStop, playRow } from "./play-row.ts";

const { REBALANCE_IN_PROGRESS, ILLEGAL_GENERATION } = errorCodes;
const DEFAULT_TIMEOUT = { timeoutMs: 10_000 };

/** Replaces a handler of the coordinator with one that may wait. */
function replace(api: OfferedApi, handle: (request: Body) => Body | Promise<Body>): RoughFault {
  return {
    plant({ script }) {
      script.refuse(api, "each", -1);
      script.after(api, "each", async (response, { decoded }) =>
        Object.assign(response, { errorCode: 0 }, await handle(decoded!.body)),
      );
    },
  };
}

/** Makes a generation of those who join within 300 ms. It doesn't wait for the members that it already has. */
function makeHastyCoordinator(): RoughFault[] {
  const groups: Record<string, Body> = {};
  return [
    replace("JoinGroup", async ({ groupId, memberId, protocols: [{ name, metadata }] }) => {
      groups[groupId] ??= { generationId: 0, joining: [] };
      const group = groups[groupId];
      const member = { memberId: memberId || randomUUID(), metadata };
      if (group.joining.push(member) === 1)
        group.next = sleep(300).then(() => {
          group.synced = Promise.withResolvers();
          return { generationId: ++group.generationId, members: group.joining.splice(0) };
        });
      const { generationId, members } = await group.next;
      return {
        ...member,
        generationId,
        protocolName: name,
        leader: members[0].memberId,
        members: member === members[0] ? members : [],
      };
    }),
    replace("SyncGroup", async ({ groupId, memberId, assignments }) => {
      const { synced } = groups[groupId]!;
      if (assignments.length > 0) synced.resolve(assignments);
      return (await synced.promise).find((entry: Body) => entry.memberId === memberId);
    }),
    replace("Heartbeat", ({ groupId, generationId }) => {
      const group = groups[groupId]!;
      return { errorCode: group.joining.length > 0 || generationId !== group.generationId ? REBALANCE_IN_PROGRESS : 0 };
    }),
    editRequest("OffsetCommit", set({ generationIdOrMemberEpoch: -1, memberId: "" })),
  ];
}

/** A follower gets no bytes if the leader hasn't sent the assignments yet. */
function makeHastySync(): RoughFault {
  const assigned = new Set<string>();
  return respond("SyncGroup", ({ memberId, assignments }) => {
    for (const entry of assignments) assigned.add(entry.memberId);
    return !assigned.has(memberId) && {};
  });
}

/** Never rebalances. The second member of a group gets these fields of JoinGroup, and these partitions. */
function makeIdleCoordinator(second: Body, partitions = [0, 1]): RoughFault[] {
  const groupIds = new Set<string>();
  return [
    respond("JoinGroup", ({ groupId, protocols: [{ name, metadata }] }) => {
      const memberId = groupIds.has(groupId) ? "b" : "a";
      groupIds.add(groupId);
      const alone = {
        generationId: 1,
        protocolName: name,
        memberId,
        leader: memberId,
        members: [{ memberId, metadata }],
      };
      return memberId === "a" ? alone : { ...alone, ...second };
    }),
    respond("SyncGroup", ({ groupId, memberId }) => ({
      assignment: writeMemberBytes({ version: 0, end: "ffffffff" }, groupId, memberId === "a" ? [0, 1] : partitions),
    })),
    respond("Heartbeat", () => ({})),
  ];
}

const shortLeave: RoughFault = {
  rewrite: (bytes, { api }) => (api.name === "LeaveGroup" ? bytes.subarray(0, -2) : bytes),
};
const NOT_SHARED = "SyncGroup lacks assignments that give each partition to one member";

describe("with the default timeout", () => {
  const play = (row: string, faults: RoughFault[]) => playRow(row, faults, DEFAULT_TIMEOUT);

  test("two members pass, and the first sends a heartbeat every 3 s", async () => {
    const times: number[] = [];
    const watch = editRequest(
      "Heartbeat",
      ({ groupId, generationId }) => groupId.includes("java") && generationId === 1 && times.push(Date.now()),
    );
    expect(await play("two-members", [watch])).toMatchObject({ problems: [], passed: { length: 4 } });
    expect(times.map((time) => Math.round((time - times[0]!) / 100))).toEqual([0, 30]);
  });

  test("a coordinator that doesn't wait for its members fails two members", async () => {
    const reason =
      "JoinGroup doesn't wait for the group's other member, which sends a heartbeat every 3 s. So both read the same partitions";
    expect((await play("two-members", makeHastyCoordinator())).problems).toEqual(listProblems(ALL, reason));
    expect((await play("read-in-group", makeHastyCoordinator())).problems).toEqual([]);
  });

  test("a group that needs many rebalances doesn't hide a refused commit", async () => {
    const faults = [
      edit(
        "Heartbeat",
        (body, { generationId }) =>
          generationId > 1 && generationId < 9 && set({ errorCode: REBALANCE_IN_PROGRESS })(body),
      ),
      editPartitions("OffsetCommit", set({ errorCode: -1 })),
    ];
    expect((await play("two-members", faults)).problems).toEqual(
      listProblems(ALL, "OffsetCommit returns UNKNOWN_SERVER_ERROR"),
    );
  });

  test("a truncated LeaveGroup response only fails Java", async () => {
    expect((await play("read-in-group", [shortLeave])).problems).toEqual([
      expect.stringMatching(/^java, fail, LeaveGroup: LeaveGroup gets a response that doesn't decode/),
    ]);
  });

  test("an error in LeaveGroup fails nothing", async () => {
    expect((await play("read-in-group", [edit("LeaveGroup", set({ errorCode: -1 }))])).problems).toEqual([]);
  });

  test("a follower's SyncGroup must wait for the leader's", async () => {
    expect((await play("two-members", [makeHastySync()])).problems).toEqual(
      listProblems("java", "SyncGroup lacks the assignment that the leader sent"),
    );
  });

  test("a follower's SyncGroup may come after the leader's", async () => {
    const assigned = new Set<string>();
    const refuseLateSync = respond("SyncGroup", ({ memberId, assignments }) => {
      for (const entry of assignments) assigned.add(entry.memberId);
      return assignments.length === 0 && assigned.has(memberId) && { errorCode: -1 };
    });
    expect((await play("two-members", [refuseLateSync])).problems).toEqual(
      listProblems("librdkafka kafkajs franz-go", "SyncGroup returns UNKNOWN_SERVER_ERROR"),
    );
  });
});

// biome-ignore format: a table
test.each<PlantedStop>([
  ["a rebalance without an end", edit("Heartbeat", (body, { generationId }) => generationId > 1 && set({ errorCode: REBALANCE_IN_PROGRESS })(body)),
    ALL, "the group doesn't become stable. Last, Heartbeat returned REBALANCE_IN_PROGRESS", ""],
  ["a missing leader", [respond("JoinGroup", ({ protocols }) => ({ memberId: "b", protocolName: protocols[0].name })), ...makeIdleCoordinator({}, [])],
    ALL, "JoinGroup lacks a `leader` that is one of the members", ""],
  ["a second leader", makeIdleCoordinator({}), ALL, "JoinGroup lacks a `leader` that is the same for both members: each gets its own ID", ""],
  ["a partition with two owners", makeIdleCoordinator({ leader: "a" }), ALL, NOT_SHARED, ""],
  ["a generation that isn't announced", makeIdleCoordinator({ generationId: 2 }),
    ALL, "Heartbeat lacks the error that tells a member of a new generation", ""],
])("%s fails two members", async (...stop) => {
  await expectStop("two-members", stop);
});

// biome-ignore format: a table
test.each<[string, string, RoughFault[], string, string]>([
  ["two-members", "a group that needs many rebalances",
    [edit("Heartbeat", (body, { generationId }) => generationId > 1 && generationId < 9 && set({ errorCode: REBALANCE_IN_PROGRESS })(body))],
    ALL, "the group only became stable when its members sent more heartbeats than a library"],
  ["rebalance-commit", "a second member that gets nothing", makeIdleCoordinator({ leader: "a" }, []),
    "java librdkafka", "the second member caused no rebalance"],
])("%s is unclear with %s", async (row, _what, faults, libraries, reason) => {
  expect((await playRow(row, faults, DEFAULT_TIMEOUT)).problems).toEqual(listProblems(libraries, reason, "note"));
});

test("a group is unclear if the time is up before it is stable", async () => {
  const { others } = await playRow("two-members", makeIdleCoordinator({}), { timeoutMs: 100 });
  expect(others).toEqual(
    Array(4).fill(
      expect.stringMatching(/^note .*: the time was up before the group was stable\. To wait longer, raise --timeout$/),
    ),
  );
});

describe("a commit in a rebalance", () => {
  const ROW = "rebalance-commit";
  const BEFORE_JOIN = "to a member that commits before it joins again";

  test("passes, and reaches the coordinator while it waits for the members", async () => {
    const states: string[] = [];
    const watch: RoughFault = {
      plant: (cluster) =>
        cluster.script.before("OffsetCommit", "each", ({ groupId }) => states.push(cluster.getGroup(groupId).state)),
    };
    expect(await playRow(ROW, watch)).toMatchObject({
      problems: [],
      passed: [`uses/java/${ROW}`, `uses/librdkafka/${ROW}`],
    });
    expect(states).toEqual(["joining", "joining"]);
  });

  // biome-ignore format: a table
  test.each<PlantedStop>([
    ["is refused", editPartitions("OffsetCommit", set({ errorCode: REBALANCE_IN_PROGRESS })),
      "java librdkafka", `OffsetCommit returned REBALANCE_IN_PROGRESS ${BEFORE_JOIN}`, "Kafka Streams"],
    ["needs the next generation", editPartitions("OffsetCommit", set({ errorCode: ILLEGAL_GENERATION })),
      "java librdkafka", `OffsetCommit returned ILLEGAL_GENERATION ${BEFORE_JOIN}`, "Kafka Streams"],
    ["comes after the member is dropped", edit("Heartbeat", (body) => body.errorCode && set({ errorCode: errorCodes.UNKNOWN_MEMBER_ID })(body)),
      "java librdkafka", "Heartbeat returned UNKNOWN_MEMBER_ID instead of REBALANCE_IN_PROGRESS, so the member can't commit", ""],
    ["is ignored", respond("OffsetCommit", ({ topics }) => ({ topics })),
      "java librdkafka", "OffsetFetch returns offset -1 instead of 3 after a commit during a rebalance", "Kafka Streams"],
  ])("fails if it %s", async (...stop) => {
    await expectStop(ROW, stop);
  });
});
