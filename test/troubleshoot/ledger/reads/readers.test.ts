import { describe, expect, test } from "vitest";
import { errorCodes } from "../../../../src/core/messages/index.ts";
import { ACK, FIN } from "../../../traffic/capture/tcp-script.ts";
import { batch, Peer, range, type Script, stampAt } from "../../diagnosis/script.ts";
import { batchBytes } from "../batches.ts";
import { ledgerOf, plain, plainAll } from "../plain-facts.ts";
import { acknowledge, acquire } from "./share-member.ts";

type Row = [title: string, play: (peer: Peer, script: Script) => unknown, reader: object];

async function check(...[, play, expected]: Row): Promise<void> {
  const { readers } = await ledgerOf((script) => play(script.connect("c"), script));
  const all = [...readers.all.values()].map((own) => ({
    ...plain(own),
    position: own.position,
    isSteady: own.isSteady,
  }));
  expect(all).toMatchObject([expected]);
}

const NOT_LEADER = { end: -1, errorCode: errorCodes.NOT_LEADER_OR_FOLLOWER };
const OUT_OF_RANGE = { end: -1, errorCode: errorCodes.OFFSET_OUT_OF_RANGE };

/** A fetch in a session doesn't repeat its offset. */
const inSession = (peer: Peer, at: number, entry: object): Peer =>
  peer.ask(
    at,
    "Fetch",
    { sessionId: 1, sessionEpoch: 1 },
    { responses: [{ topic: "orders", partitions: [{ highWatermark: 99n, ...entry }] }] },
  );

