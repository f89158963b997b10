// What findings say in cases that no recorded capture has.

import { describe, expect, test } from "vitest";
import { errorCodes } from "../../../src/core/messages/index.ts";
import { amountOf, duration, listed, times } from "../../../src/core/text/index.ts";
import { kwire } from "../../cli/run.ts";
import { ACK } from "../../traffic/capture/tcp-script.ts";
import { batch, type Peer, range, Script, START, spread } from "./script.ts";

/** Returns the only finding in the traffic of the client `app` and any others. */
function findingOf(play: (app: Peer, script: Script) => unknown) {
  const script = new Script();
  play(script.connect("app"), script);
  return script.finding();
}

test("numbers and lists read as people write them", () => {
  expect([9.94, 9.96, 179, 180, 630].map(duration)).toEqual(["9.9 s", "10 s", "179 s", "3 min", "11 min"]);
  expect([1, 2, 1000].map(times)).toEqual(["once", "twice", "1,000 times"]);
  expect([0, 1.2, 1999.6].map((value) => amountOf(value, "record"))).toEqual([
    "0 records",
    "1 record",
    "2,000 records",
  ]);
  expect(["aa", "ab", "abcd", "abcde"].map((names) => listed([...names, undefined]))).toEqual([
    "a",
    "a and b",
    "a, b, c and d",
    "a, b, c and 2 more",
  ]);
});

