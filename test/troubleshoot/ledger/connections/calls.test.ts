import { describe, expect, test } from "vitest";
import { ACK, FIN } from "../../../traffic/capture/tcp-script.ts";
import { type Peer, range } from "../../diagnosis/script.ts";
import { ledgerOf, type Play, plainAll } from "../plain-facts.ts";
import { acknowledge, acquire } from "../reads/share-member.ts";

async function callsOf(play: Play, api?: string): Promise<object[]> {
  const { calls } = await ledgerOf(play);
  return plainAll([...calls.all.values()].filter((call) => call.api === (api ?? call.api)));
}

test("a call has the requests of one API from one client to one broker", async () => {
  const calls = await callsOf((script) => {
    script.connect("c").read(1, 0, 1).fetch(2, { offset: 1, end: 1, topic: "clicks" }).commit(3, 1);
    script.connect("c").ask(4, "Fetch", {}, {}, 0.125).ask(5, "Heartbeat", { groupId: "h" }, {});
    script.connect("c", { broker: 2 }).read(6, 0, 1);
  });
  expect(calls).toMatchObject([
    { api: "Fetch", broker: "10.0.0.1:9092", requests: [1, 2, 4], fruitful: 1, topic: "clicks", lastHeard: 4.125 },
    {
      api: "OffsetCommit",
      group: "g",
      topic: "orders",
      fruitful: 0,
      hangs: [],
      malformed: undefined,
      mistakes: undefined,
    },
    { api: "Heartbeat", group: "h", topic: undefined },
    { api: "Fetch", broker: "10.0.0.2:9092", requests: [6] },
  ]);
});

describe("a response", () => {
  const poll = { offset: 0, end: 0, maxWaitMs: 500 };

  test.each<[string, (peer: Peer) => unknown, object | undefined]>([
    [
      "is slow after 250 ms",
      (peer) => peer.produce(1, { latency: 0.25 }),
      { responses: [1.25], latencies: [[1.25, 250]], resent: 0 },
    ],
    ["isn't slow after 249 ms", (peer) => peer.produce(1, { latency: 0.249 }), undefined],
    [
      "is slow by what it takes beyond a long poll",
      (peer) => peer.fetch(1, { ...poll, latency: 1 }),
      { latencies: [[2, 500]] },
    ],
    [
      "is slow by what it takes after an earlier long poll",
      (peer) => peer.fetch(1, { ...poll, latency: 0.5 }).produce(1.25, { latency: 1 }),
      { latencies: [[2.25, 750]] },
    ],
    ["isn't slow if it waits for the group's leader", (peer) => peer.ask(1, "SyncGroup", {}, {}, 9), undefined],
    [
      "can be slow because TCP sent the request again",
      (peer) => peer.produce(1, { latency: 1 }).resend(1.5),
      { resent: 1 },
    ],
    [
      "isn't slow because of an earlier resend",
      (peer) => peer.produce(1, { latency: 0.125 }).resend(1.1).produce(2, { latency: 1 }),
      { resent: 0 },
    ],
  ])("%s", async (_, play, slow) => {
    expect((await callsOf((script) => play(script.connect("c")))).at(-1)).toMatchObject({ slow });
  });
});

describe("a hang", () => {
  const unanswered = { latency: null };

  test.each<[string, (peer: Peer) => unknown, object[]]>([
    [
      "ends when the client closes the connection",
      (peer) => peer.produce(4, unanswered).close(9),
      [{ since: 4, until: 9, allowedSeconds: 0, hasGivenUp: true, idleSeconds: 3, resends: 0, begunBytes: undefined }],
    ],
    [
      "ends at the close even if the response still comes",
      (peer) => peer.produce(4, { latency: 6 }).send(9, "client", FIN | ACK),
      [{ until: 9, hasGivenUp: true }],
    ],
    [
      "ends with the capture if the client doesn't close",
      (peer) => peer.produce(4, unanswered),
      [{ until: 60, hasGivenUp: false }],
    ],
    [
      "counts once for a connection",
      (peer) => peer.produce(4, unanswered).produce(5, unanswered).close(9),
      [{ since: 4 }],
    ],
    [
      "has the resends of its request",
      (peer) => peer.produce(4, unanswered).resend(5).resend(7).close(9),
      [{ resends: 2 }],
    ],
    [
      "doesn't have those of earlier requests",
      (peer) => peer.produce(2, { latency: 1 }).resend(2.5).produce(4, unanswered).close(9),
      [{ resends: 0 }],
    ],
    [
      "has the size of a response that has begun",
      (peer) => {
        peer.produce(4, unanswered).send(5, "broker", ACK, Buffer.from("00000060000000010000", "hex"));
        peer.close(9);
      },
      [{ begunBytes: 100, until: 9 }],
    ],
    [
      "has those of a write with acks=0 before it",
      (peer) =>
        peer
          .produce(2, { acks: 0, latency: null })
          .resend(2.5)
          .produce(3, { acks: 0, latency: null })
          .produce(4, unanswered)
          .close(9),
      [{ resends: 1 }],
    ],
    ["isn't a client that shuts down", (peer) => peer.produce(4, unanswered).close(4.09), []],
    ["isn't a close by the broker", (peer) => peer.produce(4, unanswered).close(9, "broker"), []],
    ["isn't a request with acks=0", (peer) => peer.produce(4, { acks: 0, latency: null }).close(9), []],
    ["can't be told from a gap", (peer) => peer.lose(2).produce(4, unanswered).close(9), []],
    [
      "is proven by a resend before a close by the broker",
      (peer) => peer.produce(4, unanswered).resend(5).close(9, "broker"),
      [{ resends: 1 }],
    ],
  ])("%s", async (_, play, hangs) => {
    const calls = await callsOf((script) => play(script.until(60).connect("c").metadata(1)), "Produce");
    expect(calls).toMatchObject([{ hangs, hangCount: hangs.length }]);
  });

  test.each([
    ["Fetch", 0.5],
    ["SyncGroup", Number.POSITIVE_INFINITY],
  ] as const)("of %s is allowed for %d s", async (api, allowedSeconds) => {
    const request = api === "Fetch" ? { maxWaitMs: 500 } : {};
    const calls = await callsOf((script) => script.connect("c").ask(1, api, request, null).close(9));
    expect(calls).toMatchObject([{ hangs: [{ allowedSeconds }] }]);
  });

  test("is kept if it is the first, or one of the last five", async () => {
    const calls = await callsOf((script) =>
      range(8).map((at) =>
        script
          .connect("c", { at })
          .produce(at, unanswered)
          .close(at + 0.5),
      ),
    );
    expect(calls).toMatchObject([{ hangCount: 8, hangs: [0, 3, 4, 5, 6, 7].map((since) => ({ since })) }]);
  });
});

test("a share fetch is fruitful if it acquires records, and an acknowledgement never is", async () => {
  const calls = await callsOf((script) =>
    acknowledge(acquire(acquire(script.connect("c"), 1, [[0, 1]]), 2, []), 3, [[0, 1, 1]]),
  );
  expect(calls).toMatchObject([{ fruitful: 1 }, { fruitful: 0 }]);
});