describe("a reader", () => {
  test.each<Row>([
    [
      "has its records, its offsets and its pace",
      (peer) => peer.read(1, 0, 5).read(2, 5, 3, { latency: 1 }).fetch(9, { offset: 8, end: 8, minBytes: 7 }),
      {
        records: 8,
        isExact: true,
        position: 8,
        dataEnd: 8,
        fetched: [
          [1, 0],
          [3, 5],
          [9, 8],
        ],
        runs: [{ start: 0, end: 8, time: 1, last: 3, exchange: 1, seekFrom: undefined }],
        pace: { steps: 2, last: 3 },
        asked: { exchange: 3, time: 9, broker: "10.0.0.1:9092" },
        maxWaitMs: 500,
        minBytes: 7,
        isSteady: true,
        isReadCommitted: false,
        isRedirected: false,
        rewinds: { latest: undefined },
        reset: undefined,
      },
    ],
    [
      "has nothing without a response",
      (peer) => peer.ask(1, "Fetch", { topics: [{ topic: "orders", partitions: [{}] }] }, null),
      { offset: 0, position: undefined, isSteady: false, isRedirected: false, isReadCommitted: false },
    ],
    [
      "doesn't get what comes after its close",
      (peer) => peer.read(1, 0, 5, { latency: 2 }).send(2, "client", FIN | ACK),
      { records: 0, runs: [] },
    ],
    [
      "doesn't move with a truncated batch",
      (peer) => peer.read(1, 0, 5).read(2, 5, 5, { records: batch({ offset: 5 }).subarray(0, 70) }),
      { position: 5, dataEnd: 5, pace: { steps: 1 } },
    ],
    [
      "doesn't move with records that it has had",
      (peer) => peer.read(1, 0, 5).read(2, 5, 5, { records: batch({ count: 5 }) }),
      { records: 5, pace: { steps: 1 } },
    ],
    [
      "can't count messages of an old format",
      (peer) => peer.read(1, 0, 5, { records: batch().fill(1, 16, 17) }),
      { isExact: false, isSteady: false },
    ],
    [
      "seeks if it asks for another offset",
      (peer) => peer.read(1, 0, 5).read(2, 9, 1),
      { runs: [{ end: 5 }, { start: 9, end: 10, seekFrom: 5 }], rewinds: { latest: undefined } },
    ],
    [
      "doesn't seek after an error",
      (peer) =>
        peer
          .read(1, 0, 5)
          .fetch(2, { offset: 5, ...NOT_LEADER })
          .read(3, 9, 1),
      { runs: [{}, { seekFrom: undefined }], reset: undefined },
    ],
    [
      "doesn't seek on a new connection",
      (peer, script) => [peer.read(1, 0, 5), script.connect("c").read(2, 9, 1)],
      { runs: [{}, { seekFrom: undefined }] },
    ],
    [
      "keeps its first run and the last seven",
      (peer) => range(10).map((i) => peer.read(i, 10 * i, 1)),
      { runs: [0, 30, 40, 50, 60, 70, 80, 90].map((start) => ({ start })) },
    ],
    [
      "rewinds if it gets the same records again",
      (peer, script) => [peer.read(1, 3, 5).read(2, 3, 5), script.connect("c").read(3, 3, 5)],
      { records: 15, rewinds: { latest: { offset: 3, fetches: [2, 3], seeks: [2] } } },
    ],
    [
      "keeps only its last rewind",
      (peer) => peer.read(1, 3, 5).read(2, 3, 5).read(3, 1, 5),
      { rewinds: { latest: { offset: 1, fetches: [3] } } },
    ],
    [
      "doesn't rewind with its first fetch, even at a negative offset",
      (peer) => peer.fetch(1, { offset: -5, end: 9, records: batch() }),
      { rewinds: { latest: undefined } },
    ],
    ["doesn't rewind at offset 0 or 1", (peer) => peer.read(1, 0, 1).read(2, 1, 1), { rewinds: { latest: undefined } }],
    [
      "has its first reset, and where it went on",
      (peer) =>
        peer
          .fetch(1, { offset: 3, ...OUT_OF_RANGE })
          .fetch(2, { offset: 3, ...OUT_OF_RANGE })
          .read(3, 50, 1)
          .fetch(4, { offset: 51, ...OUT_OF_RANGE }),
      { reset: { from: 3, to: 50, time: 1, exchange: 1, evidence: [1, 3] }, isSteady: false },
    ],
    [
      "has no reset from an unknown offset",
      (peer) => inSession(peer, 1, { errorCode: OUT_OF_RANGE.errorCode }),
      { reset: undefined, fetched: [] },
    ],
    [
      "can be sent to a follower",
      (peer) => inSession(peer.read(1, 0, 5), 2, { preferredReadReplica: 0 }),
      { isRedirected: true, isSteady: false },
    ],
    [
      "stays there after an error",
      (peer) => inSession(peer, 1, { preferredReadReplica: 2 }).fetch(2, { offset: 0, ...NOT_LEADER }),
      { isRedirected: true },
    ],
    [
      "has no follower in an old version",
      (peer) => peer.speaks({ Fetch: 4 }).read(1, 0, 5),
      { isRedirected: false, records: 5 },
    ],
    [
      "keeps the offset of a retry if the first try ends later",
      (peer, script) => {
        peer.ask(1, "Fetch", { topics: [{ topic: "orders", partitions: [{}] }] }, null).close(5);
        script.connect("c").read(2, 7, 1);
      },
      { offset: 7, switches: 0 },
    ],
    [
      "takes the offset of an older request whose response it gets",
      (peer, script) => [peer.read(1, 0, 5, { latency: 4 }), script.connect("c").read(2, 7, 1)],
      { offset: 0, switches: 1 },
    ],
  ])("%s", check);
});

describe("in a session, a reader", () => {
  const records = batch({ offset: 3, count: 5 });
  /** The capture begins after the connection. */
  const late = (script: Script): Peer => new Peer("c", script.socket(), new Map()).metadata(1);

  test.each<Row>([
    [
      "keeps its offset",
      (peer) => inSession(peer.fetch(1, { offset: 5, end: 5 }), 2, { records }),
      {
        records: 3,
        isExact: true,
        fetched: [
          [1, 5],
          [2, 5],
        ],
      },
    ],
    [
      "loses its offset in a gap",
      (peer) => inSession(peer.fetch(1, { offset: 5, end: 5 }).lose(1.5), 2, { records }),
      { records: 5, isExact: false, fetched: [[1, 5]] },
    ],
    [
      "has its offset again when it asks after a gap",
      (peer) => peer.metadata(0).lose(1).read(2, 5, 3, { records }),
      { records: 3, isExact: true },
    ],
    [
      "doesn't have that of another connection",
      (peer, script) => [peer.fetch(1, { offset: 5, end: 5 }), inSession(script.connect("c"), 2, { records })],
      { records: 5, isExact: false },
    ],
    ["isn't steady without an offset", (peer) => inSession(peer, 1, {}), { isSteady: false, isExact: true, runs: [] }],
    [
      "may begin inside an old batch",
      (_, script) => inSession(late(script), 2, { records }),
      { records: 5, isExact: false, runs: [{ start: 3, end: 8 }] },
    ],
    [
      "needs all of a batch with one record",
      (_, script) => inSession(late(script), 2, { records: batch({ offset: 3 }) }),
      { isExact: true },
    ],
    [
      "needs all of a batch that is as new as itself",
      (_, script) => inSession(late(script), 2, { records: batch({ offset: 3, count: 5, timestamp: stampAt(1) }) }),
      { isExact: true },
    ],
    [
      "needs all of a batch that the capture saw written",
      (_, script) => [
        script.connect("p").produce(1.5, { offset: 3, count: 5 }),
        inSession(late(script), 2, { records }),
      ],
      { isExact: true },
    ],
    [
      "may have had a part of any batch if it has asked before a gap",
      (_, script) =>
        inSession(late(script).fetch(1, { offset: 3, end: 3 }).lose(1.5), 2, { records: batch({ offset: 3 }) }),
      { isExact: false },
    ],
    [
      "should have asked if the capture has its start",
      (peer) => inSession(peer, 2, { records: batch({ offset: 3 }) }),
      { isExact: false },
    ],
    [
      "needs no offset for a marker",
      (peer) => inSession(peer, 2, { records: batchBytes(3, { length: 1, marker: "commit" }) }),
      { isExact: true },
    ],
  ])("%s", check);
});

