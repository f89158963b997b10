// test/e2e/troubleshoot/tap/share-faults.test.ts checks what a real broker makes of the forwarded requests.
import { describe, expect, test } from "vitest";
import { requests, responses } from "../../../src/core/messages/index.ts";
import { Injector, RuleBook, readScenario } from "../../../src/live/faults/index.ts";
import { batch, produce, scriptedLink } from "../../troubleshoot/tap/scripted-link.ts";

const [GAP, ACCEPT, RELEASE, REJECT, RENEW] = [0, 1, 2, 3, 4];
const topicId = "AAAAAAAAAAAAAAAAAAAABw";
const header = { correlationId: 1, clientId: "app" };
const member = { groupId: "g", memberId: "m" };

/** The acknowledge types by partition. */
type Types = Record<number, number[]>;

function topicsOf(types: Types) {
  const partitions = Object.entries(types).map(([index, acknowledgeTypes]) => ({
    partitionIndex: Number(index),
    acknowledgementBatches: acknowledgeTypes.length > 0 ? [{ acknowledgeTypes }] : [],
  }));
  return partitions.length > 0 ? [{ topicId, partitions }] : [];
}

const fetch = (shareSessionEpoch: number, types: Types = {}, more: object = {}) =>
  requests
    .ShareFetch(2)
    .encodeFrame(header, { ...member, shareSessionEpoch, maxRecords: 5, topics: topicsOf(types), ...more });
const acknowledge = (shareSessionEpoch: number, types: Types) =>
  requests.ShareAcknowledge(2).encodeFrame(header, { ...member, shareSessionEpoch, topics: topicsOf(types) });
const heartbeat = (memberEpoch: number) =>
  requests.ShareGroupHeartbeat(1).encodeFrame(header, { ...member, memberEpoch });

/** A tap with a busy program, whose session has the partitions 0 and 1 of topic `orders`. */
function tapWith(rules: string[], seed = 7) {
  const injector = new Injector(new RuleBook(seed, true), () => true);
  injector.names.learn(topicId, "orders");
  const send = (frame: Uint8Array) => {
    const link = scriptedLink([], injector);
    link.client(frame);
    return link;
  };
  send(fetch(0, { 0: [], 1: [] }));
  const faults = rules.map((rule) => injector.rules.add(rule));
  const hitCounts = (): number[] => faults.map(({ hits }) => hits);
  injector.noteResponse(78, "app", () => ({ responses: [{ partitions: [{ records: batch() }] }] }));
  return {
    send,
    /** Returns the index of the rule that hits a request, or -1. */
    hitOf(frame: Uint8Array): number {
      const before = hitCounts();
      send(frame);
      return hitCounts().findIndex((hits, i) => hits > before[i]!);
    },
    /** Returns a ShareFetch as the broker gets it, and the client's response if the broker sends `response`. */
    exchange(frame: Uint8Array, response: object = {}) {
      const { got, broker } = send(frame);
      if (got.broker.length > 0) broker(responses.ShareFetch(2).encodeFrame(header, response));
      const forwarded = got.broker[0] && requests.ShareFetch(2).decodeFrame(got.broker[0]).body;
      return { forwarded, response: responses.ShareFetch(2).decodeFrame(got.client[0]!).body };
    },
  };
}

describe("acknowledging", () => {
  const RULE = "api=Produce api=ShareFetch api=ShareAcknowledge acknowledging disconnect";

  test.each([
    [[], -1],
    [[GAP], -1],
    [[RELEASE], -1],
    [[RENEW], -1],
    [[ACCEPT], 0],
    [[RELEASE, REJECT], 0],
  ])("only selects an accept or a reject: the types %j give %i", (types, expected) => {
    const { hitOf } = tapWith([RULE]);
    expect([fetch(1, { 0: types }), acknowledge(2, { 0: types })].map(hitOf)).toEqual([expected, expected]);
  });

  test("leaves the rule's other APIs alone", () => {
    expect(tapWith([RULE]).hitOf(produce(1))).toBe(0);
  });

  test("only looks at the selected partitions", () => {
    const { hitOf } = tapWith(["ShareFetch topic=orders partition=1 acknowledging disconnect"]);
    expect([fetch(1, { 0: [ACCEPT] }), fetch(2, { 1: [ACCEPT] })].map(hitOf)).toEqual([-1, 0]);
  });
});

