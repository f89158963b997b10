import { describe, expect, test } from "vitest";
import { errorCodes } from "../../../../src/core/messages/index.ts";
import { ACK, FIN } from "../../../traffic/capture/tcp-script.ts";
import { type Peer, range, type Script, type Write } from "../../diagnosis/script.ts";
import { ledgerOf, plainAll } from "../plain-facts.ts";

type Row = [title: string, play: (peer: Peer, script: Script) => unknown, ...producers: object[]];

async function check(...[, play, ...expected]: Row): Promise<void> {
  const { producers } = await ledgerOf((script) => play(script.connect("p"), script));
  expect(plainAll(producers.transactions.all.values())).toMatchObject(expected);
}

const write = (peer: Peer, at: number, more: Write = {}): Peer =>
  peer.produce(at, { transactionalId: "t", count: 2, sequence: 2 * at, ...more });
const end = (
  peer: Peer,
  at: number,
  committed: boolean,
  response: object | null = {},
  more: object = {},
  latency = 0,
): Peer =>
  peer.ask(
    at,
    "EndTxn",
    { transactionalId: "t", producerId: 7n, producerEpoch: 0, committed, ...more },
    response,
    latency,
  );
const start = (peer: Peer, at: number, more: object = {}): Peer =>
  peer.ask(at, "InitProducerId", { transactionalId: "t", transactionTimeoutMs: 5000, ...more }, {});
const TIMED_OUT = { errorCode: errorCodes.REQUEST_TIMED_OUT };

describe("a transaction", () => {
  const is = (state: string, more: object = {}): object => ({ latest: { state, ...more } });

  test.each<Row>([
    [
      "has the records of its batches",
      (peer) => write(write(peer, 1), 2, { topic: "clicks" }),
      {
        client: "p",
        ...is("open", { isConfirmed: false, stored: { time: 1, exchange: 1, records: 4, topic: "orders" } }),
      },
    ],
    [
      "is committed",
      (peer) => end(write(peer, 1), 2, true),
      {
        committed: [2],
        aborted: [],
        abortedRecords: 0,
        ...is("committed", { isConfirmed: true, ending: { time: 2, exchange: 2 }, lastGap: -1 }),
      },
    ],
    [
      "is aborted",
      (peer) => end(write(peer, 1), 2, false),
      { aborted: [2], abortedRecords: 2, abortedTopic: "orders", ...is("aborted", { isConfirmed: false }) },
    ],
    [
      "is aborted once",
      (peer) => end(end(write(peer, 1), 2, false), 3, false),
      { abortedRecords: 2, ...is("aborted", { ending: { time: 2 } }) },
    ],
    [
      "can be aborted without stored records",
      (peer) => end(write(peer, 1, { errorCode: 87 }), 2, false),
      { abortedRecords: 0, abortedTopic: undefined },
    ],
    [
      "stays aborted after an empty commit",
      (peer) => end(end(write(peer, 1), 2, false), 3, true),
      is("aborted", { isConfirmed: false }),
    ],
    [
      "stays confirmed after an empty abort",
      (peer) => end(end(write(peer, 1), 2, true), 3, false),
      is("committed", { isConfirmed: true }),
    ],
    ["is aborted by a new producer", (peer) => start(write(peer, 1), 2), { aborted: [], ...is("aborted") }],
    [
      "stays open if its commit is refused",
      (peer) => end(write(peer, 1), 2, true, { errorCode: errorCodes.CONCURRENT_TRANSACTIONS }),
      { committed: [], ...is("open", { isConfirmed: false }) },
    ],
    [
      "may be committed without a response",
      (peer) => end(write(peer, 1), 2, true, null),
      is("maybe", { isConfirmed: false }),
    ],
    ["is committed by the retry", (peer) => end(end(write(peer, 1), 2, true, TIMED_OUT), 3, true), is("committed")],
    [
      "may still be committed after an abort",
      (peer) => end(end(write(peer, 1), 2, true, TIMED_OUT), 3, false),
      is("maybe"),
    ],
    ["stays open if an abort has no response", (peer) => end(write(peer, 1), 2, false, null), is("open")],
    [
      "isn't confirmed to a client that has left",
      (peer) => end(write(peer, 1), 2, true, {}, {}, 2).send(3, "client", FIN | ACK),
      is("committed", { isConfirmed: false }),
    ],
    [
      "knows of a gap before its end",
      (peer, script) => [end(write(peer, 1), 3, true), script.lose(2, "p")],
      is("committed", { lastGap: 2 }),
    ],
    [
      "is followed by a new one",
      (peer) => write(end(write(peer, 1), 2, true), 3),
      is("open", { stored: { time: 3, records: 2 } }),
    ],
    [
      "is replaced by a newer epoch",
      (peer) => write(write(peer, 1), 2, { epoch: 1 }),
      is("open", { producerEpoch: 1 }),
    ],
    [
      "is replaced by another producer ID",
      (peer) => write(write(peer, 1, { epoch: 1 }), 2, { producerId: 8 }),
      is("open", { producerId: 8 }),
    ],
    [
      "isn't replaced by a fenced producer",
      (peer) => write(write(peer, 1, { epoch: 1 }), 2),
      is("open", { producerEpoch: 1, stored: { records: 2 } }),
    ],
    ["needs an ID", (peer) => start(peer, 1, { transactionalId: null }).produce(2)],
  ])("%s", check);
});

