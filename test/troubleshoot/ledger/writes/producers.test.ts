import { describe, expect, test } from "vitest";
import { errorCodes } from "../../../../src/core/messages/index.ts";
import type { Exchange } from "../../../../src/traffic/dissect/index.ts";
import { inferFate, type WriteResponse, type WriteTry } from "../../../../src/troubleshoot/ledger/writes/write-try.ts";
import { ACK, FIN } from "../../../traffic/capture/tcp-script.ts";
import { batch, type Peer, range, type Script, stampAt } from "../../diagnosis/script.ts";
import { ledgerOf, plainAll } from "../plain-facts.ts";

type Row = [title: string, play: (peer: Peer, script: Script) => unknown, ...facts: object[]];

const producersOf = async (play: Row[1]) => (await ledgerOf((script) => play(script.connect("p"), script))).producers;

/** Sends bytes as the records of partition 0. */
function sendRecords(peer: Peer, records: Uint8Array | null, response: object = {}): Peer {
  const request = { acks: 1, topicData: [{ name: "orders", partitionData: [{ records }] }] };
  return peer.ask(1, "Produce", request, { responses: [{ name: "orders", partitionResponses: [response] }] });
}

describe("a producer", () => {
  const large = (count: number, more: object = {}) => ({ count, errorCode: errorCodes.MESSAGE_TOO_LARGE, ...more });

  test.each<Row>([
    [
      "counts what succeeds, and has its last topic and acks",
      (peer) =>
        peer
          .produce(1, { count: 3 })
          .produce(2, { count: 2, sequence: 3 })
          .produce(3, { errorCode: 6, topic: "clicks", acks: -1 }),
      {
        client: "p",
        requests: [1, 2],
        records: 5,
        bytes: 86 + 80,
        acks: -1,
        timeoutMs: 30_000,
        topic: "clicks",
        tooLarge: [],
        unsureErrors: [],
      },
    ],
    [
      "is busy while a request waits",
      (peer) =>
        peer.produce(1, { latency: 2 }).produce(2, { latency: 2, sequence: 1 }).produce(9, { latency: 1, sequence: 2 }),
      { busySeconds: 4, busyUntil: 10 },
    ],
    [
      "has the age of its first records, and the lowest of its last ones",
      (peer) =>
        peer.produce(2, { timestamp: stampAt(1), spanMs: 750 }).produce(4, { timestamp: stampAt(3.5), sequence: 1 }),
      {
        ages: [
          [2, 1000],
          [4, 500],
        ],
        freshestMs: 250,
      },
    ],
    [
      "has the errors after which a batch may be stored",
      (peer) => peer.produce(1, { errorCode: errorCodes.REQUEST_TIMED_OUT }),
      { unsureErrors: [7] },
    ],
    [
      "keeps ten batches that are too large",
      (peer) => range(11).map((at) => peer.produce(at, large(4))),
      { tooLarge: range(10).map((sentAt) => ({ sentAt })) },
    ],
    ["forgets one that it has split", (peer) => peer.produce(1, large(4)).produce(2, { count: 2 }), { tooLarge: [] }],
    [
      "keeps the part that is still too large",
      (peer) => peer.produce(1, large(4)).produce(2, large(2)),
      { tooLarge: [{ sentAt: 2 }] },
    ],
    [
      "keeps a large batch after others that aren't its parts",
      (peer) =>
        peer
          .produce(1, large(4))
          .produce(2, { count: 4 })
          .produce(3, { timestamp: 2, sequence: 4 })
          .produce(4, { partition: 1 })
          .produce(5, { errorCode: 6 }),
      { tooLarge: [{ sentAt: 1 }] },
    ],
    ["isn't listed for an empty batch", (peer) => peer.produce(1, { count: 0 })],
    ["isn't listed for null", (peer) => sendRecords(peer, null)],
  ])("%s", async (_, play, ...expected) => {
    expect(plainAll((await producersOf(play)).all.values())).toMatchObject(expected);
  });
});