test("protocol=share selects sessions, and no member that joins or leaves", () => {
  const { hitOf } = tapWith(["protocol=share disconnect"]);
  expect([heartbeat(0), heartbeat(-1), heartbeat(2), fetch(1), produce(1)].map(hitOf)).toEqual([-1, -1, 0, 0, -1]);
});

describe("an error in a ShareFetch", () => {
  test("reaches the partitions that the request leaves out, and names no new leader", () => {
    const { forwarded, response } = tapWith(["topic=orders error=NOT_LEADER_OR_FOLLOWER"]).exchange(fetch(1));
    const failed = { errorCode: 6, acknowledgeErrorCode: 0, currentLeader: { leaderId: -1, leaderEpoch: -1 } };
    expect(response).toMatchObject({ errorCode: 0, responses: [{ topicId, partitions: [failed, failed] }] });
    expect(forwarded).toMatchObject({ shareSessionEpoch: 1, maxRecords: 0, forgottenTopicsData: [] });
  });

  test("takes one partition out of the broker's session, and the next request puts it back", () => {
    const { exchange } = tapWith(["partition=1 error=KAFKA_STORAGE_ERROR times=1"]);
    expect(exchange(fetch(1, { 0: [ACCEPT], 1: [ACCEPT] })).forwarded).toMatchObject({
      maxRecords: 5,
      topics: topicsOf({ 0: [ACCEPT] }),
      forgottenTopicsData: [{ topicId, partitions: [1] }],
    });
    expect(exchange(fetch(2)).forwarded!.topics).toMatchObject(topicsOf({ 0: [], 1: [] }));
  });

  test("spares a partition that the client has forgotten", () => {
    const { hitOf } = tapWith(["partition=1 error=NOT_LEADER_OR_FOLLOWER"]);
    const forgottenTopicsData = [{ topicId, partitions: [1] }];
    expect([fetch(1), fetch(2, {}, { forgottenTopicsData }), fetch(3)].map(hitOf)).toEqual([0, -1, -1]);
  });

  test.each([
    ["INVALID_RECORD_STATE", 121, 1, {}],
    ["NOT_LEADER_OR_FOLLOWER", 6, 1, { isRenewAck: true }],
    ["NOT_LEADER_OR_FOLLOWER", 6, -1, {}],
  ])("only refuses the acknowledgements, with %s (%i) at epoch %i and %j", (error, code, epoch, more) => {
    const { exchange, hitOf } = tapWith([`error=${error}`]);
    const { forwarded, response } = exchange(fetch(epoch, { 0: [ACCEPT] }, more));
    expect(forwarded).toMatchObject({ maxRecords: 5, topics: topicsOf({ 0: [], 1: [] }) });
    expect(response.responses).toMatchObject([{ partitions: [{ errorCode: 0, acknowledgeErrorCode: code }] }]);
    expect(hitOf(fetch(epoch, {}, more))).toBe(-1);
  });

  test("doesn't hide the broker's own refusal of the session", () => {
    const { response } = tapWith(["error=NOT_LEADER_OR_FOLLOWER"]).exchange(fetch(1), { errorCode: 123 });
    expect(response).toMatchObject({ errorCode: 123, responses: [] });
  });

  const EMPTIED = { maxRecords: 0, topics: topicsOf({ 0: [], 1: [] }) };
  const UNCHANGED = { maxRecords: 5, topics: topicsOf({ 0: [ACCEPT] }) };

  test.each([
    ["error=GROUP_AUTHORIZATION_FAILED", 30, undefined],
    ["error=SHARE_SESSION_LIMIT_REACHED", 133, undefined],
    ["error=SHARE_SESSION_NOT_FOUND topic=orders", 122, undefined],
    ["error=SHARE_SESSION_NOT_FOUND after", 122, UNCHANGED],
    ["error=REQUEST_TIMED_OUT", 7, EMPTIED],
    ["error=NOT_LEADER_OR_FOLLOWER level=top before", 6, EMPTIED],
    ["error=UNKNOWN_SERVER_ERROR level=entry", 0, EMPTIED],
    ["error=UNKNOWN_SERVER_ERROR topic=orders", 0, EMPTIED],
    ["error=NOT_LEADER_OR_FOLLOWER after", 0, UNCHANGED],
  ])("under %s has the top-level code %i, and the broker gets what it would act on", (rule, errorCode, forwarded) => {
    expect(tapWith([rule]).exchange(fetch(1, { 0: [ACCEPT] }))).toMatchObject({ forwarded, response: { errorCode } });
  });
});

