import { describe, expect, test } from "vitest";
import { diagnose } from "../../../../src/public/traffic.ts";
import { packetsOf } from "../../../e2e/tools/wireshark/pcap.ts";
import { beMember, every } from "../member.ts";
import { batch, Peer, range, Script, stampAt, type Write } from "../script.ts";
import { NEAR, profileIn, sharesOf, timedPeer } from "./profile.ts";

/** Sends 200 requests, one every `step` seconds. */
function produce(peer: Peer, step: number, writeOf: (i: number) => Write): void {
  for (const i of range(200)) {
    const at = 1 + i * step;
    peer.produce(at, { count: 10, size: 1000, content: i, timestamp: stampAt(at) - 7, ...writeOf(i) });
  }
}

async function producing(connect: (script: Script) => Peer, step: number, writeOf: (i: number) => Write) {
  const script = new Script();
  produce(connect(script), step, writeOf);
  const profile = await profileIn(script, "app");
  return { shares: sharesOf(profile), ...profile.work[0]! };
}

describe("a producer that waits for each response", () => {
  test("on its host, the handshake divides the wait", async () => {
    expect(
      await producing(
        (script) => timedPeer(script, "app", 0.04),
        0.05,
        () => ({ latency: 0.049 }),
      ),
    ).toMatchObject({
      shares: { network: 80, broker: 18, itself: 2 },
      requests: 200,
      records: 2000,
      recordsPerMessage: 10,
      mostInFlight: 1,
      recordAgeMs: 7,
      roundTripMs: 40.01,
      limit: { by: "network" },
    });
  });

  test("on the broker, the network is in the pauses", async () => {
    expect(
      await producing(
        (script) => timedPeer(script, "app", NEAR, 0.04),
        0.05,
        () => ({ latency: 0.009 }),
      ),
    ).toMatchObject({ shares: { network: 80, broker: 18, itself: 2 }, roundTripMs: 40.01, limit: { by: "network" } });
  });

  test("on a local network, the broker limits it", async () => {
    expect(
      await producing(
        (script) => timedPeer(script, "app"),
        0.05,
        () => ({ latency: 0.049 }),
      ),
    ).toMatchObject({
      shares: { broker: 98, itself: 2 },
      limit: { by: "broker" },
    });
  });

  test("ACKs that only come with responses don't tell the network from the broker", async () => {
    const late = (script: Script) => new Peer("app", script.socket(), new Map());
    expect(await producing(late, 0.05, () => ({ latency: 0.049 }))).toMatchObject({
      shares: { networkOrBroker: 98, itself: 2 },
      roundTripMs: null,
      limit: { by: "networkOrBroker" },
    });
  });

  test("a handshake that takes no time, as in a copy, doesn't show the round trip", async () => {
    const { shares } = await producing(
      (script) => script.connect("app"),
      0.05,
      () => ({ latency: 0.049 }),
    );
    expect(shares).toEqual({ networkOrBroker: 98, itself: 2 });
  });

  test("large requests may wait for bandwidth", async () => {
    const { shares } = await producing(
      (script) => timedPeer(script, "app"),
      0.05,
      () => ({ latency: 0.049, size: 30_000 }),
    );
    expect(shares).toEqual({ networkOrBroker: 98, itself: 2 });
  });
});

/** A script confirms all bytes at once. This makes the client confirm only what it can have got after a round trip. */
function withLateAcks(capture: Buffer, seconds: number): Buffer {
  const packets = packetsOf(capture);
  const sent: { time: number; end: number }[] = [];
  for (const packet of packets) {
    const time = packet.readUInt32LE(0) + packet.readUInt32LE(4) / 1e6;
    if (packet.readUInt16BE(36) === 9092)
      sent.push({ time, end: packet.readUInt32BE(40) + Math.max(packet.length - 56, sent.length === 0 ? 1 : 0) });
    else if (packet.length > 56) packet.writeUInt32BE(sent.findLast((own) => own.time <= time - seconds)!.end, 44);
  }
  return Buffer.concat([capture.subarray(0, 24), ...packets]);
}

test.each([
  { acks: 1, step: 0.042, mostInFlight: 1, by: "network", ids: ["one-in-flight"] },
  { acks: 1, step: 0.03, mostInFlight: null, by: undefined, ids: [] },
  { acks: 1, step: 0.01, mostInFlight: null, by: undefined, ids: [] },
  { acks: 0, step: 0.042, mostInFlight: null, by: undefined, ids: [] },
  { acks: 0, step: 0.01, mostInFlight: null, by: undefined, ids: [] },
])("on the broker, 40 ms away, a request with acks=$acks every $step s", async ({ acks, step, ...expected }) => {
  const script = new Script();
  const peer = timedPeer(script, "app", NEAR, 0.04);
  for (const i of range(600))
    peer.produce(1 + i * step, {
      count: 10,
      size: 3000,
      content: i,
      timestamp: stampAt(1 + i * step) - 25,
      acks,
      latency: acks ? 0.001 : null,
    });
  const { findings, clients } = await diagnose(withLateAcks(Buffer.from(script.bytes()), 0.04));
  const { mostInFlight, limit } = clients![0]!.work[0]!;
  expect({ mostInFlight, by: limit?.by, ids: findings.map(({ id }) => id) }).toEqual(expected);
});

