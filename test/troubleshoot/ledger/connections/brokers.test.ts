import { describe, expect, test } from "vitest";
import { ACK, SYN } from "../../../traffic/capture/tcp-script.ts";
import { range, type Script } from "../../diagnosis/script.ts";
import { ledgerOf, type Play, plain, plainAll } from "../plain-facts.ts";

const ADDRESS = "10.0.0.1:9092";

const brokerOf = async (play: Play): Promise<object | undefined> =>
  plain((await ledgerOf(play)).brokers.all.get(ADDRESS));

test("a broker has its last response and its last new connection", async () => {
  const broker = await brokerOf((script) => {
    script.connect("a").metadata(1).metadata(8);
    script.connect("b", { at: 5 }).ask(9, "Metadata", {}, null);
  });
  expect(broker).toMatchObject({ lastResponse: 8, lastAccepted: 5, hasWorked: false, speaksTls: false });
});

test("a broker's latencies leave out long polls, and the wait behind them", async () => {
  const { brokers } = await ledgerOf((script) =>
    script.connect("c").fetch(1, { offset: 0, end: 0, latency: 0.5 }).produce(1.25, { latency: 1 }),
  );
  const broker = brokers.at(ADDRESS);
  expect(plain(broker)).toMatchObject({ hasWorked: true, slowest: [[2.25, 750]] });
});

test("a broker has its last Metadata, and the clients that asked for a topic and got it", async () => {
  const broker = (
    await ledgerOf((script) => {
      script.connect("asker").metadata(1).metadata(2);
      script.connect("typo").metadata(3, { errorCode: 3 });
      const brokers = [
        { host: "::1", port: 1 },
        { host: "kafka", port: 2 },
      ];
      script.connect("monitor").ask(4, "Metadata", { topics: null }, { brokers, clusterId: "x".repeat(50) });
    })
  ).brokers.at(ADDRESS);
  expect(plain(broker.metadata)).toEqual({
    addresses: ["[::1]:1", "kafka:2"],
    clusterId: "x".repeat(40),
    exchange: 4,
    time: 4,
  });
  expect(Array.from(broker.askers, ([{ name }, { count }]) => [name, count])).toEqual([["asker", 2]]);
});

describe("an attempt to connect", () => {
  test("is refused by a reset, and the first 20 hosts are named", async () => {
    const broker = await brokerOf((script) => range(21).map((i) => script.refuse(i + 1, 1, 100 + i)));
    expect(broker).toMatchObject({
      refusals: range(21).map((i) => i + 1),
      refusedHosts: range(20).map((i) => `10.0.0.${100 + i}`),
      unanswered: [],
      failing: undefined,
    });
  });

  test.each([
    [4, undefined],
    [4.25, { refusals: [1], unanswered: [1], failing: undefined }],
  ])("counts as unanswered after more than 3 s: from 1 s to %d s", async (end, expected) => {
    const broker = await brokerOf((script) => script.until(end).socket()(1, "client", SYN));
    expect({ broker }).toMatchObject({ broker: expected });
  });
});

describe("an outage", () => {
  function outages(script: Script, ...spans: number[][]): void {
    const peer = script.connect("c").metadata(1);
    for (const times of spans) {
      for (const time of times) script.refuse(time, 1);
      peer.metadata(times.at(-1)! + 1);
    }
  }

  test("lasts while attempts fail after a response", async () => {
    const broker = await brokerOf((script) => {
      script.connect("c").metadata(1).produce(2, { latency: null }).close(3, "broker");
      script.refuse(4, 1);
    });
    expect(broker).toMatchObject({ failing: [3, 4], outage: undefined });
  });

  test("ends with a response, and the first of the longest is kept", async () => {
    const broker = await brokerOf((script) => outages(script, [2, 3], [10, 14], [20, 24], [30]));
    expect(broker).toMatchObject({ failing: undefined, outage: { attempts: [10, 14], end: 15, exchange: 3 } });
  });

  test.each<[string, Play]>([
    ["an idle close", (script) => script.connect("c").metadata(1).close(3, "broker")],
    ["a close by the client", (script) => script.connect("c").metadata(1).produce(2, { latency: null }).close(3)],
    [
      "a close after a gap",
      (script) => script.connect("c").metadata(1).lose(1).produce(2, { latency: null }).close(3, "broker"),
    ],
  ])("doesn't begin with %s", async (_, play) => {
    expect(await brokerOf(play)).toMatchObject({ failing: undefined });
  });
});