describe("an aborted transaction", () => {
  const own = { producerId: 7, isTransactional: true };
  const recordsWith = (marker: "abort" | "commit"): Buffer =>
    Buffer.concat([batchBytes(0, { length: 3, ...own }), batchBytes(3, { length: 1, ...own, marker })]);
  const fetch = (peer: Peer, isolationLevel: number, marker: "abort" | "commit"): Peer => {
    const entry = {
      highWatermark: 4n,
      records: recordsWith(marker),
      abortedTransactions: [{ producerId: 7n, firstOffset: 0n }],
    };
    return peer.ask(
      1,
      "Fetch",
      { isolationLevel, topics: [{ topic: "orders", partitions: [{}] }] },
      { responses: [{ topic: "orders", partitions: [entry] }] },
    );
  };

  test.each<Row>([
    [
      "is dropped with read_committed",
      (peer) => fetch(peer, 1, "abort"),
      { records: 0, position: 4, aborts: undefined, isReadCommitted: true },
    ],
    [
      "is read and noted without it",
      (peer) => fetch(peer, 0, "abort"),
      { records: 3, position: 4, dataEnd: 3, aborts: [1] },
    ],
    ["needs its marker", (peer) => fetch(peer, 0, "commit"), { aborts: undefined }],
  ])("%s", check);
});

describe("a full wait", () => {
  const waits = { minBytes: 1000, maxWaitMs: 1000, latency: 0.9 };

  test.each<Row>([
    ["takes 90 % of the time, for fewer bytes than wanted", (peer) => peer.read(1, 0, 1, waits), { fullWaits: [1.9] }],
    ["isn't shorter", (peer) => peer.read(1, 0, 1, { ...waits, latency: 0.89 }), { fullWaits: undefined }],
    ["doesn't get enough bytes", (peer) => peer.read(1, 0, 1, { ...waits, minBytes: 100 }), { fullWaits: undefined }],
    ["gets records", (peer) => peer.fetch(1, { offset: 0, end: 0, ...waits }), { fullWaits: undefined }],
  ])("%s", check);
});

describe("a delay", () => {
  const waiting = (peer: Peer): Peer => peer.fetch(1, { offset: 0, end: 0 });

  test.each<Row>([
    [
      "runs from the Produce request to the Fetch response",
      (peer, script) => [
        waiting(peer).read(3, 0, 1, { latency: 0.5 }),
        script.connect("p").produce(2, { latency: 0.25 }),
      ],
      { delays: [[3.5, 1500]] },
    ],
    [
      "is that of the record in the middle",
      (peer, script) => {
        script.connect("p").produce(2).produce(3).produce(4);
        waiting(peer).read(5, 0, 3, { records: Buffer.concat(range(3).map((offset) => batch({ offset }))) });
      },
      { delays: [[5, 2000]] },
    ],
    [
      "can end before the producer has its response",
      (peer, script) => [waiting(peer).read(3, 0, 1), script.connect("p").produce(2, { latency: 5 })],
      { delays: [[3, 1000]] },
    ],
    [
      "isn't a backlog",
      (peer, script) => [script.connect("p").produce(0.5), waiting(peer).read(3, 0, 1)],
      { delays: [] },
    ],
    ["needs the Produce request", (peer) => waiting(peer).read(3, 0, 1), { delays: [] }],
  ])("%s", check);
});

