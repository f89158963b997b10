import { describe, expect, test } from "vitest";
import { sumOf } from "../../../../src/core/collections/index.ts";
import { ACK, FIN } from "../../../traffic/capture/tcp-script.ts";
import { batch, type Peer, range, type Script, START, type Write } from "../../diagnosis/script.ts";
import { ledgerOf } from "../plain-facts.ts";

/** The times of its tries, the offsets at which it was seen, and the offset of its overtaker. */
type Troubled = [tries: number[], offsets?: number[], overtaker?: number];
type Row = [title: string, play: (peer: Peer, script: Script) => unknown, ...troubled: Troubled[]];

async function check(...[, play, ...expected]: Row): Promise<void> {
  const { deliveries } = (await ledgerOf((script) => play(script.connect("p"), script))).producers;
  const troubled = deliveries.troubled.map(({ tries, offsets, overtaker }) => [
    tries.map(({ sentAt }) => sentAt - START),
    [...offsets.keys()],
    overtaker?.offset,
  ]);
  expect(troubled).toEqual(expected.map(([tries, offsets = [], overtaker]) => [tries, offsets, overtaker]));
}

const [A, B] = [{ content: 1 }, { content: 2 }];
const fails = (write: Write): Write => ({ ...write, errorCode: 19 });
const timesOut = (write: Write): Write => ({ ...write, errorCode: 7 });
const waits = (write: Write): Write => ({ ...write, latency: null });

describe("without idempotence, a batch", () => {
  test.each<Row>([
    ["is forgotten once it is stored", (peer) => peer.produce(1, { ...A, latency: 0.75 })],
    ["is kept while it waits", (peer) => peer.produce(1, waits(A)), [[1]]],
    ["isn't followed with acks=0", (peer) => peer.produce(1, waits({ ...A, acks: 0 }))],
    ["is kept with its retry after an error", (peer) => peer.produce(1, fails(A)).produce(2, A), [[1, 2], [0]]],
    [
      "can have new timestamps in its retry",
      (peer) => peer.produce(1, timesOut(A)).produce(2, { ...A, timestamp: 9 }),
      [[1, 2], [0]],
    ],
    [
      "is over when its retry is stored",
      (peer) => peer.produce(1, fails(A)).produce(2, A).produce(3, A),
      [[1, 2], [0]],
    ],
    [
      "keeps its first four tries and the last",
      (peer) => range(7).map((at) => peer.produce(at, fails(A))),
      [[0, 1, 2, 3, 6]],
    ],
    [
      "isn't retried by another client",
      (peer, script) => [peer.produce(1, fails(A)), script.connect("q").produce(2, A)],
      [[1]],
    ],
    [
      "isn't retried by other records of the same time",
      (peer) => peer.produce(1, fails(A)).produce(2, fails({ ...B, count: 2 })),
      [[1]],
      [[2]],
    ],
    [
      "is retried on a new connection while it waits",
      (peer, script) => [peer.produce(1, { ...A, latency: 0.5 }), script.connect("p").produce(1.25, A)],
      [
        [1, 1.25],
        [0, 1],
      ],
    ],
    [
      "isn't retried on its own while it waits",
      (peer) => peer.produce(1, { ...A, latency: 0.5 }).produce(1.25, { ...A, latency: 0.5 }),
    ],
    [
      "can be retried 5 s after a late response",
      (peer) => peer.produce(1, { ...A, latency: 1 }).produce(7, A),
      [
        [1, 7],
        [0, 1],
      ],
    ],
    [
      "isn't retried after a late response by one equal record",
      (peer) =>
        peer
          .produce(1, { ...A, keys: [..."ab"], latency: 1 })
          .produce(2.5, { ...A, keys: [..."cb"], timestamp: 9 })
          .produce(9, B),
    ],
    ["isn't retried later", (peer) => peer.produce(1, { ...A, latency: 1 }).produce(7.25, A)],
    [
      "is retried after a close",
      (peer, script) => [peer.produce(1, waits(A)).close(2), script.connect("p", { at: 3 }).produce(3, A)],
      [[1, 3], [0]],
    ],
    [
      "that is repeated on purpose needs its timestamp for a retry",
      (peer) =>
        peer
          .produce(1, A)
          .produce(2, A)
          .produce(3, timesOut(A))
          .produce(4, { ...A, timestamp: 9 }),
      [[3], [], 2],
    ],
    [
      "is retried with that timestamp",
      (peer) => peer.produce(1, A).produce(2, A).produce(3, timesOut(A)).produce(4, A),
      [[3, 4], [2]],
    ],
    [
      "has no retry if it turns out to be repeated on purpose",
      (peer) =>
        peer
          .produce(1, timesOut(A))
          .produce(2, { ...A, timestamp: 9 })
          .produce(3, B)
          .produce(4, B),
      [[1], [], 0],
    ],
    [
      "gets its offset from a fetch",
      (peer, script) => [
        peer.produce(1, timesOut(A)),
        script.connect("c").fetch(2, { offset: 4, end: 5, records: batch({ ...A, offset: 4 }) }),
      ],
      [[1], [4]],
    ],
    [
      "doesn't get that of an equal batch that was confirmed",
      (peer, script) => [
        peer.produce(1, A).produce(2, A).produce(3, timesOut(A)),
        script.connect("c").fetch(4, { offset: 0, end: 2, records: batch({ ...A, offset: 0 }) }),
      ],
      [[3]],
    ],
    [
      "doesn't get that of other records, or of another time",
      (peer, script) => {
        const records = Buffer.concat([batch({ ...B, offset: 4 }), batch({ ...A, offset: 5, timestamp: 9 })]);
        peer.produce(1, timesOut(A));
        script.connect("c").fetch(2, { offset: 4, end: 6, records });
      },
      [[1]],
    ],
  ])("%s", check);
});

