// After an injected error, a real broker's delivery counts and locks show what it has done with the request.
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { errorCodes, requests } from "../../../../src/core/messages/index.ts";
import { encodeBatch } from "../../../../src/core/records/index.ts";
import { connect, startTap } from "../../../../src/public/live.ts";
import { ask } from "../../../troubleshoot/tap/sockets.ts";
import { Cluster, until } from "../../kafka/cluster.ts";

const [ACCEPT, RELEASE] = [1, 2];
const GROUP_RESOURCE = 32;
const { INVALID_RECORD_STATE, NOT_LEADER_OR_FOLLOWER, UNKNOWN_SERVER_ERROR } = errorCodes;
const cluster = new Cluster();
let topic: string;
let groupCount = 0;

beforeAll(async () => {
  await cluster.start(1, ["group.share.assignment.interval.ms=0"]);
  topic = await cluster.createTopic();
  // Retention would delete a record with an old timestamp during the tests.
  const records = encodeBatch({ records: [{ timestamp: Date.now(), value: Buffer.from("job") }] });
  const partitionData = [0, 1].map((index) => ({ index, records }));
  await ask(cluster.address(), requests.Produce(9), { acks: -1, topicData: [{ name: topic, partitionData }] });
});
afterAll(() => cluster[Symbol.asyncDispose]());

/** Joins a new group that starts at the beginning, and returns the topic's ID. */
async function join(groupId: string, memberId: string): Promise<string> {
  const configs = [{ name: "share.auto.offset.reset", value: "earliest" }];
  const resources = [{ resourceType: GROUP_RESOURCE, resourceName: groupId, configs }];
  await ask(cluster.address(), requests.IncrementalAlterConfigs(1), { resources });
  return until("an assignment", async () => {
    await ask(cluster.address(), requests.FindCoordinator(3), { key: groupId });
    const heartbeat = { groupId, memberId, memberEpoch: 0, subscribedTopicNames: [topic] };
    const { assignment } = await ask(cluster.address(), requests.ShareGroupHeartbeat(1), heartbeat);
    return assignment?.topicPartitions[0]?.topicId;
  });
}

/** A member behind a tap of its own. Each of the two partitions has one record. */
async function startMember(version: 1 | 2) {
  const ids = { groupId: `share-${++groupCount}`, memberId: "AAAAAAAAAAAAAAAAAAAAAQ" };
  const topicId = await join(ids.groupId, ids.memberId);
  const tap = await startTap({ to: cluster.address(), watch: false });
  const broker = await connect({ to: tap.address, write: true });
  let epoch = 0;
  const topicsOf = (type?: number) => {
    const acknowledgementBatches = type ? [{ firstOffset: 0n, lastOffset: 0n, acknowledgeTypes: [type] }] : [];
    return [{ topicId, partitions: [0, 1].map((partitionIndex) => ({ partitionIndex, acknowledgementBatches })) }];
  };
  const member = {
    faults: tap.faults,
    setEpoch: (next: number) => (epoch = next),
    /** Returns the top-level error, or the partitions that have errors or a delivery. `type` acknowledges both records. */
    async fetch(type?: number): Promise<number | Record<number, object>> {
      const topics = epoch === 0 || type ? topicsOf(type) : [];
      const limits = { maxWaitMs: 200, minBytes: 1, maxRecords: 10, batchSize: 10 };
      const request = { ...ids, ...limits, shareSessionEpoch: epoch++, topics };
      const { errorCode, responses } = await broker.send(requests.ShareFetch(version), request);
      const entries = (responses[0]?.partitions ?? []).flatMap((one) => {
        const delivery = one.acquiredRecords[0]?.deliveryCount;
        const facts = Object.entries({ error: one.errorCode, refused: one.acknowledgeErrorCode, delivery });
        const given = facts.filter(([, value]) => value);
        return given.length > 0 ? [[one.partitionIndex, Object.fromEntries(given)]] : [];
      });
      return errorCode || Object.fromEntries(entries);
    },
    /** Fetches until this many partitions have delivered. A new group's partitions get ready one by one. */
    async receive(count = 2): Promise<Record<number, object>> {
      const got: Record<number, object> = {};
      await until("records", async () => {
        const outcome = await member.fetch();
        expect(outcome).toBeTypeOf("object");
        return Object.values(Object.assign(got, outcome)).filter((one) => "delivery" in one).length >= count;
      });
      return got;
    },
    /** Returns the top-level error, or that of each partition. */
    async acknowledge(type: number): Promise<number | number[]> {
      const request = { ...ids, shareSessionEpoch: epoch++, topics: topicsOf(type) };
      const { errorCode, responses } = await broker.send(requests.ShareAcknowledge(version), request);
      const partitions = responses[0]?.partitions.toSorted((a, b) => a.partitionIndex - b.partitionIndex);
      return errorCode || partitions!.map((one) => one.errorCode);
    },
    async [Symbol.asyncDispose]() {
      await broker.close();
      await tap[Symbol.asyncDispose]();
    },
  };
  return member;
}