describe("a member of a share group", () => {
  const NONE = { share: { accepted: 0, rejected: 0 } };

  test.each<Row>([
    [
      "gets the records that it acquires",
      (peer) =>
        acquire(
          acquire(peer, 1, [
            [6, 7],
            [2, 3],
          ]),
          2,
          [[0, 0]],
        ),
      {
        records: 5,
        runs: [{ start: 2, end: 8 }],
        fetched: [
          [1, 8],
          [2, 8],
        ],
        maxWaitMs: 500,
        rewinds: { latest: undefined },
        share: { group: "s", redeliveries: [], worst: undefined },
      },
    ],
    ["gets nothing if it acquires nothing", (peer) => acquire(acquire(peer, 1, [[0, 1]]), 2, []), { records: 2 }],
    [
      "gets nothing without records",
      (peer) => acquire(acquire(peer, 1, [[0, 1]]), 3, [[2, 3]], Buffer.alloc(0)),
      { records: 2, position: 2 },
    ],
    [
      "has the first record that came most often",
      (peer) =>
        acquire(
          acquire(acquire(peer, 1, [[0, 0, 2]]), 2, [
            [1, 1, 3],
            [2, 2, 3],
            [3, 3, 2],
          ]),
          3,
          [[4, 4]],
        ),
      { share: { redeliveries: [1, 2], worst: { offset: 1, deliveries: 3 } } },
    ],
    [
      "acknowledges a whole range with one type",
      (peer) =>
        acknowledge(peer, 1, [
          [2, 4, 1],
          [5, 6, 3],
          [7, 9, 2],
          [9, 1, 1],
        ]),
      { share: { accepted: 3, rejected: 2 } },
    ],
    [
      "acknowledges each record with its own type",
      (peer) => acknowledge(peer, 1, [[0, 3, 1, 3, 2, 1]]),
      { share: { accepted: 2, rejected: 1 } },
    ],
    [
      "acknowledges nothing if the request fails",
      (peer) => acknowledge(peer, 1, [[0, 3, 1]], { errorCode: 122 }),
      NONE,
    ],
    [
      "acknowledges nothing if its partition fails",
      (peer) => acknowledge(peer, 1, [[0, 3, 1]], { errorCode: 121, partitionIndex: 0 }),
      NONE,
    ],
    [
      "acknowledges nothing without a response",
      (peer) => acknowledge(acquire(peer, 0, [[0, 3]]), 1, [[0, 3, 1]], null),
      NONE,
    ],
    [
      "isn't affected by another partition",
      (peer) => acknowledge(peer, 1, [[0, 3, 1]], { errorCode: 121, partitionIndex: 1 }),
      { share: { accepted: 4 } },
    ],
    [
      "counts what compaction has left of one part",
      (peer) => acquire(peer, 1, [[2, 5]], batchBytes(0, { length: 10, kept: [1, 2, 5, 6] })),
      { records: 2, isExact: true },
    ],
    [
      "can't count several such parts",
      (peer) =>
        acquire(
          peer,
          1,
          [
            [0, 2],
            [5, 6],
          ],
          batchBytes(0, { length: 10, kept: [1, 2, 5] }),
        ),
      { isExact: false },
    ],
    [
      "counts parts across batches",
      (peer) =>
        acquire(
          peer,
          1,
          [
            [0, 1],
            [4, 5],
            [15, 15],
          ],
          Buffer.concat([0, 5, 10, 15].map((offset) => batchBytes(offset, { length: 5 }))),
        ),
      { records: 5, dataEnd: 20 },
    ],
  ])("%s", check);
});

test("a follower isn't a reader, and broker 0 can be one", async () => {
  const { readers, partitions } = await ledgerOf((script) =>
    script.connect("b").read(1, 4, 5, { replicaId: 0, latency: 1 }),
  );
  expect([...readers.all.values()]).toEqual([]);
  expect(plainAll(partitions.all)).toMatchObject([
    { followers: { 0: { offset: 4, time: 1, exchange: 1 } }, watermark: { offset: 9 } },
  ]);
});
