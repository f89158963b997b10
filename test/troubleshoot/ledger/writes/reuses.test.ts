import { describe, expect, test } from "vitest";
import { meaningOfReuse } from "../../../../src/troubleshoot/ledger/index.ts";
import { ACK, FIN } from "../../../traffic/capture/tcp-script.ts";
import { type Peer, range, type Script, type Write } from "../../diagnosis/script.ts";
import { ledgerOf, plain } from "../plain-facts.ts";

/** Writes 10 new records at an offset. */
const put = (peer: Peer, at: number, offset: number, more: Write = {}): Peer =>
  peer.produce(at, { offset, count: 10, content: 1000 * at + offset, ...more });

type Row = [title: string, play: (next: Peer, script: Script, old: Peer) => unknown, ...reuses: object[]];

/** Broker 1 has confirmed offsets 0 to 39 by second 4. The client's next connection goes to broker 2. */
async function check(...[, play, ...expected]: Row): Promise<void> {
  const ledger = await ledgerOf((script) => {
    const old = range(4).reduce((peer, i) => put(peer, i + 1, 10 * i), script.connect("p"));
    play(script.connect("p", { broker: 2 }), script, old);
  });
  const reuses = ledger.producers.writes.reuses.map((reuse) => ({
    ...plain(reuse),
    fate: meaningOfReuse(reuse, ledger),
  }));
  expect(reuses).toMatchObject(expected);
}

const waits = { latency: null };

describe("a reuse of offsets", () => {
  test.each<Row>([
    [
      "has the batches from the cut on",
      (next) => put(put(next, 10, 20), 11, 30),
      {
        partition: "orders-0",
        first: { start: 20 },
        last: { start: 30 },
        successor: { start: 20, sentAt: 10 },
        clients: ["p"],
        records: 20,
        isExact: true,
        isAdjacent: true,
        isFork: false,
        renewed: undefined,
        fate: "lost",
      },
    ],
    [
      "is a second one after another cut",
      (next, script) => [put(next, 10, 20), put(script.connect("p", { broker: 3 }), 11, 10)],
      { records: 20 },
      { records: 20, first: { start: 10 } },
    ],
    [
      "grows if the true successor was overtaken",
      (next, script) => [put(next, 10, 20, { latency: 2 }), put(script.connect("q", { broker: 2 }), 11, 30)],
      { records: 20, first: { start: 20 }, successor: { start: 20 }, isAdjacent: true, isExact: true },
    ],
    ["doesn't grow with a later batch", (next) => put(put(next, 10, 30), 11, 20), { records: 10 }, { records: 20 }],
    [
      "has ten of its clients",
      (next, script) => [range(11).map((i) => put(script.connect(`c${i}`), 5 + i / 8, 40 + 10 * i)), put(next, 10, 40)],
      { records: 110, clients: range(10).map((i) => `c${i}`) },
    ],
    [
      "doesn't count what its producer never heard of",
      (next, _, old) => [put(old, 5, 40, { latency: 2 }).send(6, "client", FIN | ACK), put(next, 10, 30)],
      { records: 10, last: { start: 30 } },
    ],
    [
      "isn't listed if nobody heard of its records",
      (next, _, old) => [put(old, 5, 40, { latency: 2 }).send(6, "client", FIN | ACK), put(next, 10, 40)],
    ],
    [
      "can begin in a gap below later batches",
      (next, _, old) => [put(old, 5, 60), put(next, 10, 40)],
      { records: 10, isAdjacent: true },
    ],
    [
      "doesn't begin in a gap with a batch that may be a retry",
      (next, _, old) => [put(old, 5, 60), put(next, 10, 40, { content: undefined })],
    ],
    [
      "doesn't begin in a gap with a batch that was overtaken",
      (next, _, old) => [put(old, 11, 60), put(next, 10, 40, { latency: 2 })],
    ],
    ["isn't a late response of the old log", (next, _, old) => [put(old, 5, 40, { latency: 9 }), put(next, 10, 40)]],
    [
      "isn't exact after a batch without an offset",
      (next, script) => [put(script.connect("q", { broker: 2 }), 8, 0, waits).close(9), put(next, 10, 30)],
      { isExact: false },
    ],
    [
      "isn't exact if a batch without an offset ends later",
      (next, script) => [put(script.connect("q", { broker: 2 }), 8, 0, waits).close(19), put(next, 10, 30)],
      { isExact: false },
    ],
    [
      "is exact if a batch without an offset was sent later",
      (next, script) => [put(script.connect("q", { broker: 2 }), 11, 0, waits).close(19), put(next, 10, 30)],
      { isExact: true },
    ],
    [
      "is exact if a batch without an offset went to the old leader",
      (next, script) => [put(script.connect("q"), 8, 0, waits).close(19), put(next, 10, 30)],
      { isExact: true },
    ],
    [
      "is exact after a batch that was rejected",
      (next) => put(put(next, 8, 0, { errorCode: 19 }), 10, 30),
      { isExact: true },
    ],
    [
      "isn't exact if a marker may be in between",
      (next, _, old) => [put(old, 5, 40, { transactionalId: "t" }), put(next, 10, 30)],
      { isExact: false },
    ],
    [
      "isn't exact if a retry shows an earlier successor",
      (next, script) => {
        put(script.connect("q", { broker: 2 }), 3, 0, { content: undefined, latency: null }).close(3.5);
        put(put(next, 100, 30, { latency: 0.5 }), 101, 20, { content: undefined });
      },
      { records: 20, isExact: false },
    ],
    [
      "is a fork if both brokers go on",
      (next, _, old) => [put(next, 10, 40), put(old, 11, 40)],
      { isFork: true, records: 0, first: { broker: "10.0.0.2:9092" }, fate: "unclear" },
    ],
    [
      "is one fork for 30 s",
      (next, _, old) => [put(next, 10, 30), put(old, 11, 40), put(next, 39, 40)],
      { isFork: true, records: 10 },
    ],
    [
      "is another fork after 30 s",
      (next, _, old) => [put(next, 10, 30), put(old, 40, 40)],
      { isFork: false },
      { isFork: true },
    ],
    [
      "is no fork after the old leader has resigned",
      (next, _, old) => [put(next, 10, 40), put(put(old, 11, 0, { errorCode: 6 }), 12, 40)],
      { isFork: false, records: 10 },
    ],
  ])("%s", check);
});

