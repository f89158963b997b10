import { describe, expect, test } from "vitest";
import { errorCodes } from "../../../../src/core/messages/index.ts";
import type { Peer } from "../../diagnosis/script.ts";
import { ledgerOf, type Play, plain } from "../plain-facts.ts";

const EXPELLED = errorCodes.UNKNOWN_MEMBER_ID;

const groupOf = async (play: Play): Promise<object | undefined> => plain((await ledgerOf(play)).groups.all.get("g"));

const beat = (peer: Peer, at: number, memberId: string, generationId: number, errorCode = 0): Peer =>
  peer.ask(at, "Heartbeat", { groupId: "g", memberId, generationId }, { errorCode });

describe("a group", () => {
  test("has a rebalance for each new generation but the first", async () => {
    const group = await groupOf((script) =>
      beat(beat(script.connect("a").join(1, "m", 4), 2, "m", 4).join(3, "m", 5), 4, "m", 4),
    );
    expect(group).toMatchObject({
      generation: 5,
      rebalances: [3],
      members: [
        {
          generations: [
            [1, 4],
            [3, 5],
            [4, 4],
          ],
        },
      ],
    });
  });

  test("adds up the longest wait of each rebalance", async () => {
    const group = await groupOf((script) => {
      script.connect("a").join(0, "a", 1, 2).join(12, "a", 2, 3).join(20, "a", 3, 5).join(30, "a", 4, 1);
      script.connect("b").join(10, "b", 2, 5.25).join(30, "b", 4, 1);
      script.connect("c").join(14, "c", 2, 1.5);
    });
    expect(group).toMatchObject({
      joiningSeconds: 5.25 + 5 + 1,
      slowestJoining: {
        generation: 2,
        seconds: 5.25,
        first: { client: "b", time: 10, exchange: 3 },
        last: { client: "c", time: 14 },
      },
      joining: { generation: 4, seconds: 1, first: { client: "a" }, last: { client: "a" } },
    });
  });

  test("doesn't add the wait for an older generation", async () => {
    const group = await groupOf((script) => script.connect("a").join(1, "m", 1).join(2, "m", 3, 1).join(4, "m", 2, 9));
    expect(group).toMatchObject({ joiningSeconds: 1 });
  });

  test("knows who is present, and its largest size", async () => {
    const group = await groupOf((script) => {
      script.connect("a").join(1, "a", 1).leave(3, "a");
      script.connect("b").join(2, "b", 1).leave(4, "b").join(5, "b2", 2);
    });
    expect(group).toMatchObject({ largestSize: 2, members: [{ client: "a" }, { client: "b" }] });
    expect(group).toHaveProperty("present", { b2: expect.objectContaining({ since: 5 }) });
  });

  test.each([
    [300, 1],
    [301, 0],
  ])("with a member ID of %i characters has the size %i", async (length, largestSize) => {
    expect(await groupOf((script) => script.connect("a").join(1, "m".repeat(length), 1))).toMatchObject({
      largestSize,
    });
  });

  test.each([
    [null, { removed: 1, forced: 1, departures: [2] }],
    ["static", { removed: 0, departures: [] }],
  ])("loses a member that the leader's list lacks: instance ID %s", async (groupInstanceId, member) => {
    const group = await groupOf((script) => {
      script.connect("a").join(1, "a", 1);
      const members = [{ memberId: "b" }, { memberId: "c" }];
      script.connect("b").join(1.5, "b", 1);
      script
        .connect("c")
        .ask(
          2,
          "JoinGroup",
          { groupId: "g", groupInstanceId },
          { memberId: "c", generationId: 2, protocolName: "range", members },
        );
    });
    expect(group).toMatchObject({ members: [member, { departures: [] }, { departures: [] }] });
    expect(Object.keys((group as { present: object }).present)).toEqual(["b", "c"]);
  });
});