describe("one-in-flight", () => {
  test.each<[string, number, (i: number) => Write, string]>([
    ["busy 91 % of the time", 0.05, () => ({ latency: 0.0455 }), "note one-in-flight"],
    ["busy 89 % of the time", 0.05, () => ({ latency: 0.0445 }), "nothing"],
    ["for less than 5 s", 0.024, () => ({ latency: 0.0235 }), "nothing"],
    ["with two requests in flight", 0.05, () => ({ latency: 0.07 }), "nothing"],
    [
      "with whatever has come in",
      0.05,
      (i) => ({ latency: 0.049, count: 10 + (i % 3), size: 1000 + 100 * (i % 3) }),
      "nothing",
    ],
    [
      "with full batches of unequal records",
      0.05,
      (i) => ({ latency: 0.049, count: 10 + (i % 3) }),
      "note one-in-flight",
    ],
    ["with large requests", 0.05, () => ({ latency: 0.049, size: 101_000 }), "nothing"],
    ["with one record each", 0.04, () => ({ latency: 0.039, count: 1 }), "problem tiny-batches"],
    ["with slow responses", 0.3, () => ({ latency: 0.299 }), "note slow-responses"],
  ])("a producer %s", async (_, step, writeOf, verdict) => {
    const script = new Script();
    produce(script.connect("app"), step, writeOf);
    expect(await script.verdict()).toBe(verdict);
  });

  test.each([
    ["sarama", "Raise Producer.Flush.MaxMessages, or Net.MaxOpenRequests (since Sarama 1.31"],
    ["aiokafka-producer-1", "Raise max_batch_size."],
    ["kafkajs", "Pass many messages to one send()."],
    ["app", "Raise the equivalent of Java's batch.size"],
    ["app", "max.in.flight.requests.per.connection (its default of 5 is the maximum with idempotence)"],
  ])("the fix for %s", async (clientId, fix) => {
    const script = new Script();
    produce(script.connect(clientId), 0.05, () => ({ latency: 0.049 }));
    expect((await script.finding()).fix).toContain(fix);
  });
});

describe("a consumer", () => {
  async function consuming(step: number, latency: number, backlog: number) {
    const script = new Script();
    const peer = timedPeer(script, "app");
    for (const i of range(100)) peer.read(1 + i * step, 10 * i, 10, { latency, end: 10 * i + 10 + backlog });
    const profile = await profileIn(script, "app");
    return [sharesOf(profile), profile.work[0]!.limit?.by];
  }

  test("in long polls isn't limited", async () => {
    expect(await consuming(0.2, 0.2, 0)).toEqual([{ records: 100 }, undefined]);
  });

  test("that pauses but gets all there is isn't limited", async () => {
    expect(await consuming(0.2, 0.02, 0)).toEqual([{ records: 10, itself: 90 }, undefined]);
  });

  test("that pauses while more records are ready limits itself", async () => {
    expect(await consuming(0.2, 0.02, 500)).toEqual([{ broker: 10, itself: 90 }, "itself"]);
  });

  test("that waits for records that are ready is limited by the broker", async () => {
    expect(await consuming(0.2, 0.2, 500)).toEqual([{ broker: 99, records: 1 }, "broker"]);
  });

  test("long polls at another broker don't hide its pauses", async () => {
    const script = new Script();
    const [busy, quiet] = [script.connect("app"), script.connect("app", { broker: 2 })];
    for (const i of range(41)) quiet.fetch(i / 2, { partition: 1, offset: 0, end: 0, latency: 0.5 });
    for (const i of range(21)) busy.fetch(i, { offset: i, end: 900, records: batch({ offset: i }) });
    const profile = await profileIn(script, "app");
    expect([sharesOf(profile), profile.work[0]!.limit?.by]).toEqual([{ itself: 98, records: 2 }, "itself"]);
  });

  test("that fetches during a rebalance doesn't wait for its group", async () => {
    const script = new Script();
    const [fetcher, member] = [script.connect("app"), script.connect("app")];
    beMember(member, { until: 9 });
    beMember(member, { generation: 2, from: 30, waited: 20, until: 40 });
    for (const [i, at] of every(0.1, 40, 0.1).entries()) fetcher.read(at, 10 * i, 10, { latency: 0.099 });
    const profile = await profileIn(script, "app");
    expect([sharesOf(profile), profile.work[0]!.limit]).toEqual([{ records: 99, itself: 1 }, null]);
  });

  test.each([
    [3, undefined],
    [12, "rebalance"],
  ])("that waits %d s for its group is limited by %s", async (waited, by) => {
    const script = new Script();
    beMember(script.connect("app"), { from: waited, waited, until: waited + 4 });
    script.connect("app").read(waited, 0, 1, { latency: 0.5 });
    const [work] = (await profileIn(script, "app")).work;
    expect([work!.time!.rebalance, work!.limit?.by]).toEqual([waited, by]);
  });
});

test("a capture without responses doesn't show where the time goes", async () => {
  const script = new Script();
  const peer = script.connect("app").lose(0);
  produce(peer, 0.05, () => ({ latency: null }));
  expect((await profileIn(script, "app")).work).toMatchObject([{ time: null, limit: null, mostInFlight: null }]);
});
