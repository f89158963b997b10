import { describe, expect, test } from "vitest";
import type { Blindspot } from "../../../../src/traffic/analysis/index.ts";
import {
  flowOverviewOf,
  flowsOf,
  partitionFiguresOf,
  unseenBrokersOf,
} from "../../../../src/troubleshoot/ledger/index.ts";
import { beMember } from "../../diagnosis/member.ts";
import { batch, type Peer, type Script } from "../../diagnosis/script.ts";
import { topicIdOf } from "../exchanges.ts";
import { ledgerOf } from "../plain-facts.ts";
import { acknowledge, acquire } from "../reads/share-member.ts";

type Row = [title: string, play: (peer: Peer, script: Script) => unknown, ...partitions: object[]];

async function check(...[, play, ...expected]: Row): Promise<void> {
  const ledger = await ledgerOf((script) => play(script.connect("c"), script));
  expect(flowsOf(ledger).map(partitionFiguresOf)).toMatchObject(expected);
}

const ID = topicIdOf(1);
const FIVE = { count: 5 };
const ACKS_0 = { count: 2, acks: 0, latency: null };

const writeById = (peer: Peer, at: number, index = 0): Peer =>
  peer
    .speaks({ Produce: 13 })
    .ask(
      at,
      "Produce",
      { acks: 1, topicData: [{ topicId: ID, partitionData: [{ index, records: batch() }] }] },
      { responses: [{ topicId: ID, partitionResponses: [{ index }] }] },
    )
    .speaks({ Produce: 7 });

describe("the counts of a partition", () => {
  const inCluster = (peer: Peer, clusterId: string): Peer =>
    peer.ask(0, "Metadata", {}, { clusterId, topics: [{ name: "orders" }] });

  test.each<Row>([
    [
      "are exact in a whole capture",
      (peer) => peer.produce(1, ACKS_0).produce(2, FIVE),
      {
        topic: "orders",
        partition: 0,
        confirmed: 5,
        unconfirmed: 2,
        lost: 0,
        end: 5,
        bytes: 80 + 100,
        readers: [],
        followers: [],
      },
    ],
    [
      "lack the end after a write with acks=0",
      (peer) => peer.produce(1, FIVE).produce(2, ACKS_0),
      { end: null, seen: { end: 5 } },
    ],
    [
      "keep the end after a write that fails",
      (peer) => peer.produce(1, FIVE).produce(2, { errorCode: 10 }),
      { end: 5 },
    ],
    [
      "are partial after a gap",
      (peer, script) => [peer.produce(1, FIVE), script.lose(2)],
      { confirmed: null, end: null, seen: { confirmed: 5, lost: 0, end: 5 } },
    ],
    [
      "have an end that was seen after the gap",
      (peer, script) => [script.lose(1), peer.produce(2, FIVE)],
      { confirmed: null, end: 5 },
    ],
    [
      "are 0 if the log hasn't grown",
      (peer) => peer.read(1, 0, 5).fetch(2, { offset: 5, end: 5 }),
      { confirmed: 0, lost: 0 },
    ],
    [
      "are unknown if others write",
      (peer) => peer.read(1, 0, 5).read(2, 5, 5),
      { confirmed: null, lost: null, end: 10 },
    ],
    [
      "are partial if two clusters have the topic",
      (peer) => inCluster(inCluster(peer, "a"), "b").produce(1, FIVE),
      { confirmed: null, unconfirmed: 0, lost: null, end: null },
    ],
    [
      "are partial if a topic's name and ID may be the same",
      (peer) => writeById(peer.produce(1), 2),
      { topic: ID, confirmed: null },
      { topic: "orders", confirmed: null },
    ],
    [
      "are exact if those have different partitions",
      (peer) => writeById(peer.produce(1), 2, 1),
      { confirmed: 1 },
      { confirmed: 1 },
    ],
    [
      "are exact if the name has another ID",
      (peer) =>
        writeById(
          peer
            .speaks({ Metadata: 12 })
            .ask(0, "Metadata", {}, { topics: [{ name: "orders", topicId: topicIdOf(2) }] })
            .produce(1),
          2,
        ),
      { confirmed: 1 },
      { confirmed: 1 },
    ],
    [
      "stay exact while followers catch up",
      (peer) => peer.produce(1, FIVE).fetch(9, { offset: 0, end: 3 }),
      { lost: 0, end: 5 },
    ],
    [
      "lack the losses if the watermark has fallen below confirmed records",
      (peer) => peer.produce(1, FIVE).fetch(1.5, { offset: 0, end: 5 }).fetch(2.25, { offset: 0, end: 3 }),
      { confirmed: 5, lost: null, end: null },
    ],
    [
      "keep the losses if the watermark falls within a second of the write",
      (peer) => peer.produce(1, FIVE).fetch(1.5, { offset: 0, end: 5 }).fetch(2, { offset: 0, end: 3 }),
      { lost: 0, end: null },
    ],
    [
      "lack the losses if another broker has a lower watermark",
      (peer, script) => [
        script.connect("d", { broker: 2 }).metadata(0).fetch(2, { offset: 0, end: 3 }),
        peer.produce(1, FIVE),
      ],
      { lost: null, end: null },
    ],
    [
      "keep the losses if another broker's watermark is from before the write",
      (peer, script) => [script.connect("d", { broker: 2 }).fetch(1, { offset: 0, end: 0 }), peer.produce(2, FIVE)],
      { lost: 0, end: 5 },
    ],
    [
      "keep the losses if another broker has all records",
      (peer, script) => [peer.produce(1, FIVE), script.connect("d", { broker: 2 }).fetch(2, { offset: 0, end: 5 })],
      { lost: 0, end: 5 },
    ],
    [
      "have the followers",
      (peer) => peer.produce(1).fetch(2, { offset: 1, end: 1, replicaId: 2 }),
      { followers: [{ nodeId: 2, offset: 1 }] },
    ],
    ["aren't listed if no client uses it", (peer) => peer.listOffsets(1, 0)],
    [
      "are sorted by topic and number",
      (peer) =>
        peer
          .produce(1, { topic: "b", partition: 10 })
          .produce(2, { topic: "c" })
          .produce(3, { topic: "a", partition: 11 })
          .produce(4, { topic: "b", partition: 2 }),
      { topic: "a" },
      { topic: "b", partition: 2 },
      { topic: "b", partition: 10 },
      { topic: "c" },
    ],
  ])("%s", check);
});

