import { describe, expect, test } from "vitest";
import { positionOf } from "../../../../src/troubleshoot/ledger/index.ts";
import { beMember } from "../../diagnosis/member.ts";
import { batch, type Peer, range, type Script } from "../../diagnosis/script.ts";
import { topicIdOf } from "../exchanges.ts";
import { ledgerOf, type Play, plainAll } from "../plain-facts.ts";
import { acquire } from "../reads/share-member.ts";

type Row = [title: string, play: (peer: Peer, script: Script) => unknown, readings: object[]];

async function check(...[, play, expected]: Row): Promise<void> {
  const { readings } = await ledgerOf((script) => play(script.connect("c"), script));
  expect(plainAll(readings)).toMatchObject(expected);
}

const beat = (peer: Peer, groupId: string, generationId = 1, at = 0): Peer =>
  peer.ask(at, "Heartbeat", { groupId, memberId: "m", generationId }, {});
const member = (peer: Peer, more: object = {}): Peer => beMember(peer, { until: 0, ...more });
const [SURE, GUESSED, MIXED] = [
  { isMixed: false, isGuessed: false },
  { isMixed: false, isGuessed: true },
  { isMixed: true, isGuessed: true },
];

describe("the fetches of a client", () => {
  test.each<Row>([
    [
      "have no group if it is in none",
      (peer) => peer.read(1, 0, 5),
      [{ partition: "orders-0", group: undefined, commit: undefined, ...SURE }],
    ],
    ["belong to the group that gave it the partition", (peer) => member(peer).read(1, 0, 5), [{ group: "g", ...SURE }]],
    [
      "belong to the group in which it commits",
      (peer) => peer.read(1, 0, 5).commit(2, 5),
      [{ group: "g", commit: { latest: { offset: 5 } }, ...SURE }],
    ],
    [
      "may belong to a group that gave it another partition",
      (peer) => member(peer, { partitions: [1] }).read(1, 0, 5),
      [{ group: "g", ...GUESSED }],
    ],
    [
      "need no guess if they have no records",
      (peer) => member(peer, { partitions: [1] }).fetch(1, { offset: 0, end: 0 }),
      [SURE],
    ],
    [
      "belong to a group that subscribes to the topic",
      (peer) => member(peer, { partitions: [] }).read(1, 0, 5),
      [{ group: "g", ...GUESSED }],
    ],
    [
      "don't belong to a group with other topics",
      (peer) => member(peer).read(1, 0, 5, { topic: "clicks" }),
      [{ group: undefined, ...SURE }],
    ],
    [
      "may belong to a group whose topics are unknown",
      (peer) => beat(peer, "g").read(1, 0, 5),
      [{ group: "g", ...GUESSED }],
    ],
    [
      "may belong to either of two such groups",
      (peer) => beat(beat(peer, "g"), "h").read(1, 0, 5),
      [
        { group: "g", ...MIXED },
        { group: "h", ...MIXED },
      ],
    ],
    [
      "are a guess if it is also in such a group",
      (peer) => beat(member(peer), "h").read(1, 0, 5),
      [{ group: "g", ...GUESSED }],
    ],
    [
      "belong to such a group if another client commits for it",
      (peer, script) => [beat(peer, "g").read(1, 0, 5), script.connect("producer").commit(2, 5)],
      [{ group: "g", ...SURE }],
    ],
    [
      "stay a guess then if it has other partitions",
      (peer, script) => [member(peer, { partitions: [1] }).read(1, 0, 5), script.connect("other").commit(2, 5)],
      [GUESSED],
    ],
    [
      "can belong to 20 groups",
      (peer) => range(20).map((i) => beat(peer, `g${i}`).read(1, 0, 5)),
      range(20).map(() => MIXED),
    ],
    [
      "have no group if it is in more",
      (peer) => range(21).map((i) => beat(peer, `g${i}`).read(1, 0, 5)),
      [{ group: undefined }],
    ],
  ])("%s", check);
});

describe("two connections with one client ID", () => {
  /** They ask in turns, the older one first. */
  function turns(older: Peer, script: Script, count: number, broker = 1): void {
    const newer = script.connect("c", { broker });
    for (const i of range(count)) (i % 2 === 0 ? older : newer).read(i + 1, i, 1);
  }

  test.each<Row>([
    ["are one consumer if the second replaces the first", (peer, script) => turns(member(peer), script, 2), [SURE]],
    ["may be two if the first asks again", (peer, script) => turns(member(peer), script, 7), [GUESSED]],
    ["are two if it does that four times", (peer, script) => turns(member(peer), script, 9), [MIXED]],
    [
      "may take one more turn for each rebalance",
      (peer, script) => turns(beat(member(peer), "g", 2).commit(20, 1), script, 9),
      [GUESSED],
    ],
    ["are one consumer if they go to two brokers", (peer, script) => turns(member(peer), script, 9, 2), [SURE]],
    [
      "may be two if the first goes on with another partition",
      (peer, script) => [turns(member(peer), script, 2), peer.read(3, 0, 1, { partition: 1 })],
      [{ partition: "orders-0", ...GUESSED }, { partition: "orders-1" }],
    ],
    [
      "still may be two after the second has reconnected",
      (peer, script) => {
        turns(member(peer), script, 2);
        peer.metadata(3);
        script.connect("c", { at: 4 }).read(4, 2, 1);
      },
      [GUESSED],
    ],
  ])("%s", check);
});

