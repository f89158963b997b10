import { describe, expect, test } from "vitest";
import { TopicNames } from "../../../../src/traffic/dissect/index.ts";
import { Partitions } from "../../../../src/troubleshoot/ledger/partitions/partitions.ts";
import { batch, type Peer, range, type Script } from "../../diagnosis/script.ts";
import { topicIdOf } from "../exchanges.ts";
import { ledgerOf, plain } from "../plain-facts.ts";

type Row = [title: string, play: (peer: Peer, script: Script) => unknown, ...partitions: object[]];

async function check(...[, play, ...expected]: Row): Promise<void> {
  const { partitions } = await ledgerOf((script) => play(script.connect("c"), script));
  expect(partitions.all.map((own) => ({ ...plain(own), last: own.end.last, hasFallen: own.hasFallen }))).toMatchObject(
    expected,
  );
}

const [ID, OTHER_ID] = [topicIdOf(1), topicIdOf(2)];

/** Fetches the high watermark each second, from second 1 on. */
function ends(peer: Peer, ...offsets: number[]): Peer {
  for (const [i, end] of offsets.entries()) peer.fetch(i + 1, { offset: 0, end });
  return peer;
}

describe("a topic", () => {
  const named = (peer: Peer, at: number, topicId: string, errorCode = 0): Peer =>
    peer.speaks({ Metadata: 12 }).ask(at, "Metadata", {}, { topics: [{ name: "orders", topicId, errorCode }] });
  const writeById = (peer: Peer, at: number, topicId: string): Peer =>
    peer
      .speaks({ Produce: 13 })
      .ask(
        at,
        "Produce",
        { acks: 1, topicData: [{ topicId, partitionData: [{ records: batch() }] }] },
        { responses: [{ topicId, partitionResponses: [{}] }] },
      );
  const create = (peer: Peer, at: number, request: object = {}, errorCode = 0, latency = 0): Peer =>
    peer.ask(at, "CreateTopics", request, { topics: [{ name: "orders", errorCode }] }, latency);
  const [SAME, FORMER, SUCCESSOR] = [
    { isFormer: false, isSuccessor: false },
    { isFormer: true, isSuccessor: false },
    { isFormer: false, isSuccessor: true },
  ];

  test.each<Row>([
    [
      "has no ID until a message has it",
      (peer) => peer.produce(1),
      { topic: "orders", hasName: true, topicId: "", ...SAME },
    ],
    ["gets its ID from Metadata", (peer) => named(peer.produce(1), 2, ID), { topicId: ID, ...SAME }],
    ["doesn't get the ID of zeros", (peer) => named(peer.produce(1), 2, topicIdOf(0)), { topicId: "" }],
    ["doesn't get one from an error", (peer) => named(peer.produce(1), 2, ID, 3), { topicId: "" }],
    ["can have only an ID", (peer) => writeById(peer, 1, ID), { topic: ID, topicId: ID, hasName: false }],
    [
      "is the same by its name and by its ID",
      (peer) => writeById(named(peer.read(1, 0, 1), 2, ID), 3, ID),
      { topic: "orders", hasName: true },
    ],
    [
      "is new with another ID",
      (peer) => named(named(peer, 0, ID).produce(1), 2, OTHER_ID).produce(3),
      { topicId: ID, ...FORMER },
      { topicId: OTHER_ID, ...SUCCESSOR },
    ],
    [
      "keeps a log that has begun again before its new ID is known",
      (peer) =>
        named(named(peer, 0, ID).produce(1, { content: 1 }).produce(2, { content: 2, offset: 0 }), 3, OTHER_ID).produce(
          4,
          { content: 3 },
        ),
      { ...FORMER, renewals: 0 },
      { ...SUCCESSOR, renewals: 1, renewedAt: 2, last: 2 },
    ],
    ["is new after CreateTopics", (peer) => create(peer.produce(1), 2).produce(3), FORMER, SUCCESSOR],
    [
      "is gone after DeleteTopics",
      (peer) => peer.produce(1).ask(2, "DeleteTopics", {}, { responses: [{ name: "orders" }] }),
      FORMER,
    ],
    ["isn't new if CreateTopics fails", (peer) => create(peer.produce(1), 2, {}, 36), SAME],
    ["isn't new if CreateTopics only validates", (peer) => create(peer.produce(1), 2, { validateOnly: true }), SAME],
    [
      "isn't new if its records overtake that response",
      (peer, script) => [create(script.connect("admin"), 1, {}, 0, 2), peer.produce(2)],
      SAME,
    ],
    ["isn't new if it only had errors", (peer) => create(peer.produce(1, { errorCode: 3 }), 2).produce(3), SAME],
    [
      "is new if one partition had records",
      (peer) => create(peer.produce(1, { errorCode: 3 }).produce(1, { partition: 1 }), 2),
      FORMER,
      FORMER,
    ],
  ])("%s", check);
});