const both = (facts: object) => ({ 0: facts, 1: facts });

// After a release, a record comes again unless the broker has applied its accept.
describe.concurrent.each([1, 2] as const)("in version %i", (version) => {
  test.each([
    ["NOT_LEADER_OR_FOLLOWER", both({ error: NOT_LEADER_OR_FOLLOWER })],
    ["UNKNOWN_SERVER_ERROR", UNKNOWN_SERVER_ERROR],
  ])("fetches that fail with %s use up no delivery, and keep the session", async (error, expected) => {
    await using member = await startMember(version);
    await member.receive();
    await member.acknowledge(RELEASE);
    member.faults.add(`ShareFetch error=${error} times=6`);
    for (let i = 0; i < 6; i++) expect(await member.fetch()).toEqual(expected);
    expect(await member.receive()).toEqual(both({ delivery: 2 }));
  });

  test("while one partition fails, the other one delivers", async () => {
    await using member = await startMember(version);
    const fault = member.faults.add("ShareFetch partition=1 error=NOT_LEADER_OR_FOLLOWER");
    expect(await member.receive(1)).toEqual({ 0: { delivery: 1 }, 1: { error: NOT_LEADER_OR_FOLLOWER } });
    expect(await member.fetch()).toEqual({ 1: { error: NOT_LEADER_OR_FOLLOWER } });
    fault.remove();
    expect(await member.receive(1)).toEqual({ 1: { delivery: 1 } });
  });

  test.each([
    ["NOT_LEADER_OR_FOLLOWER", { error: NOT_LEADER_OR_FOLLOWER, refused: NOT_LEADER_OR_FOLLOWER }],
    ["INVALID_RECORD_STATE", { refused: INVALID_RECORD_STATE }],
  ])("a ShareFetch only acknowledges the partition that doesn't get %s", async (error, expected) => {
    await using member = await startMember(version);
    await member.receive();
    member.faults.add(`ShareFetch partition=1 error=${error} times=1`);
    expect(await member.fetch(ACCEPT)).toEqual({ 1: expected });
    await member.acknowledge(RELEASE);
    expect(await member.receive(1)).toEqual({ 1: { delivery: 2 } });
  });

  test.each([
    ["partition=1 error=INVALID_RECORD_STATE", [0, INVALID_RECORD_STATE], { 1: { delivery: 2 } }],
    ["error=UNKNOWN_SERVER_ERROR", UNKNOWN_SERVER_ERROR, both({ delivery: 2 })],
    ["error=UNKNOWN_SERVER_ERROR after", UNKNOWN_SERVER_ERROR, {}],
  ])("under %s, an accept gets %j, and a release brings back %j", async (words, accepted, again) => {
    await using member = await startMember(version);
    await member.receive();
    member.faults.add(`ShareAcknowledge ${words} times=1`);
    expect(await member.acknowledge(ACCEPT)).toEqual(accepted);
    expect(await member.acknowledge(RELEASE)).toEqual([0, 0]);
    expect(await member.receive(Object.keys(again).length)).toEqual(again);
  });

  test.each(["SHARE_SESSION_NOT_FOUND", "INVALID_SHARE_SESSION_EPOCH"] as const)(
    "after %s, nothing is acknowledged, and only a new session works",
    async (error) => {
      await using member = await startMember(version);
      await member.receive();
      member.setEpoch(0);
      await member.fetch();
      member.faults.add(`ShareFetch error=${error} times=1`);
      expect(await member.fetch(ACCEPT)).toBe(errorCodes[error]);
      member.setEpoch(1);
      expect(await member.acknowledge(ACCEPT)).toBe(errorCodes[error]);
      member.setEpoch(0);
      expect([await member.fetch(), await member.acknowledge(RELEASE)]).toEqual([{}, [0, 0]]);
      expect(await member.receive()).toEqual(both({ delivery: 2 }));
    },
  );

  test("with after, a failed ShareFetch uses up a delivery", async () => {
    await using member = await startMember(version);
    await member.receive();
    await member.acknowledge(RELEASE);
    const fault = member.faults.add("ShareFetch error=NOT_LEADER_OR_FOLLOWER after");
    for (let i = 0; i < 2; i++) expect(await member.fetch()).toEqual(both({ error: NOT_LEADER_OR_FOLLOWER }));
    fault.remove();
    expect(await member.acknowledge(RELEASE)).toEqual([0, 0]);
    expect(await member.receive()).toEqual(both({ delivery: 3 }));
  });
});