describe("a member", () => {
  const join = (peer: Peer): Peer => peer.join(1, "m", 1);
  const modern = (peer: Peer, at: number, request: object, response: object): Peer =>
    peer.ask(at, "ConsumerGroupHeartbeat", { groupId: "g", ...request }, response);

  test.each<[string, (peer: Peer) => unknown, object]>([
    [
      "has the timeouts of its JoinGroup",
      join,
      { sessionTimeoutMs: 45_000, rebalanceTimeoutMs: 300_000, protocol: "classic", hasTimedOut: false },
    ],
    [
      "isn't in the group after an error",
      (peer) => beat(peer, 1, "m", 1, errorCodes.NOT_COORDINATOR),
      { generations: [], departures: [] },
    ],
    [
      "isn't in it without a response",
      (peer) => peer.ask(1, "Heartbeat", { groupId: "g", generationId: 1 }, null),
      { generations: [] },
    ],
    [
      "leaves of its own accord",
      (peer) => join(peer).leave(2, "m", "closing"),
      {
        departures: [2],
        generations: [
          [1, 1],
          [2, -1],
        ],
        forced: 0,
        removed: 0,
        relapses: 0,
        reason: "closing",
        hasTimedOut: false,
      },
    ],
    [
      "can leave without a reason",
      (peer) => join(peer).leave(2, "m"),
      { departures: [2], forced: 0, removed: 0, reason: undefined },
    ],
    [
      "can leave in an old version",
      (peer) => join(peer).speaks({ LeaveGroup: 2 }).ask(2, "LeaveGroup", { groupId: "g", memberId: "m" }, {}),
      { departures: [2], removed: 0 },
    ],
    [
      "is forced out by a timeout",
      (peer) => join(peer).leave(2, "m", "poll timeout"),
      { forced: 1, removed: 0, hasTimedOut: true },
    ],
    [
      "is forced out by an interval that is exceeded",
      (peer) => join(peer).leave(2, "m", "Exceeded"),
      { forced: 1, hasTimedOut: false },
    ],
    [
      "keeps 200 characters of its reason",
      (peer) => join(peer).leave(2, "m", "x".repeat(201)),
      { reason: "x".repeat(200) },
    ],
    [
      "keeps its first reason",
      (peer) => join(peer).leave(2, "m", "one").join(3, "n", 2).leave(4, "n", "two"),
      { reason: "one", relapses: 1 },
    ],
    [
      "prefers a forced one",
      (peer) => join(peer).leave(2, "m", "one").join(3, "n", 2).leave(4, "n", "timeout"),
      { reason: "timeout" },
    ],
    [
      "is removed once, however often it hears that",
      (peer) => beat(beat(join(peer), 2, "m", 1, EXPELLED), 3, "m", 1, EXPELLED),
      { departures: [2], forced: 1, removed: 1 },
    ],
    [
      "can be removed before the capture shows its ID",
      (peer) => beat(peer, 2, "m", 1, EXPELLED),
      { departures: [2], removed: 1, relapses: 0 },
    ],
    [
      "that comes back on its connection hadn't meant to leave",
      (peer) => join(peer).leave(2, "m").join(3, "n", 2),
      { returns: 1, forced: 1, away: undefined },
    ],
    [
      "that comes back after its removal was forced once",
      (peer) => beat(join(peer), 2, "m", 1, EXPELLED).join(3, "n", 2),
      { returns: 1, forced: 1 },
    ],
    [
      "with two IDs doesn't relapse when both leave",
      (peer) => join(peer).join(2, "n", 1).leave(3, "m").leave(4, "n"),
      { departures: [3, 4], relapses: 0 },
    ],
    [
      "of the consumer protocol has its epochs, and keeps its timeout",
      (peer) =>
        modern(
          modern(peer, 1, { rebalanceTimeoutMs: 9000 }, { memberId: "m", memberEpoch: 3 }),
          2,
          { memberId: "m", memberEpoch: 3, rebalanceTimeoutMs: 0 },
          { memberEpoch: 4 },
        ),
      {
        protocol: "consumer",
        rebalanceTimeoutMs: 9000,
        generations: [
          [1, 3],
          [2, 4],
        ],
        departures: [],
      },
    ],
    [
      "leaves that protocol with a negative epoch",
      (peer) =>
        modern(modern(peer, 1, {}, { memberId: "m", memberEpoch: 3 }), 2, { memberId: "m", memberEpoch: -1 }, {}),
      { departures: [2], forced: 0, reason: undefined },
    ],
    [
      "can go back to the classic protocol",
      (peer) => beat(modern(peer, 1, {}, { memberEpoch: 3 }), 2, "m", 4),
      { protocol: "classic" },
    ],
    [
      "of Streams has epochs too",
      (peer) =>
        peer.ask(1, "StreamsGroupHeartbeat", { groupId: "g", memberId: "m" }, { memberId: "m", memberEpoch: 3 }),
      { protocol: "streams", generations: [[1, 3]] },
    ],
  ])("%s", async (_, play, member) => {
    expect(await groupOf((script) => play(script.connect("a")))).toMatchObject({ members: [member] });
  });

  test.each([
    ["n", 0],
    ["m", 1],
  ])("has only restarted if a new connection has a new ID: %s", async (memberId, forced) => {
    const group = await groupOf((script) => {
      script.connect("a").join(1, "m", 1).leave(2, "m");
      script.connect("a", { at: 3 }).join(3, memberId, 2);
    });
    expect(group).toMatchObject({ members: [{ returns: 1, forced }] });
  });

  test("can be removed by an admin client", async () => {
    const group = await groupOf((script) => {
      script.connect("a").join(1, "m", 1);
      script.connect("admin").leave(2, "m");
    });
    expect(group).toMatchObject({ members: [{ departures: [2] }, { departures: [] }] });
  });
});