test("a topic gets its name if that comes after its records, as on a pipe", () => {
  const partitions = new Partitions(new TopicNames());
  const partition = partitions.at({ topicId: ID }, 3);
  expect([partitions.nameOf(ID), partitions.find(ID, 3), partitions.find("orders", 3)]).toEqual([
    undefined,
    partition,
    undefined,
  ]);
  expect(partitions.at({ name: "orders", topicId: ID }, 3)).toBe(partition);
  expect([partition.name, partition.hasName, partitions.all.length]).toEqual(["orders-3", true, 1]);
});

test("the ID of zeros means that only the name counts", () => {
  const partitions = new Partitions(new TopicNames());
  const topics = ["orders", "clicks"].map((name) => partitions.at({ name, topicId: topicIdOf(0) }, 0).topic);
  expect(topics).toEqual(["orders", "clicks"]);
});

test("partitions beyond 20,000 aren't kept", () => {
  const partitions = new Partitions(new TopicNames());
  for (const index of range(20_000)) partitions.at({ name: "orders" }, index);
  expect(partitions.isFull).toBe(false);
  partitions.at({ name: "orders" }, 20_000);
  expect([partitions.isFull, partitions.all.length]).toEqual([true, 20_000]);
});

describe("ListOffsets", () => {
  const list = (peer: Peer, timestamp: bigint, entry: object, isolationLevel = 0): Peer => {
    const topics = (partition: object): object[] => [{ name: "orders", partitions: [partition] }];
    return peer.ask(1, "ListOffsets", { isolationLevel, topics: topics({ timestamp }) }, { topics: topics(entry) });
  };
  const NOTHING = { start: undefined, last: undefined };

  test.each<Row>([
    ["shows the start", (peer) => list(peer, -2n, { offset: 0n }), { start: 0, last: undefined }],
    ["shows the end", (peer) => list(peer, -1n, { offset: 7n }), { start: undefined, last: 7 }],
    ["shows neither for a time", (peer) => list(peer, 1n, { offset: 7n }), NOTHING],
    ["doesn't show the end with read_committed", (peer) => list(peer, -1n, { offset: 7n }, 1), NOTHING],
    ["shows nothing with an error", (peer) => list(peer, -2n, { offset: 7n, errorCode: 6 }), NOTHING],
    ["shows nothing with offset -1", (peer) => list(peer, -2n, { offset: -1n }), NOTHING],
  ])("%s", check);
});