describe("the counts of a reader", () => {
  const reads = (peer: Peer): Peer => peer.read(1, 0, 5, { end: 9 });
  const reader = (expected: object): object => ({ readers: [expected] });
  const unanswered = { groupId: "g", topics: [{ name: "orders", partitions: [{ committedOffset: 4n }] }] };

  test.each<Row>([
    [
      "have the lag of its commit",
      (peer) => reads(peer).commit(2, 3),
      reader({ group: "g", clientId: null, fetched: 5, committed: 3, lag: 6, delayMs: null }),
    ],
    [
      "have the lag of its position if it has no group",
      reads,
      reader({ group: null, clientId: "c", committed: null, lag: 4 }),
    ],
    [
      "have the lag of its position as a part of a group's lag",
      (peer) => reads(beMember(peer, { until: 0 })),
      reader({ fetched: 5, lag: null, seen: { lag: 4 } }),
    ],
    [
      "have no lag without a position",
      (peer) => peer.produce(1).fetch(2, { offset: 0, end: 0, errorCode: 29 }),
      reader({ fetched: 0, lag: null }),
    ],
    ["have no exact lag beyond the end", (peer) => reads(peer).commit(2, 10), reader({ lag: null, seen: { lag: 0 } })],
    [
      "have no fetches if it only commits",
      (peer) => peer.commit(1, 3),
      reader({ fetched: null, committed: 3, lag: null }),
    ],
    [
      "lack a commit before a gap",
      (peer, script) => [reads(peer).commit(2, 3), script.lose(3)],
      reader({ fetched: null, committed: null, seen: { committed: 3 } }),
    ],
    [
      "lack one that a later commit may have replaced",
      (peer) => reads(peer).commit(2, 3).ask(3, "OffsetCommit", unanswered, null).close(9),
      reader({ committed: null }),
    ],
    [
      "lack the fetches from a follower",
      (peer) =>
        reads(peer).ask(
          2,
          "Fetch",
          {},
          { responses: [{ topic: "orders", partitions: [{ highWatermark: 9n, preferredReadReplica: 2 }] }] },
        ),
      reader({ fetched: null, seen: { fetched: 5 } }),
    ],
    [
      "have what a share group has acknowledged",
      (peer) => acknowledge(acquire(peer, 1, [[0, 2]]), 2, [[0, 2, 1, 1, 3]]),
      reader({ group: "s", fetched: 3, accepted: 2, rejected: 1 }),
    ],
    [
      "have the delay to a tenth of a millisecond",
      (peer) => peer.fetch(0, { offset: 0, end: 0 }).produce(1).read(1.01234, 0, 1),
      reader({ delayMs: 12.3 }),
    ],
    [
      "have only the commit for the new topic",
      (peer) =>
        reads(peer)
          .commit(2, 3)
          .ask(3, "CreateTopics", {}, { topics: [{ name: "orders" }] })
          .read(4, 0, 2),
      { end: 2, readers: [{ committed: null, seen: { fetched: 7 } }] },
    ],
  ])("%s", check);
});