describe("a topic that is only fetched by its ID", () => {
  const [ID, OTHER_ID] = [topicIdOf(1), topicIdOf(2)];
  const fetch = (peer: Peer, topicId: string): Peer =>
    peer
      .speaks({ Fetch: 13 })
      .ask(
        1,
        "Fetch",
        { topics: [{ topicId, partitions: [{}] }] },
        { responses: [{ topicId, partitions: [{ highWatermark: 5n, records: batch({ count: 5 }) }] }] },
      );

  const commitClicks = (peer: Peer, committedOffset: bigint): Peer =>
    peer.ask(3, "OffsetCommit", { groupId: "g", topics: [{ name: "clicks", partitions: [{ committedOffset }] }] }, {});

  test.each<Row>([
    [
      "is the one that its client commits",
      (peer) => fetch(peer, ID).commit(2, 5),
      [{ partition: `${ID}-0`, named: "orders-0", commit: { latest: { offset: 5 } } }],
    ],
    [
      "is that one even if the client fetches another by its name",
      (peer) => fetch(peer.read(0, 0, 1, { topic: "clicks" }), ID).commit(2, 5),
      [{ named: "clicks-0" }, { named: "orders-0" }],
    ],
    [
      "has no name if there are two such topics",
      (peer) => fetch(fetch(peer, ID), OTHER_ID).commit(2, 5),
      [{ named: `${ID}-0` }, { named: `${OTHER_ID}-0` }, { named: "orders-0", readers: [] }],
    ],
    [
      "has no name if the client commits the same offset for two topics",
      (peer) => commitClicks(fetch(peer, ID).commit(2, 5), 5n),
      [{ named: `${ID}-0` }, { named: "orders-0" }, { named: "clicks-0" }],
    ],
    [
      "is the one of two topics whose commit follows its fetches",
      (peer) => commitClicks(fetch(peer, ID).commit(2, 5), 2n),
      [{ named: "orders-0" }, { named: "clicks-0", readers: [] }],
    ],
    [
      "is the one of two topics whose commit is among its offsets",
      (peer) => commitClicks(fetch(peer, ID).commit(2, 2), 70n),
      [{ named: "orders-0" }, { named: "clicks-0", readers: [] }],
    ],
    [
      "isn't one whose commit is beyond its end",
      (peer) => fetch(peer.commit(0.5, 6), ID),
      [{ named: `${ID}-0` }, { named: "orders-0" }],
    ],
    [
      "isn't one that has other partitions",
      (peer) => fetch(peer, ID).commit(2, 5, { partition: 1 }),
      [{ named: `${ID}-0` }, { named: "orders-1" }],
    ],
    [
      "isn't one that the client also fetches by its name",
      (peer) => fetch(peer.read(0, 0, 1), ID).commit(2, 5),
      [{ named: "orders-0" }, { named: `${ID}-0` }],
    ],
    ["may be the one that the client subscribes to", (peer) => fetch(member(peer), ID), [{ group: "g", ...GUESSED }]],
  ])("%s", check);
});

test("a group that only commits has a reading, unless its commit is rejected", async () => {
  const play: Play = (script) => script.connect("c").commit(1, 5).commit(2, 5, { groupId: "h", errorCode: 16 });
  const { readings } = await ledgerOf(play);
  expect(plainAll(readings)).toMatchObject([{ group: "g", named: "orders-0", readers: [], ...SURE }]);
  expect(positionOf(readings[0]!)).toBeUndefined();
});

test("the member that got records last comes first, and has the group's position", async () => {
  const { readings } = await ledgerOf((script) => {
    member(script.connect("a"), { id: "a" }).read(1, 0, 9);
    member(script.connect("b"), { id: "b" }).read(2, 0, 5);
    member(script.connect("c"), { id: "c" }).fetch(3, { offset: 0, end: 0, errorCode: 6 });
  });
  expect(readings.map((own) => [own.readers.map(({ client }) => client.name), positionOf(own)])).toEqual([
    [["b", "a", "c"], 5],
  ]);
});

test("a share group's position is the highest of its members", async () => {
  const { readings } = await ledgerOf((script) => [
    acquire(script.connect("a"), 1, [[0, 1]]),
    acquire(script.connect("b"), 2, [[6, 8]]),
    acquire(script.connect("c"), 3, [[2, 3]]),
  ]);
  expect(readings.map(positionOf)).toEqual([9]);
});
