import { describe, expect, test } from "vitest";
import { type Peer, range } from "../../diagnosis/script.ts";
import { ledgerOf, type Play, plainAll } from "../plain-facts.ts";

const familiesOf = async (play: Play): Promise<object[]> =>
  plainAll((await ledgerOf(play)).connections.families.values());

describe("a family of clients", () => {
  test("has the IDs on one host that differ in their numbers", async () => {
    const ids = ["app-1", "app-22", "job-0123abcd-ef", "job-fedcba98", "other"];
    const families = await familiesOf((script) => {
      for (const id of ids) script.connect(id).metadata(1);
      script.connect("app-1", { host: 101 }).metadata(2);
    });
    expect(families).toMatchObject([
      { client: "app-1", isSeveral: true },
      { client: "job-0123abcd-ef", isSeveral: true },
      { client: "other", isSeveral: false },
      { client: "app-1", isSeveral: false },
    ]);
  });

  test("counts its connections, and the most that were open at once", async () => {
    const families = await familiesOf((script) => {
      script.connect("c").metadata(1).metadata(2).close(4);
      script.connect("c", { broker: 2 }).metadata(3).close(5);
      script.connect("c", { at: 6 }).metadata(6).close(7);
    });
    expect(families).toMatchObject([
      { opened: [1, 3, 6], mostOpen: 2, open: 0, brokers: ["10.0.0.1:9092", "10.0.0.2:9092"] },
    ]);
  });

  test("counts the producer IDs that it got", async () => {
    const families = await familiesOf((script) =>
      script
        .connect("c")
        .metadata(1)
        .ask(2, "InitProducerId", {}, {})
        .ask(3, "InitProducerId", {}, { errorCode: 14 })
        .ask(4, "InitProducerId", {}, {}),
    );
    expect(families).toMatchObject([{ producerIds: 2 }]);
  });
});

describe("an idle close", () => {
  test.each<[string, (peer: Peer) => unknown, object[]]>([
    [
      "is one by the broker after 2 s",
      (peer) => peer.close(3, "broker"),
      [{ broker: "10.0.0.1:9092", idleSeconds: 2, time: 3, exchange: 1 }],
    ],
    ["isn't one after less than 2 s", (peer) => peer.close(2.75, "broker"), []],
    ["isn't one by the client", (peer) => peer.close(9), []],
    ["isn't one while a request waits", (peer) => peer.produce(2, { latency: null }).close(9, "broker"), []],
    ["isn't one after a gap", (peer) => peer.lose(2).close(9, "broker"), []],
    [
      "can follow a request with acks=0",
      (peer) => peer.produce(2, { acks: 0, latency: null }).close(9, "broker"),
      [{ idleSeconds: 7, exchange: 2 }],
    ],
  ])("%s", async (_, play, idleCloses) => {
    expect(await familiesOf((script) => play(script.connect("c").metadata(1)))).toMatchObject([{ idleCloses }]);
  });

  test("is kept for the first 20 connections", async () => {
    const families = await familiesOf((script) =>
      range(21).map((i) =>
        script
          .connect("c")
          .metadata(1)
          .close(10 + i, "broker"),
      ),
    );
    expect(families).toMatchObject([{ idleCloses: range(20).map((i) => ({ time: 10 + i })) }]);
  });
});

describe("a brief connection", () => {
  const writes = (peer: Peer, count: number): Peer => range(count).reduce((own) => own.produce(1), peer);
  const read = { offset: 0, end: 0 };

  test.each<[string, (peer: Peer) => unknown, number[]]>([
    ["can have 5 Produce requests", (peer) => writes(peer, 5).metadata(2).close(9), [9]],
    ["can't have 6 Produce requests", (peer) => writes(peer, 6).close(9), []],
    ["can have acks=0", (peer) => peer.produce(1, { acks: 0, latency: null }).close(9), [9]],
    ["can have a Fetch request", (peer) => peer.fetch(1, read).close(9), [9]],
    ["can end during a long poll", (peer) => peer.fetch(1, read).ask(2, "Fetch", {}, null).close(9), [9]],
    ["needs a response", (peer) => peer.ask(2, "Fetch", {}, null).close(9), []],
    ["needs more than Metadata", (peer) => peer.metadata(1).close(9), []],
    ["has no error", (peer) => peer.produce(1, { errorCode: 6 }).produce(2).close(9), []],
    ["has no write without a response", (peer) => peer.produce(1).produce(2, { latency: null }).close(9), []],
    ["is closed by the client", (peer) => peer.produce(1).close(9, "broker"), []],
  ])("%s", async (_, play, brief) => {
    expect(await familiesOf((script) => play(script.connect("c")))).toMatchObject([{ brief }]);
  });

  test("begins a new round if it opens after the last round has ended", async () => {
    const families = await familiesOf((script) => {
      for (const [at, until] of [
        [1, 3],
        [2, 4],
        [3, 5],
        [6, 7],
      ] as const)
        script.connect("c", { at }).produce(at).close(until);
    });
    expect(families).toMatchObject([{ brief: [3, 4, 5, 7], rounds: 3, roundEnd: 7 }]);
  });
});