test.each([
  [{ kind: "file", isFault: true }, false, 5, 5],
  [{ kind: "lost-bytes", isFault: false }, false, 5, 5],
  [{ kind: "lost-bytes", isFault: true }, false, null, null],
  [{ kind: "lost-bytes", isFault: true }, true, null, 5],
  [{ kind: "damaged", isFault: true }, true, null, 5],
  [{ kind: "tls", isFault: true }, true, null, null],
])(
  "with the blind spot %j and an earlier gap: %s, the count is %s and the end %s",
  async (blindspot, hasGap, confirmed, end) => {
    const ledger = await ledgerOf((script) => (hasGap ? script.lose(1) : script).connect("c").produce(2, FIVE));
    expect(flowsOf(ledger, [blindspot as Blindspot]).map(partitionFiguresOf)).toMatchObject([{ confirmed, end }]);
  },
);

describe("a broker that the capture lacks", () => {
  const MOVED = { errorCode: 6 };

  test.each<[string, (peer: Peer, script: Script) => unknown, number[], boolean[]]>([
    [
      "leads partitions",
      (peer) => peer.leaders(0, [1, 10, 2, 2]).produce(1).produce(1, { partition: 1 }),
      [2, 10],
      [false, true],
    ],
    ["has led a partition", (peer) => peer.leaders(0, [2], [1, 2]).leaders(1, [1], [1, 2]).produce(2), [2], [true]],
    ["doesn't matter if it leads nothing", (peer) => peer.leaders(0, [1], [1, 2]).produce(1), [], [false]],
    [
      "is lacking if it never responds",
      (peer, script) => [peer.leaders(0, [2], [1, 2]).produce(1), script.refuse(1, 2)],
      [2],
      [true],
    ],
    ["can't be told behind a proxy", (peer) => peer.leaders(0, [2, 3]).produce(1), [], [false]],
    ["has a partition that its only leader gave up", (peer) => peer.produce(1).produce(2, MOVED), [], [true]],
    ["doesn't have it after another error", (peer) => peer.produce(1).produce(2, { errorCode: 7 }), [], [false]],
    ["doesn't have it if the error came first", (peer) => peer.produce(1, MOVED).produce(2), [], [false]],
    [
      "doesn't have it if another broker serves it",
      (peer, script) => [peer.produce(1).produce(2, MOVED), script.connect("c", { broker: 2 }).produce(3)],
      [],
      [false],
    ],
    ["doesn't exist in a cluster of one", (peer) => peer.leaders(0, [2]).produce(1).produce(2, MOVED), [], [false]],
    [
      "doesn't exist if all brokers respond",
      (peer, script) => [
        peer.leaders(0, [1, 2]).produce(1).produce(2, MOVED),
        script.connect("c", { broker: 2 }).ask(0, "ApiVersions", {}, {}),
      ],
      [],
      [false],
    ],
  ])("%s", async (_, play, leaders, partitions) => {
    const ledger = await ledgerOf((script) => play(script.connect("c"), script));
    const unseen = unseenBrokersOf(ledger);
    expect([unseen.leaders, ledger.partitions.all.map(unseen.hasPartition)]).toEqual([leaders, partitions]);
    expect([unseen.hasTopic("orders"), unseen.hasTopic("other")]).toEqual([leaders.length > 0, false]);
  });
});

test("an overview has the busiest topics and producers first", async () => {
  const ledger = await ledgerOf((script) => {
    const quiet = script
      .connect("quiet")
      .speaks({ Metadata: 12 })
      .ask(1, "Metadata", {}, { topics: [{ name: "orders", topicId: topicIdOf(2) }] });
    writeById(quiet.produce(2, { topic: "small", count: 4 }).produce(2, ACKS_0), 3, 5);
    script.connect("busy").produce(3, { count: 3, partition: 1 });
    script.connect("reader").read(4, 0, 9, { topic: "large" });
  });
  expect(flowOverviewOf(ledger)).toMatchObject({
    seconds: 4,
    topics: [
      { topic: "large", producers: [] },
      {
        topic: "orders",
        partitionCount: 2,
        producers: [
          { clientId: "busy", records: 3, sent: 3 },
          { clientId: "quiet", records: 2, sent: 2 },
        ],
      },
      { topic: "small" },
      { topic: ID },
    ],
    topicNames: [[topicIdOf(2), "orders"]],
  });
});

test("a group's clients are those that fetch, and those that commit", async () => {
  const ledger = await ledgerOf((script) => [
    beMember(script.connect("consumer"), { until: 0 }).read(1, 0, 5),
    script.connect("producer").commit(2, 5),
  ]);
  expect(flowsOf(ledger)[0]!.readers).toMatchObject([{ clients: [{ name: "consumer" }, { name: "producer" }] }]);
});

test("a client without a group has no exact lag if its ID may stand for two consumers", async () => {
  const ledger = await ledgerOf((script) => [
    script.connect("c").read(1, 0, 5).read(3, 0, 5),
    script.connect("c").read(2, 0, 5),
  ]);
  expect(flowsOf(ledger).map(partitionFiguresOf)).toMatchObject([{ readers: [{ fetched: 15, lag: null }] }]);
});