describe("the records of a reuse", () => {
  const inCluster = (peer: Peer, clusterId: string): Peer =>
    peer.ask(0, "Metadata", {}, { clusterId, topics: [{ name: "orders" }] });
  const other = (script: Script, broker: number): Peer => script.connect("q", { broker });

  test.each<Row>([
    ["are lost if the same broker has restarted", (_, script) => put(other(script, 1), 10, 20), { fate: "lost" }],
    ["are unclear on the same connection", (_, __, old) => put(old, 10, 20), { fate: "unclear" }],
    [
      "are unclear if another client uses another broker",
      (_, script) => put(other(script, 2), 10, 20),
      { fate: "unclear" },
    ],
    [
      "are lost if Metadata has both brokers",
      (_, script) => put(other(script, 2).leaders(0, [2], [1, 2]), 10, 20),
      { fate: "lost" },
    ],
    [
      "are unclear if Metadata has one broker",
      (_, script) => put(other(script, 2).leaders(0, [2]), 10, 20),
      { fate: "unclear" },
    ],
    [
      "aren't lost if two clusters have the topic",
      (next) => put(inCluster(inCluster(next, "a"), "b"), 10, 20),
      { fate: "deleted" },
    ],
    ["are unclear after a gap", (next, script) => [script.lose(4, "other", 2), put(next, 10, 20)], { fate: "unclear" }],
    [
      "are lost if the gap is at another broker",
      (next, script) => [script.lose(4), put(next, 10, 20)],
      { fate: "lost" },
    ],
    [
      "are lost if the gap was before them",
      (next, script) => [script.lose(3, "other", 2), put(next, 10, 20)],
      { fate: "lost" },
    ],
    [
      "are unclear if the cut isn't next to a known batch",
      (next, _, old) => [put(old, 5, 60), put(next, 10, 60)],
      { isAdjacent: false, fate: "unclear" },
    ],
    [
      "are unclear if batches without offsets could fill a new log",
      (next) => put(put(next, 9, 0, { ...waits, acks: 0 }), 10, 10),
      { fate: "unclear" },
    ],
    ["are unclear at offset 0", (next) => put(next, 10, 0), { records: 40, renewed: "orders-0", fate: "unclear" }],
  ])("%s", check);
});

describe("a batch in the hole of a merged range", () => {
  /** Offsets 0 to 9 and 20 to 29 are merged into one range. Both are confirmed at second 2. */
  async function partitionAfter(play: (peer: Peer) => unknown): Promise<object> {
    const { partitions, producers } = await ledgerOf((script) => {
      const peer = put(put(script.connect("p"), 2, 0), 2, 20);
      for (const i of range(511)) put(peer, 3, 30 + 10 * i);
      play(script.connect("q"));
    });
    return { isUnsure: partitions.all[0]!.hasUnsureRecords, cuts: producers.writes.reuses.length };
  }

  test.each<[string, (peer: Peer) => unknown, boolean, number]>([
    ["fills it if it was overtaken", (peer) => put(peer, 2, 10, { latency: 9 }), false, 0],
    ["is a cut if it was sent later", (peer) => put(peer, 9, 10), false, 1],
    [
      "may be either if it is idempotent",
      (peer) => put(put(peer, 8, 9000, { content: undefined }), 9, 10, { content: undefined, sequence: 10 }),
      true,
      0,
    ],
    ["is from an old log if it doesn't fit", (peer) => put(peer, 1, 10, { latency: 9, count: 11 }), true, 0],
    ["is from an old log if it is at the start of the range", (peer) => put(peer, 1, 0, { latency: 9 }), true, 0],
    ["is from an old log if it is at the end of the range", (peer) => put(peer, 1, 20, { latency: 9 }), true, 0],
    [
      "leaves no doubt if its client has left",
      (peer) => put(peer, 1, 0, { latency: 9 }).send(5, "client", FIN | ACK),
      false,
      0,
    ],
  ])("%s", async (_, play, isUnsure, cuts) => {
    expect(await partitionAfter(play)).toEqual({ isUnsure, cuts });
  });
});

test("the ledger says so if there are more than 1,000 reuses", async () => {
  const { producers, overflows } = await ledgerOf((script) =>
    range(1002).reduce((peer, at) => put(peer, at, 10), script.connect("p")),
  );
  expect([producers.writes.reuses.length, overflows]).toEqual([1000, ["partitions"]]);
});