describe("the end of a log", () => {
  test.each<Row>([
    [
      "follows the high watermark",
      (peer) => ends(peer, 0, 5, 5).fetch(4, { offset: 0, end: 5, start: 0, latency: 1 }),
      {
        end: [
          [1, 0],
          [2, 5],
          [3, 5],
          [5, 5],
        ],
        start: 0,
        endAskedAt: 4,
        watermark: { offset: 5, since: 2, time: 5, exchange: 4 },
        hasMoved: false,
        hasFallen: false,
        isEndInDoubt: false,
        hasUnsureRecords: false,
      },
    ],
    ["is unknown at -1", (peer) => ends(peer, -1), { end: [], watermark: undefined, start: undefined }],
    ["is unknown after an error", (peer) => peer.fetch(1, { offset: 0, end: 5, errorCode: 6 }), { end: [] }],
    [
      "can come from another broker",
      (peer, script) => [ends(peer, 5), script.connect("c", { broker: 2 }).fetch(2, { offset: 0, end: 5 })],
      { hasMoved: true, watermark: { since: 2, broker: "10.0.0.2:9092" } },
    ],
    [
      "stays while a lower watermark may catch up",
      (peer) => ends(peer, 9, 3, 4, 4, 4, 4),
      { last: 9, endAskedAt: 1, setback: { from: 9, since: 2 }, hasFallen: true, isEndInDoubt: false },
    ],
    ["falls after 5 s", (peer) => ends(peer, 9, 3, 4, 4, 4, 4, 4), { last: 4, setback: undefined, hasFallen: true }],
    [
      "hasn't fallen once the watermark is back",
      (peer) => ends(peer, 9, 3, 9),
      { setback: undefined, hasFallen: false },
    ],
    [
      "ignores a response that was overtaken",
      (peer, script) => [
        peer.fetch(2, { offset: 0, end: 3, latency: 1 }),
        script.connect("d").fetch(2, { offset: 0, end: 9 }),
      ],
      { watermark: { offset: 9 }, setback: undefined, isEndInDoubt: false },
    ],
    [
      "is in doubt if a new connection sees a lower one",
      (peer, script) => [peer.produce(1, { count: 9 }), script.connect("d").fetch(2, { offset: 0, end: 3 })],
      { last: 9, isEndInDoubt: true },
    ],
    [
      "is certain again when it is reached",
      (peer, script) => [
        peer.produce(1, { count: 9 }),
        script.connect("d").fetch(2, { offset: 0, end: 3 }).fetch(3, { offset: 0, end: 9 }),
      ],
      { isEndInDoubt: false },
    ],
    [
      "falls with a new batch below it",
      (peer) => ends(peer, 9).produce(2, { offset: 3, content: 1 }),
      { last: 4, hasFallen: true, watermark: undefined },
    ],
    [
      "keeps a watermark up to that batch",
      (peer) => ends(peer, 9, 3).produce(3, { offset: 3, content: 1 }),
      { last: 4, setback: undefined, watermark: { offset: 3 } },
    ],
    [
      "is in doubt if that batch may be a retry",
      (peer) => ends(peer, 9).produce(2, { offset: 3 }),
      { last: 9, isEndInDoubt: true, hasFallen: false },
    ],
    [
      "doesn't fall with a batch that a fetch has overtaken",
      (peer, script) => [ends(peer, 9), script.connect("p").produce(1, { offset: 3, content: 1, latency: 1 })],
      { last: 9, hasFallen: false },
    ],
    [
      "doesn't rise again with a late response of the old leader",
      (peer, script) => [
        ends(peer, 9).fetch(1.5, { offset: 0, end: 9, latency: 2 }),
        script.connect("p", { broker: 2 }).produce(2, { offset: 3, content: 1 }),
      ],
      { last: 4, watermark: undefined },
    ],
    [
      "rises with a long poll of the new leader",
      (peer, script) => [
        ends(peer, 9).fetch(1.5, { offset: 0, end: 6, latency: 2 }),
        script.connect("p").produce(2, { offset: 3, content: 1 }),
      ],
      { last: 6 },
    ],
  ])("%s", check);
});

describe("the stable offset", () => {
  function stables(peer: Peer, ...all: [stable: number, end: number][]): void {
    for (const [i, [stable, end]] of all.entries()) peer.fetch(i + 1, { offset: 0, stable, end });
  }

  test.each<Row>([
    [
      "isn't followed while it is the end",
      (peer) => stables(peer, [5, 5], [-1, 6]),
      { stable: undefined, held: undefined },
    ],
    [
      "is held while it stays below the end",
      (peer) => stables(peer, [0, 5], [0, 6], [0, 7]),
      { held: { offset: 0, since: 1, last: 3, evidence: [1, 3] }, longestHeldSeconds: 0 },
    ],
    [
      "ignores an older value",
      (peer) => stables(peer, [3, 5], [2, 5]),
      { stable: [[1, 3]], held: { offset: 3, last: 1, evidence: [1, 1] } },
    ],
    [
      "has the longest time that it was held",
      (peer) => stables(peer, [1, 5], [1, 5], [2, 5], [5, 5]),
      {
        stable: [
          [1, 1],
          [2, 1],
          [3, 2],
          [4, 5],
        ],
        held: undefined,
        longestHeldSeconds: 2,
      },
    ],
  ])("%s", check);
});

test("a partition has 16 followers at most", async () => {
  const { partitions } = await ledgerOf((script) => {
    const peer = script.connect("b");
    for (const [offset, replicaId] of [...range(17), 0].entries()) peer.fetch(1, { offset, end: 99, replicaId });
  });
  expect(Array.from(partitions.all[0]!.followers!.values(), ({ offset }) => offset)).toEqual([
    17,
    ...range(16).slice(1),
  ]);
});