describe("a try", () => {
  const waits = { latency: null };

  test.each<Row>([
    [
      "has both results of a success",
      (peer) => peer.produce(1, { offset: 3 }).produce(2, { latency: 0.5, sequence: 1 }),
      {
        number: 2,
        topicKey: "orders",
        sentAt: 2,
        endedAt: 2.5,
        exchange: 2,
        heard: "success",
        fate: "stored",
        offset: 4,
        errorCode: 0,
        hasFailedSibling: false,
        transaction: undefined,
      },
    ],
    [
      "isn't stored after an error",
      (peer) => peer.produce(1, { errorCode: 6 }),
      { heard: "error", fate: "not-stored", errorCode: 6, offset: undefined, hasFailedSibling: true },
    ],
    [
      "may be stored if the error has an offset",
      (peer) => sendRecords(peer, batch(), { errorCode: 6, baseOffset: 0n }),
      { fate: "maybe", offset: undefined },
    ],
    [
      "can be stored without an offset",
      (peer) => peer.produce(1, { offset: -1 }),
      { fate: "stored", offset: undefined },
    ],
    [
      "is stored although its client has left",
      (peer) => peer.produce(1, { latency: 2 }).send(2, "client", FIN | ACK),
      { heard: "nothing", fate: "stored", endedAt: 3 },
    ],
    [
      "ends at once with acks=0",
      (peer) => peer.produce(1, { ...waits, acks: 0 }),
      { heard: "nothing", fate: "maybe", endedAt: 1 },
    ],
    [
      "can wait at the end",
      (peer) => peer.produce(1, waits),
      { heard: "waiting", fate: "maybe", endedAt: Number.POSITIVE_INFINITY },
    ],
    ["hears nothing if its client closes", (peer) => peer.produce(1, waits).close(2), { heard: "nothing" }],
    [
      "hears nothing if its time is up",
      (peer, script) => [peer.produce(1, waits), script.until(999)],
      { heard: "nothing" },
    ],
    [
      "is cut off if the broker closes",
      (peer) => peer.produce(1, waits).close(2, "broker"),
      { heard: "cut-off", fate: "maybe" },
    ],
    [
      "isn't stored if the broker had closed before",
      (peer) =>
        peer
          .metadata(0)
          .produce(2, waits)
          .send(1, "broker", FIN | ACK),
      { heard: "cut-off", fate: "not-stored" },
    ],
    [
      "has an unknown result if the response lacks it",
      (peer) => sendRecords(peer, batch(), { index: 5 }),
      { heard: "unknown", fate: "maybe" },
    ],
    [
      "has no records if they are damaged",
      (peer) => sendRecords(peer, Buffer.alloc(9)),
      { head: { size: 0, count: 0, producerId: -1, isCompressed: false }, transaction: undefined },
    ],
  ])("%s", async (_, play, ...expected) => {
    expect(plainAll((await producersOf(play)).lastEnded)).toMatchObject(expected);
  });
});