describe("TLS", () => {
  const HELLO = Buffer.concat([Buffer.from("1603010040" + "0100003c0303", "hex"), Buffer.alloc(58)]);
  const UNKNOWN_CA = Buffer.from("15030300020230", "hex");

  function greet(script: Script, at: number, reply: Buffer | undefined, by: "client" | "broker", host = 100): void {
    const peer = script.connect("c", { at, host });
    peer.send(at, "client", ACK, HELLO);
    if (reply) peer.send(at, "broker", ACK, reply);
    peer.close(at + 0.5, by);
  }

  test("doesn't fit a broker that closes without a reply", async () => {
    const broker = await brokerOf((script) => {
      greet(script, 1, undefined, "broker");
      greet(script, 2, undefined, "client");
      greet(script, 3, undefined, "broker", 101);
    });
    const mismatches = { "tls-client": { attempts: [1.5, 3.5], who: "10.0.0.100" }, "plain-client": undefined };
    expect(broker).toMatchObject({ speaksTls: false, mismatches });
  });

  test("is missing in a client that gets an alert", async () => {
    const broker = await brokerOf((script) => {
      const peer = script.connect("c").ask(1, "ApiVersions", {}, null);
      peer.send(1, "broker", ACK, Buffer.from("15030300020250", "hex"));
      peer.close(2, "broker");
    });
    expect(broker).toMatchObject({
      mismatches: { "tls-client": undefined, "plain-client": { attempts: [1], who: "c" } },
    });
  });

  test("handshakes are counted by their alert, with the first 20 hosts", async () => {
    const { brokers } = await ledgerOf((script) =>
      range(21).map((i) => greet(script, i, UNKNOWN_CA, "broker", 100 + i)),
    );
    const { rejections, speaksTls } = brokers.at(ADDRESS);
    expect(speaksTls).toBe(true);
    expect(plainAll(rejections.values())).toEqual([
      {
        by: "broker",
        alert: "unknown_ca",
        attempts: range(21).map((i) => i + 0.5),
        hosts: range(20).map((i) => `10.0.0.${100 + i}`),
      },
    ]);
  });
});

test("bytes that aren't messages are counted by their sender", async () => {
  const { brokers } = await ledgerOf((script) => {
    for (const [at, id, from] of [
      [1, "a", "client"],
      [2, "a", "client"],
      [3, "b", "client"],
      [4, "a", "broker"],
      [5, "b", "broker"],
    ] as const) {
      const peer = script.connect(id).metadata(at);
      peer.send(at + 0.5, from, ACK, Buffer.alloc(20, 0xff));
      peer.close(at + 0.75);
    }
  });
  expect(plainAll(brokers.at(ADDRESS).strays.values())).toMatchObject([
    { by: "client", client: "a", host: "10.0.0.100", connections: [1.5, 2.5], byteCount: 40 },
    { by: "client", client: "b", connections: [3.5], byteCount: 20 },
    { by: "broker", client: "a", connections: [4.5, 5.5], byteCount: 40 },
  ]);
});

test("addresses that only refuse take at most half of the room for brokers", async () => {
  const { brokers, overflows } = await ledgerOf((script) => {
    for (const broker of range(252)) script.refuse(1, broker);
    script.refuse(2, 0);
    script.connect("c", { at: 3, broker: 255 }).metadata(3);
  });
  expect([brokers.all.size, brokers.at("10.0.0.0:9092").refusals.count, overflows]).toEqual([251, 2, ["addresses"]]);
});