describe("errors", () => {
  test("the client with the most errors is named, and the others are counted", async () => {
    const { details, subjects } = await findingOf((app, script) => {
      for (const name of ["x", "y"]) script.connect(name).metadata(0, { errorCode: 3 });
      app.metadata(1, { errorCode: 3 }).metadata(2.1, { errorCode: 3 });
      script.connect("other").produce(0);
    });
    expect(details).toEqual([
      "Client `app` (10.0.0.100) got UNKNOWN_TOPIC_OR_PARTITION from Metadata twice in 1.1 s. 2 more clients got an error too.",
      "The topic existed earlier in the capture.",
    ]);
    expect(subjects).toEqual(["orders", "x", "y", "app"]);
  });

  test("a client without an ID is named by its host", async () => {
    const { details, fix } = await findingOf((_, script) => script.connect("").listOffsets(0, 29).listOffsets(0.9, 29));
    expect(details).toEqual(["The client at 10.0.0.100 got TOPIC_AUTHORIZATION_FAILED from ListOffsets twice."]);
    expect(fix).toBe("Add an ACL on the topic for the user that the client at 10.0.0.100 logs in as.");
  });

  test.each<[string, string[], (app: Peer) => unknown]>([
    ["topic `orders`", ["Write --topic orders"], (app) => app.produce(0, { errorCode: 29 })],
    ["topic `orders`", ["Read --topic orders"], (app) => app.fetch(0, { offset: 0, end: 0, errorCode: 29 })],
    ["group `g`", ["Read --group g"], (app) => app.ask(0, "Heartbeat", { groupId: "g" }, { errorCode: 30 })],
    ["group `g`", ["Read --group g"], (app) => app.join(0, "", -1, 0, { errorCode: 30 })],
    [
      "transactional ID `tx`",
      ["Write --transactional-id tx"],
      (app) => app.ask(0, "EndTxn", { transactionalId: "tx" }, { errorCode: 53 }),
    ],
    ["the cluster", ["IdempotentWrite --cluster"], (app) => app.ask(0, "InitProducerId", {}, { errorCode: 31 })],
    ["the cluster", ["OPERATION --cluster"], (app) => app.produce(0, { errorCode: 31 })],
    ["the delegation token", [], (app) => app.produce(0, { errorCode: 65 })],
  ])("%s needs the ACL %j", async (resource, acls, play) => {
    const { summary, commands } = await findingOf(play);
    expect(summary).toBe(`Client \`app\` isn't allowed to use ${resource}`);
    expect(commands.map((command) => command.split("--operation ")[1])).toEqual(acls);
  });

  test("an ACL that came later is mentioned", async () => {
    expect((await findingOf((app) => app.listOffsets(0, 29).listOffsets(1, 0))).details[1]).toBe(
      "Access was allowed later.",
    );
  });

  test.each([
    [33, "Choose one of the mechanisms in the response, with the equivalent of Java's sasl.mechanism."],
    [34, "Use the port of a listener with SASL, or turn SASL off in the client."],
  ])("a SaslHandshake with the error %i: %s", async (errorCode, fix) => {
    expect((await findingOf((app) => app.ask(0, "SaslHandshake", { mechanism: "PLAIN" }, { errorCode }))).fix).toBe(
      fix,
    );
  });

  test("a lasting error links to the page of its situation", async () => {
    expect(await findingOf((app) => spread(3, 12).map((at) => app.listOffsets(at, 6)))).toMatchObject({
      summary: "ListOffsets keeps failing with NOT_LEADER_OR_FOLLOWER for topic `orders`",
      page: "troubleshoot/leader-moved/",
      fix: expect.not.stringContaining("`"),
    });
  });

  test("closed connections name the broker", async () => {
    const finding = await findingOf((_, script) => {
      for (const at of spread(3, 12))
        script.connect("app", { at }).ask(at, "ApiVersions", {}, null).close(at, "broker");
    });
    expect(finding).toMatchObject({
      summary: "ApiVersions keeps failing with a closed connection at 10.0.0.1:9092",
      subjects: ["10.0.0.1:9092", "app"],
      page: "troubleshoot/persistent-error/",
      fix: expect.stringMatching(/^Read the broker's log/),
    });
  });

  test("all missing replicas are named", async () => {
    const partitions = [{ replicaNodes: [1, 2, 3], isrNodes: [1] }];
    const { fix } = await findingOf((app) => app.produce(0, { errorCode: 19 }).metadata(1, { partitions }));
    expect(fix).toMatch(/^Bring brokers 2 and 3 back\./);
  });

  test("replicas in sync aren't evidence", async () => {
    const partitions = [{ replicaNodes: [1, 2], isrNodes: [1, 2] }];
    const { fix } = await findingOf((app) => app.produce(0, { errorCode: 19 }).metadata(1, { partitions }));
    expect(fix).toMatch(/^A broker may be down or behind, or the topic may have too few replicas\./);
  });

  test("the largest rejected batch is named", async () => {
    const { details } = await findingOf((app) =>
      [900, 1500, 800].map((size) => app.produce(0, { size, errorCode: 10 })),
    );
    expect(details[1]).toBe("These records weren't stored. One batch had 1,500 bytes.");
  });
});

describe("causes", () => {
  const lasting = (app: Peer, errorCode: number) => spread(3, 12).map((at) => app.listOffsets(at, errorCode));
  const lag = (app: Peer) => range(3).map((i) => app.fetch(10 * i, { offset: i, end: 1000 * i }));
  const throttle = (app: Peer, count: number) =>
    range(count).map((at) => app.ask(at + 1, "ListOffsets", {}, { throttleTimeMs: 1100 }));
  const stick = (app: Peer) => range(9).map((at) => app.fetch(at, { offset: 0, end: 9, records: batch() }));
  const leave = (app: Peer) => range(2).map((i) => app.join(i, `m${i}`, i + 1).leave(i, `m${i}`, "timeout"));
  const churn = (script: Script) => {
    for (const at of spread(100, 4)) script.connect("app", { at }).produce(at, { topic: "events" }).close(at);
  };

  test.each<[string, (app: Peer, script: Script) => unknown]>([
    ["problem throttled", (app) => [lag(app), throttle(app, 2)]],
    ["problem consumer-lag, note throttled", (app) => [lag(app), throttle(app, 1)]],
    ["problem consumer-lag, problem throttled", (app, script) => [lag(app), throttle(script.connect("other"), 2)]],
    ["problem rebalance-storm", (app) => [lag(app), leave(app)]],
    ["problem rebalance-storm", (app, script) => [churn(script), leave(app)]],
    ["problem stuck-consumer", (app, script) => [churn(script), stick(app)]],
    ["problem connection-churn", (_, script) => churn(script)],
    ["problem unknown-topic", (app) => [lasting(app, 3), range(3).map((at) => app.metadata(at, { errorCode: 3 }))]],
    ["problem offset-reset", (app) => spread(3, 12).map((at) => app.fetch(at, { offset: 0, end: 9, errorCode: 1 }))],
    ["problem not-authorized", (app) => [lasting(app, 6), app.produce(0, { errorCode: 29 })]],
    ["problem not-enough-replicas", (app) => [lasting(app, 6), app.produce(0, { errorCode: 19 })]],
  ])("case %#: only a problem of the same client takes in its consequences: %s", async (verdict, play) => {
    const script = new Script();
    play(script.connect("app"), script);
    expect(await script.verdict()).toBe(verdict);
  });

  test("a chain of consequences is listed under its first cause", async () => {
    const { id, details } = await findingOf((app, script) => [stick(app), leave(app), churn(script)]);
    expect([id, details.slice(2)]).toEqual([
      "stuck-consumer",
      [
        "The repeated fetches got offset 0. The traffic doesn't show which record fails, if any.",
        "A program may also reread records on purpose, for example to reload a table. The traffic looks the same.",
        "As a result: Group `g` rebalanced once because client `app` keeps leaving it.",
        "As a result: Client `app` sends a request for every record.",
        "As a result: Client `app` connects again for every few requests.",
      ],
    ]);
  });
});

describe("consumers", () => {
  test.each([
    [
      [],
      "Client `app` can't read topic `orders`",
      ".",
      "The capture doesn't show whether that offset is before the start of the log, or beyond its end.",
    ],
    [
      [100, 101, 500],
      "Client `app` skipped 1 offset of topic `orders`",
      ", and went on at 101.",
      "That offset is before the start of the log, so its record was deleted.",
    ],
    [
      [40],
      "Client `app` went back 60 offsets of topic `orders`",
      ", and went on at 40.",
      "That offset is beyond the end. The topic may have been created again, its log truncated, or the offset is from another cluster.",
    ],
  ])("after an offset out of range, the offsets %j mean: %s", async (offsets, summary, rest, meaning) => {
    const finding = await findingOf((app) => {
      app.fetch(0, { offset: 100, end: 0, errorCode: 1 });
      for (const offset of offsets) app.fetch(1, { offset, end: offset });
    });
    expect(finding.summary).toBe(`${summary} because its offset was out of range`);
    expect(finding.details.slice(0, 2)).toEqual([
      `Client \`app\` (10.0.0.100) asked for offset 100 of partition 0${rest}`,
      meaning,
    ]);
  });

  test("the lag of all partitions is added up, and the worst one is drawn", async () => {
    const { summary, details, picture, commands } = await findingOf((app) => {
      for (const i of range(3)) {
        app.fetch(10 * i, { partition: 0, offset: 1000 * i, end: 5 + 4000 * i });
        app.fetch(10 * i, { partition: 1, offset: 2000 * i, end: 7 + 9000 * i });
      }
    });
    expect([summary, picture.title, commands]).toEqual([
      "Client `app` falls behind on topic `orders`",
      "Offsets of orders-1",
      [],
    ]);
    expect(details).toEqual([
      "The lag grew from 12 to 20,012 records in 20 s, on 2 partitions.",
      "Producers wrote 1,300 records per second, and client `app` handled 300.",
    ]);
  });

  test("a stuck consumer's other partitions are named", async () => {
    const { details } = await findingOf((app) => {
      for (const i of range(12)) app.fetch(i, { partition: i % 2, offset: 0, end: 9, records: batch() });
    });
    expect(details[1]).toBe(
      "The client rewinds partitions `orders-0` and `orders-1` together, without a commit that advances their offsets.",
    );
  });

  test("each rebalance adds its longest wait, and the first join doesn't count", async () => {
    const { details } = await findingOf((app, script) => {
      const other = script.connect("other").join(0, "o", 1, 6);
      for (const i of [1, 2]) {
        other.join(10 * i, "o", i + 1, 3);
        app.join(10 * i + 2, `m${i}`, i + 1, i === 1 ? 0.99 : 1.01).leave(10 * i + 5, `m${i}`, "timeout");
      }
    });
    expect(details).toEqual([
      'Client `app` (10.0.0.100) left twice: "timeout"',
      "Members waited 6.0 s for these rebalances.",
    ]);
  });

  test("a single timeout is named with the first 200 characters of its reason", async () => {
    const reason = "timeout".padEnd(200, ".");
    const { summary, details } = await findingOf((app) => {
      app.join(0, "a", 1).leave(1, "a", `${reason}x`);
    });
    expect(summary).toBe("Group `g` rebalanced once because client `app` timed out");
    expect(details).toEqual([`Client \`app\` (10.0.0.100) left once: "${reason}"`]);
  });

  test("a member that is removed half of the time counts as removed", async () => {
    const { details } = await findingOf((app) => {
      app.join(0, "a", 1).leave(1, "a", "timeout").join(2, "b", 2);
      app.ask(3, "Heartbeat", { groupId: "g", memberId: "b" }, { errorCode: 25 });
    });
    expect(details).toEqual([
      "Client `app` (10.0.0.100) didn't send a heartbeat or rejoin in time, and the broker removed it once.",
    ]);
  });

  test("a large group shows three departures and eight members, the worst first", async () => {
    const { summary, details, picture } = await findingOf((_, script) => {
      for (const i of range(10)) {
        const app = script.connect(`m${i}`).join(0, `${i}`, 1);
        for (const at of range(i < 5 ? 0 : i)) app.leave(at, `${i}`, "timeout").join(at, `${i}`, 1);
      }
    });
    expect(summary).toBe("Group `g` rebalanced once because clients `m9`, `m8`, `m7` and 2 more keep leaving it");
    expect(details).toHaveLength(3);
    expect(picture.lines.map(({ label }) => label).join(" ")).toBe("m9 m8 m7 m6 m0 m1 m2 m3");
  });
});

describe("producers", () => {
  const init = (app: Peer, at: number, producerId = -1n) =>
    app.ask(at, "InitProducerId", { transactionalId: "tx", transactionTimeoutMs: 60_000, producerId }, {});
  const LOST = "Client `app` has lost transactional ID `tx`";
  const TWO = "Two producers use transactional ID `tx`";

  test.each([
    ["other", 1.5, -1n, TWO],
    ["other", 0.5, -1n, LOST],
    ["other", 3.5, -1n, LOST],
    ["other", 2.5, 0n, LOST],
    ["app", 1.5, -1n, LOST],
    ["app", 2.5, -1n, TWO],
  ])("if %s starts at %f s with the producer ID %s: %s", async (name, at, producerId, summary) => {
    const finding = await findingOf((app, script) => {
      init(app, 1).produce(2, { transactionalId: "tx" }).produce(3, { transactionalId: "tx", errorCode: 47 });
      init(script.connect(name), at, producerId);
    });
    expect(finding.summary).toBe(summary);
    expect(finding.fix.includes("transaction.max.timeout.ms")).toBe(summary === LOST);
  });

  const write = (app: Peer, at: number, epoch: number, errorCode = 0) =>
    app.produce(at, { transactionalId: "tx", epoch, sequence: at, errorCode });

  test.each<[string, (app: Peer, other: Peer) => unknown, string]>([
    [
      "restarts, and then times out",
      (app) => [init(app, 3), write(app, 4, 1), write(app, 70, 1, 47)],
      "A transaction of client `app` timed out",
    ],
    [
      "takes over from another client again, and then times out",
      (app, other) => [init(other, 3), init(app, 4), write(app, 5, 2), write(app, 70, 2, 47)],
      "A transaction of client `app` timed out",
    ],
    ["is fenced after its timeout", (app, other) => [init(other, 70), write(app, 71, 0, 47)], TWO],
    [
      "is fenced by a rival whose transaction is overdue",
      (app, other) => [init(other, 3), write(other, 4, 1), write(app, 70, 0, 47)],
      TWO,
    ],
    [
      "is fenced by a rival with its client ID, which times out later",
      (app) => [init(app, 3), write(app, 4, 0, 47), write(app, 5, 1), write(app, 70, 1, 47)],
      TWO,
    ],
  ])("a producer that %s", async (_, play, summary) => {
    const finding = await findingOf((app, script) => play(write(init(app, 1), 2, 0), script.connect("other")));
    expect(finding.summary).toBe(summary);
  });

  test.each([
    [
      null,
      "Client `writer` (10.0.0.100) began the transaction with transactional ID `tx`, and no EndTxn in the capture has ended it.",
    ],
    [
      51,
      "Client `writer` (10.0.0.100) began the transaction with transactional ID `tx`, and no EndTxn in the capture has ended it.",
    ],
    [0, "The capture doesn't have the start of the transaction."],
  ])("after EndTxn with the error %j: %s", async (errorCode, detail) => {
    const finding = await findingOf((app, script) => {
      const writer = script.connect("writer");
      for (const offset of [5, 6]) writer.produce(0, { transactionalId: "tx", offset });
      if (errorCode !== null) writer.ask(1, "EndTxn", { transactionalId: "tx" }, { errorCode });
      for (const at of [0, 11]) app.fetch(at, { offset: 5, stable: 5, end: 7, isolationLevel: 1 });
    });
    expect(finding.details[1]).toBe(detail);
  });

  test.each([
    [1, "Client `app` wrote 3 records to topic `orders` more than once"],
    [2, "Client `app` may have written duplicates to topic `orders`"],
  ])("a consumer gets a batch like the first try, with the timestamp %i: %s", async (timestamp, summary) => {
    const write = { content: 1, count: 3 };
    const finding = await findingOf((app, script) => {
      app.produce(0, { content: 9 });
      app.produce(1, { ...write, errorCode: errorCodes.REQUEST_TIMED_OUT }).produce(2, { ...write, offset: 4 });
      const records = Buffer.concat([batch({ content: 9 }), batch({ ...write, timestamp, offset: 1 })]);
      script.connect("reader").fetch(3, { offset: 0, end: 7, records });
    });
    expect(finding.summary).toBe(summary);
  });

  test("at most five tries of a batch are followed", async () => {
    const { details } = await findingOf((app) =>
      range(7).map((i) => app.produce(2 * i, { content: 1, offset: i, latency: 1.1 })),
    );
    expect(details[1]).toBe("Partition 0 has the same batch at the offsets 0, 1, 2 and 2 more.");
  });

  test("a few larger batches make it nearly every record", async () => {
    const { summary } = await findingOf((app) => spread(100, 1).map((at) => app.produce(at, { count: at ? 1 : 2 })));
    expect(summary).toBe("Client `app` sends a request for nearly every record");
  });

  test("IDs that differ only in a number or a hash are one application", async () => {
    const { details } = await findingOf((_, script) => {
      for (const at of range(10))
        script
          .connect(`app-${"abcdef0123"[at]!.repeat(8)}`, { at })
          .produce(at)
          .close(at + at / 20);
    });
    expect(details).toEqual([
      "Client `app-aaaaaaaa` (10.0.0.100) and clients with similar IDs opened 10 connections in 9.0 s.",
    ]);
  });
});

describe("brokers", () => {
  test("pauses on two connections count once, and the longest one names the quota", async () => {
    const { details, fix } = await findingOf((app, script) => {
      const other = script.connect("app");
      app.ask(0, "Produce", { acks: 1 }, { throttleTimeMs: 2000 });
      other.ask(1, "Fetch", {}, { throttleTimeMs: 3000 });
      app
        .ask(2, "Produce", { acks: 1 }, { throttleTimeMs: 1000 })
        .ask(7, "Produce", { acks: 1 }, { throttleTimeMs: 1000 });
    });
    expect(details).toEqual([
      "Client `app` (10.0.0.100) was throttled 4 times, for up to 3,000 ms.",
      "The client had to pause for 4.0 s out of 7.0 s.",
    ]);
    expect(fix).toContain("consumer_byte_rate");
  });

  test("other requests fall under request_percentage", async () => {
    expect((await findingOf((app) => app.ask(0, "Heartbeat", {}, { throttleTimeMs: 2000 }))).fix).toContain(
      "request_percentage",
    );
  });

  test.each([
    [2, "twice"],
    [12, "10 times"],
  ])("of %i stalls, the longest is shown next to five other brokers", async (count, often) => {
    const { summary, details, picture } = await findingOf((app, script) => {
      for (const broker of range(7)) script.connect("app", { broker: broker + 2 }).produce(0);
      const peers = [app, ...range(24).map(() => script.connect("app"))];
      for (const peer of peers) {
        for (const _ of range(count + 1)) peer.ask(0, "ListOffsets", {}, {});
        for (const i of range(count)) peer.ask(10 + 10 * i, "ListOffsets", {}, {}, i === count - 1 ? 6 : 4);
      }
    });
    const clock = new Date((START + 10 * count) * 1000).toISOString().slice(11, 19);
    expect(summary).toBe("Broker 10.0.0.1:9092 stopped responding for 6.0 s");
    expect(details[0]).toContain(`From ${clock} UTC on, requests waited on 20 connections.`);
    expect(details[1]).toBe(`The broker stalled at least ${often}.`);
    expect(picture.lines.map(({ label }) => label)).toEqual(range(6).map((i) => `10.0.0.${i + 1}:9092`));
  });

  test("a broker that is down has the attempts of up to 20 hosts", async () => {
    const finding = await findingOf((app, script) => {
      app.produce(0);
      for (const host of range(21)) script.refuse(1, 1, 100 + host);
      script.until(5);
    });
    expect(finding).toMatchObject({
      summary: "Broker 10.0.0.1:9092 stopped accepting connections, and may still be down",
      details: [
        "21 attempts from 10.0.0.100, 10.0.0.101, 10.0.0.102 and 17 more failed, the last one 4.0 s before the capture ends.",
      ],
      page: "troubleshoot/broker-unreachable/",
    });
  });

  test("an address without any packet may be unreachable", async () => {
    expect(await findingOf((app) => range(5).map((at) => app.metadata(at, {}, "::1")))).toMatchObject({
      summary: "Clients may not be able to reach `[::1]:9092`, which a broker advertises",
      picture: { title: "Metadata requests" },
    });
  });

  const hello = Buffer.from(`160301002d010000290303${"11".repeat(32)}00000213010100`, "hex");

  test.each([
    ["client", 45, "Replace the broker's certificate."],
    ["broker", 44, "Replace the client's certificate."],
    ["client", 48, "Add the CA of the broker's certificate"],
    ["broker", 42, "Give the client a certificate"],
    ["broker", 70, "Check that both sides share a TLS version"],
  ] as const)("if the %s sends the alert %i: %s", async (by, alert, fix) => {
    const finding = await findingOf((_, script) => {
      for (const host of range(21)) {
        const peer = script.connect("", { host: 100 + host });
        peer.send(0, "client", ACK, hello);
        peer.send(0, by, ACK, Uint8Array.of(21, 3, 3, 0, 2, 2, alert));
        peer.close(0, by);
      }
    });
    expect(finding.fix.slice(0, fix.length)).toBe(fix);
    expect([finding.summary, finding.details[1]]).toEqual([
      by === "client"
        ? "A client rejects the TLS handshake of 10.0.0.1:9092"
        : "10.0.0.1:9092 rejects the TLS handshake of a client",
      "The clients are at 10.0.0.100, 10.0.0.101, 10.0.0.102 and 17 more.",
    ]);
  });

  test("a broker that has never responded may expect plain text", async () => {
    const { summary } = await findingOf((app) => {
      app.send(0, "client", ACK, hello);
      app.close(0, "broker");
    });
    expect(summary).toBe("A client uses TLS with 10.0.0.1:9092, which may expect plain text");
  });
});

test("a narrow terminal doesn't break the command for the evidence", async () => {
  const { stdout } = await kwire(["diagnose", "examples/rebalances.pcap.gz"], "", { columns: 40 });
  expect(stdout).toContain("  Evidence: kwire capture examples/rebalances.pcap.gz --tree 148\n");
});