describe("a writer", () => {
  const DUPLICATE = { errorCode: errorCodes.DUPLICATE_SEQUENCE_NUMBER };
  /** More batches than a partition keeps apart. */
  const many = (peer: Peer): Peer =>
    range(513).reduce((own, sequence) => own.produce(sequence / 1000, { sequence }), peer);

  test.each<Row>([
    [
      "counts each try as sent, and a retry as confirmed once",
      (peer) => peer.produce(1, { count: 3 }).produce(2, { count: 3, offset: 0 }),
      {
        partition: "orders-0",
        sent: 6,
        bytes: 2 * 86,
        confirmed: 3,
        first: 1,
        last: 2,
        isExact: true,
        acks0: undefined,
      },
    ],
    [
      "adds up what it sends with acks=0",
      (peer) => [1, 2].map((at) => peer.produce(at, { count: 3, acks: 0, latency: null })),
      {
        confirmed: 0,
        acks0: [
          [1, 3],
          [2, 6],
        ],
      },
    ],
    [
      "can't count two batches in one field",
      (peer) => sendRecords(peer, Buffer.concat([batch(), batch()])),
      { isExact: false },
    ],
    [
      "counts a batch that is confirmed without an offset",
      (peer) => peer.produce(1).produce(2, { ...DUPLICATE, sequence: 1, count: 2 }),
      { confirmed: 3, isExact: true },
    ],
    [
      "can't count such a batch if it may have counted its first try",
      (peer) => peer.produce(1).produce(2, DUPLICATE),
      { confirmed: 1, isExact: false },
    ],
    [
      "counts a batch without an offset in a new epoch",
      (peer) => peer.produce(1).produce(2, { ...DUPLICATE, epoch: 1 }),
      { confirmed: 2, isExact: true },
    ],
    [
      "counts a batch without an offset from a new producer ID",
      (peer) => peer.produce(1).produce(2, { ...DUPLICATE, producerId: 8 }),
      { confirmed: 2, isExact: true },
    ],
    [
      "knows the retry of a merged batch",
      (peer) => many(peer).produce(2, { sequence: 1, offset: 1 }),
      { confirmed: 513, isExact: true },
    ],
    [
      "can't be sure of a merged batch's retry from another producer",
      (peer) => many(peer).produce(2, { producerId: 8, offset: 1 }),
      { confirmed: 513, isExact: false },
    ],
    [
      "can't be sure of a merged batch's retry at another broker",
      (peer, script) => [many(peer), script.connect("p", { broker: 2 }).produce(2, { sequence: 1, offset: 1 })],
      { isExact: false },
    ],
    [
      "takes a later sequence number in a merged range for a new batch",
      (peer) => many(peer).produce(2, { sequence: 513, offset: 1 }),
      { confirmed: 514, isExact: true },
    ],
    [
      "takes a later epoch in a merged range for a new batch",
      (peer) => many(peer).produce(2, { epoch: 1, offset: 1 }),
      { confirmed: 514, isExact: true },
    ],
    [
      "counts a batch once on both sides of a proxy",
      (peer, script) => [
        peer.produce(1, { content: 1 }),
        script.connect("p", { broker: 2 }).produce(1, { content: 1, offset: 0 }),
      ],
      { confirmed: 1 },
    ],
    [
      "counts equal records at one broker twice",
      (peer) => peer.produce(1, { content: 1, offset: 3 }).produce(2, { content: 1, offset: 3 }),
      { confirmed: 2 },
    ],
  ])("%s", async (_, play, ...expected) => {
    expect(plainAll((await producersOf(play)).writes.all.values())).toMatchObject(expected);
  });
});

test.each([
  [0n, 0],
  [-1n, undefined],
])("a log start offset of %i in a response gives the start %s", async (logStartOffset, start) => {
  const { partitions } = await ledgerOf((script) => sendRecords(script.connect("p"), batch(), { logStartOffset }));
  expect(partitions.all[0]!.start).toBe(start);
});

test.each([
  ["Produce error=INVALID_RECORD after", 87, "maybe"],
  ["Produce error=INVALID_RECORD after", 0, "stored"],
  ["Produce error=INVALID_RECORD", 87, "not-stored"],
  ["Produce delay=1s after", 87, "not-stored"],
  [undefined, 87, "not-stored"],
])("in a recording with the rule `%s`, error %i means that a batch is %s", (injected, errorCode, fate) => {
  const write = { fate: "maybe" } as WriteTry;
  inferFate(write, { injected, connection: {}, time: 0 } as Exchange, { errorCode, baseOffset: -1n } as WriteResponse);
  expect(write.fate).toBe(fate);
});

test("a retry counts if its client didn't hear the response to the first try", async () => {
  const { writes } = await producersOf((peer, script) => {
    peer.produce(1, { count: 3, latency: 2 }).send(2, "client", FIN | ACK);
    script.connect("p", { at: 4 }).produce(4, { count: 3, offset: 0 }).produce(5, { count: 3, offset: 0 });
  });
  expect(plainAll(writes.all.values())).toMatchObject([{ sent: 9, confirmed: 3 }]);
});

test("a request with two batches counts once", async () => {
  const request = {
    acks: 1,
    topicData: [{ name: "orders", partitionData: range(2).map((index) => ({ index, records: batch() })) }],
  };
  const { all } = await producersOf((peer) => peer.ask(1, "Produce", request, {}));
  expect(plainAll(all.values())).toMatchObject([{ requests: [1], records: 2 }]);
});

test("a response for another topic isn't the result of a try", async () => {
  const request = { acks: 1, topicData: [{ name: "orders", partitionData: [{ records: batch() }] }] };
  const response = { responses: [{ name: "clicks", partitionResponses: [{}] }] };
  const { lastEnded } = await producersOf((peer) => peer.ask(1, "Produce", request, response));
  expect(lastEnded).toMatchObject([{ heard: "unknown", fate: "maybe" }]);
});
