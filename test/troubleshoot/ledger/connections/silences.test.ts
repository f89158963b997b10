import { expect, test } from "vitest";
import { type Peer, range } from "../../diagnosis/script.ts";
import { ledgerOf, type Play, plain } from "../plain-facts.ts";

/** The last one is the silence at the end of the capture. */
async function silencesOf(play: Play): Promise<{ witnesses: object[] }[]> {
  const { all } = (await ledgerOf(play)).brokers.at("10.0.0.1:9092").silences;
  return all.map(({ end, witnesses }) => plain({ end, witnesses: [...witnesses.values()] }) as { witnesses: object[] });
}

test("a silence has the first request of each connection, and ends with the next response", async () => {
  const silences = await silencesOf((script) => {
    script.connect("a").metadata(1).ask(2, "Metadata", {}, {}, 4).ask(4, "Metadata", {}, {}, 3);
    script.connect("b").produce(3, { latency: null }).close(5);
  });
  expect(silences).toMatchObject([
    {
      end: 6,
      witnesses: [
        { due: 2, correlationId: 1, isEstablished: true, needsOthers: false, exchange: 3 },
        { due: 3, correlationId: 0, isEstablished: false, needsOthers: false, exchange: 2, gaveUp: 5 },
      ],
    },
    { witnesses: [] },
  ]);
});

test.each([
  [2, 1, 1],
  [2, 0.75, 0],
  [1, 9, 0],
])("%i connections that wait %d s make %i silences", async (connections, latency, count) => {
  const silences = await silencesOf((script) =>
    range(connections).map(() => script.connect("c").produce(1, { latency })),
  );
  expect(silences.slice(0, -1)).toHaveLength(count);
});

test.each<[string, (peer: Peer) => unknown, object]>([
  ["a long poll is due after its wait", (peer) => peer.ask(1, "Fetch", { maxWaitMs: 500 }, null), { due: 1.5 }],
  ["SyncGroup is never due", (peer) => peer.ask(1, "SyncGroup", {}, null), { due: Number.POSITIVE_INFINITY }],
  [
    "a request after SyncGroup is due at once",
    (peer) => peer.ask(1, "SyncGroup", {}, {}).produce(2, { latency: null }),
    { due: 2 },
  ],
  [
    "a request after a long poll that ended early is due at once",
    (peer) => peer.ask(1, "Fetch", { maxWaitMs: 9000 }, {}).produce(2, { latency: null }),
    { due: 2 },
  ],
  [
    "a request behind a long poll is due after that",
    (peer) =>
      peer.ask(1, "Metadata", {}, {}, 1).ask(1.5, "Fetch", { maxWaitMs: 4000 }, null).produce(3, { latency: null }),
    { due: 5.5 },
  ],
  [
    "a request is due after the pause of a quota",
    (peer) => peer.ask(1, "Metadata", {}, { throttleTimeMs: 3000 }).produce(2, { latency: null }),
    { due: 4 },
  ],
  [
    "a write with acks=all needs other brokers",
    (peer) => peer.produce(1, { acks: -1, latency: null }),
    { needsOthers: true, exchange: 1 },
  ],
])("%s", async (_, play, witness) => {
  expect(await silencesOf((script) => play(script.connect("c")))).toMatchObject([{ witnesses: [witness] }]);
});

test("a quota also delays the client's other connections", async () => {
  const silences = await silencesOf((script) => {
    script.connect("c").ask(1, "Metadata", {}, { throttleTimeMs: 3000 });
    script.connect("c").produce(2, { latency: null });
  });
  expect(silences).toMatchObject([{ end: 2, witnesses: [{ due: 4 }] }]);
});

test.each<[string, (peer: Peer) => unknown]>([
  ["the broker closes the connection", (peer) => peer.produce(2, { latency: null }).close(3, "broker")],
  ["the connection has a gap", (peer) => peer.lose(1).produce(2, { latency: null }).close(3)],
  ["it has acks=0", (peer) => peer.produce(2, { acks: 0, latency: null })],
])("a request is no witness if %s", async (_, play) => {
  expect(await silencesOf((script) => play(script.connect("c").metadata(0)))).toMatchObject([{ witnesses: [] }]);
});

test("a request is no witness if the broker goes on, and never responds to it", async () => {
  const silences = await silencesOf((script) => {
    script.connect("a").produce(1, { latency: 4 });
    script.connect("b").produce(2, { latency: null });
  });
  expect(silences[0]).toMatchObject({ witnesses: [{ due: 1 }] });
});

test("a silence has at most 20 witnesses", async () => {
  const [silence] = await silencesOf((script) => range(21).map(() => script.connect("c").produce(1, { latency: 2 })));
  expect(silence!.witnesses).toHaveLength(20);
});

test("the 10 longest silences are kept, the longest first", async () => {
  const seconds = [3, 1, 9, 5, 11, 7, 2, 10, 4, 8, 6];
  const silences = await silencesOf((script) => {
    for (const peer of [script.connect("a"), script.connect("b")])
      for (const [i, latency] of seconds.entries()) peer.produce(100 * i, { latency });
  });
  expect(silences.slice(0, -1)).toMatchObject(
    [411, 710, 209, 908, 507, 1006, 305, 804, 3, 602].map((end) => ({ end })),
  );
});