describe("a transactional ID", () => {
  const fail = (peer: Peer, at: number): Peer => write(peer, at, { errorCode: errorCodes.INVALID_PRODUCER_EPOCH });

  test.each<Row>([
    [
      "has its last ten starts",
      (peer) => range(11).map((at) => start(peer, at)),
      { timeoutMs: 5000, client: undefined, starts: range(10).map((i) => ({ client: "p", time: i + 1 })) },
    ],
    [
      "doesn't start with a new epoch",
      (peer) => start(peer, 1, { producerId: 0n, producerEpoch: 0 }),
      { starts: [], timeoutMs: undefined },
    ],
    ["can start in an old version", (peer) => start(peer.speaks({ InitProducerId: 1 }), 1), { starts: [{ time: 1 }] }],
    [
      "is overdue at its first error after the timeout",
      (peer) => fail(fail(fail(write(start(peer, 0), 1), 6), 7), 8),
      { overdue: { seconds: 6 } },
    ],
    ["isn't overdue without a known timeout", (peer) => fail(write(peer, 1), 99), { overdue: undefined }],
    [
      "isn't overdue after the end",
      (peer) => end(end(write(start(peer, 0), 1), 2, true), 9, true, TIMED_OUT),
      { overdue: undefined },
    ],
    ["isn't overdue without an error", (peer) => write(write(start(peer, 0), 1), 9), { overdue: undefined }],
  ])("%s", check);
});

test("each partition has the first batch of the latest transaction", async () => {
  const { producers } = await ledgerOf((script) =>
    write(write(end(write(write(script.connect("p"), 1), 2, { partition: 1 }), 3, true), 4), 5),
  );
  expect(plainAll(producers.transactions.starts.values())).toMatchObject([
    { partition: "orders-0", offset: 2, exchange: 4 },
    { partition: "orders-1", offset: 0, exchange: 2 },
  ]);
});

test.each([{ producerEpoch: 1 }, { producerId: 8n }])(
  "the commit of another producer isn't that of the open transaction, which is over: %o",
  async (other) => {
    const { producers } = await ledgerOf((script) => end(write(script.connect("p"), 1), 2, true, {}, other));
    expect(plainAll(producers.transactions.starts.values())).toMatchObject([
      { producer: { latest: undefined }, transaction: { state: "open", isConfirmed: false, ending: undefined } },
    ]);
  },
);