test.each([
  ["SHARE_SESSION_NOT_FOUND", [0, 0, 0, 0, 0, 1, 1, 1]],
  ["INVALID_SHARE_SESSION_EPOCH", [0, 0, 0, 0, 1, 1, 1, 1]],
])("after %s, the broker gets no more requests of that session", (error, expected) => {
  const { send } = tapWith([`error=${error} times=1`]);
  const refused = [fetch(1), fetch(1), fetch(2), acknowledge(0, {}), acknowledge(-1, {})];
  const frames = [...refused, fetch(1, {}, { memberId: "other" }), fetch(0), fetch(1)];
  expect(frames.map((frame) => send(frame).got.broker.length)).toEqual(expected);
});

test.each([
  ["broker-restart", "fetch"],
  ["chaos", "heartbeat fetch accept"],
  ["crash-after-commit", "accept"],
  ["crash-before-commit", "accept"],
  ["crash-before-delivery", "accept"],
  ["deployment", "heartbeat fetch"],
  ["failed-commit", "accept"],
  ["flaky-network", "fetch"],
  ["long-outage", "accept"],
  ["moved-coordinator", "heartbeat"],
  ["rebalance", "heartbeat"],
  ["removed-member", "heartbeat"],
])("the scenario %s hits a share consumer at: %s", (name, expected) => {
  const frames = { heartbeat: heartbeat(2), fetch: fetch(1), accept: acknowledge(1, { 0: [ACCEPT] }) };
  const hit = Object.entries(frames).filter(([, frame]) => {
    const { hitOf } = tapWith(readScenario(name));
    return Math.max(hitOf(frame), hitOf(frame)) >= 0;
  });
  expect(hit.map(([kind]) => kind).join(" ")).toBe(expected);
});

test("chaos gives other clients the faults of commit 1cea83a2, also next to a share consumer", () => {
  const { hitOf } = tapWith(readScenario("chaos"));
  const commit = { groupId: "old", generationIdOrMemberEpoch: 1, topics: [{ name: "orders", partitions: [{}] }] };
  const frames = [
    produce(1),
    requests.Fetch(12).encodeFrame(header, {}),
    requests.Heartbeat(4).encodeFrame(header, { groupId: "old", generationId: 1 }),
    requests.OffsetCommit(9).encodeFrame(header, commit),
  ];
  const hits = Array.from({ length: 20 }, (_, round) => {
    for (const frame of [heartbeat(2), fetch(0), acknowledge(1, { 0: [ACCEPT] })]) hitOf(frame);
    return frames.map(hitOf).flatMap((rule) => (rule < 0 ? [] : `${round}:${rule}`));
  });
  expect(hits.flat().join(" ")).toBe("0:0 0:9 0:12 1:8 2:5 4:1 5:2 5:15 6:2 6:10 8:15 11:3 12:16 13:5 14:2 17:7");
});