describe("with idempotence, a batch", () => {
  test.each<Row>([
    ["is forgotten after a late response", (peer) => peer.produce(1, { latency: 9 })],
    ["is forgotten when its retry is stored", (peer) => peer.produce(1, timesOut({})).produce(2, { timestamp: 9 })],
    ["is kept while its retry fails", (peer) => peer.produce(1, fails({})).produce(2, fails({})), [[1, 2]]],
    ["can get a new sequence number", (peer) => peer.produce(1, timesOut({ sequence: 5 })).produce(2, { epoch: 1 })],
    [
      "isn't retried by other records with the next sequence number",
      (peer) => peer.produce(1, fails({})).produce(2, fails({ sequence: 1, timestamp: 9, keys: ["b"] })),
      [[1]],
      [[2]],
    ],
    [
      "isn't retried by other records in another epoch",
      (peer) => peer.produce(1, fails({})).produce(2, fails({ epoch: 1, timestamp: 9, keys: ["b"] })),
      [[1]],
      [[2]],
    ],
    [
      "isn't retried by other records of another producer ID",
      (peer) =>
        peer.produce(1, fails({ producerId: 0 })).produce(2, fails({ producerId: 1, timestamp: 9, keys: ["b"] })),
      [[1]],
      [[2]],
    ],
  ])("%s", check);
});

describe("a batch that has failed", () => {
  test.each<Row>([
    [
      "is overtaken by the first later one of its producer",
      (peer) => peer.produce(1, fails(A)).produce(2, B).produce(3, { content: 3 }).produce(4, A),
      [[1, 4], [2], 0],
    ],
    [
      "isn't overtaken by another producer",
      (peer, script) => [peer.produce(1, fails(A)).produce(3, A), script.connect("q").produce(2, B)],
      [[1, 3], [0]],
    ],
    [
      "isn't overtaken once it is stored",
      (peer) => peer.produce(1, fails(A)).produce(2, A).produce(3, B),
      [[1, 2], [0]],
    ],
    [
      "isn't overtaken by the retry of an earlier one",
      (peer) => peer.produce(1, fails(A)).produce(2, fails(B)).produce(3, A),
      [[1, 3], [0]],
      [[2]],
    ],
  ])("%s", check);
});

const keysOf = (name: string, count: number): string[] => range(count).map((i) => `${name}-${i}`);

test.each([
  [100, false],
  [101, true],
])("%i failed batches of 1,000 records fill the list: %s", async (failed, isFull) => {
  const { deliveries } = (
    await ledgerOf((script) => {
      const peer = script.connect("p");
      for (const i of range(failed)) peer.produce(2, fails({ ...A, keys: keysOf(`${i}`, 1000) }));
    })
  ).producers;
  expect([sumOf(deliveries.troubled, ({ count }) => count), deliveries.isFull]).toEqual([100_000, isFull]);
});

test("a retry is found after thousands of other records", () =>
  check(
    "",
    (peer) => {
      peer.produce(1, fails(A));
      for (const i of range(2500)) peer.produce(2, { ...B, keys: keysOf(`${i}`, 2) });
      peer.produce(90, { ...A, timestamp: 90_000 });
    },
    [[1, 90], [5000], 0],
  ));

describe("a batch without idempotence", () => {
  const packed = (keys: string): Write => ({ ...A, keys: [...keys], isCompressed: true });

  test.each<Row>([
    [
      "can be compressed again with more records",
      (peer) => peer.produce(1, fails(packed("ab"))).produce(2, packed("abc")),
      [[1, 2], [0]],
    ],
    [
      "isn't other bytes with as many records",
      (peer) => peer.produce(1, fails(packed("ab"))).produce(2, packed("cd")),
      [[1], [], 0],
    ],
    [
      "is kept if its response comes just after the close",
      (peer) => peer.produce(1, { ...A, latency: 0.5 }).send(1.25, "client", FIN | ACK),
      [[1], [0]],
    ],
  ])("%s", check);
});
