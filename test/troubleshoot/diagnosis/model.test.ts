// What the diagnosis makes of incomplete traffic, and how it recognizes libraries.
import { describe, expect, test } from "vitest";
import { assignment, command, limitsOf } from "../../../src/troubleshoot/advice/index.ts";
import { libraryNamed } from "../../../src/troubleshoot/advice/libraries.ts";
import { batch, type Peer, range, Script, spread } from "./script.ts";

function scriptOf(play: (app: Peer, script: Script) => unknown): Script {
  const script = new Script();
  play(script.connect("app"), script);
  return script;
}

describe("incomplete traffic", () => {
  test.each([
    [false, 0, "problem stuck-consumer"],
    [true, 1, "nothing"],
    [true, 0, "problem stuck-consumer"],
  ])(
    "a session leaves the offset out, bytes are lost: %j, and batches advance by %i: %s",
    async (isLost, step, verdict) => {
      const partitionsAt = (at: number) => [
        { highWatermark: 9n, lastStableOffset: 9n, records: batch({ offset: step * (at - 1) }) },
      ];
      const script = scriptOf((app) => {
        app.fetch(1, { offset: 0, end: 9, records: batch() });
        if (isLost) app.lose(1.5);
        for (const at of spread(5, 6, 2))
          app.ask(at, "Fetch", {}, { responses: [{ topic: "orders", partitions: partitionsAt(at) }] });
      });
      expect(await script.verdict()).toBe(verdict);
    },
  );

  test.each([49, -1])("the last stable offset %i of an old response doesn't end the wait at 50", async (stable) => {
    const script = scriptOf((app, script) => {
      for (const at of [0, 11]) app.fetch(at, { offset: 50, stable: 50, end: 60, isolationLevel: 1 });
      script.connect("other").fetch(5, { offset: 0, stable, end: 55 });
    });
    const { details, picture } = await script.finding();
    expect(details[0]).toBe(
      "The last stable offset of partition `orders-0` stayed at 50 for 11 s, while the end is at 60.",
    );
    expect(picture.lines[0]!.points.map(([, end]) => end)).toEqual([60, 60, 60]);
  });

  test("a commit of -1 isn't a position", async () => {
    const script = scriptOf((app) =>
      range(3).map((i) => app.fetch(10 * i, { offset: 1000 * i, end: 1000 * i }).commit(10 * i, -1)),
    );
    expect(await script.verdict()).toBe("nothing");
  });

  test("a member that is removed at the start of a capture counts once", async () => {
    const script = scriptOf((app) => {
      for (const at of range(3)) app.ask(at / 10, "Heartbeat", { groupId: "g", memberId: "a" }, { errorCode: 25 });
      app.join(0.5, "b", 2).ask(0.6, "Heartbeat", { groupId: "g", memberId: "b" }, { errorCode: 25 });
    });
    expect((await script.finding()).details).toEqual([
      "Client `app` (10.0.0.100) didn't send a heartbeat or rejoin in time, and the broker removed it twice.",
    ]);
  });

  test("an error of a group ends with a response for that group", async () => {
    const verdictAfter = (groupId: string): Promise<string> =>
      scriptOf((app) => {
        for (const at of spread(3, 11)) app.ask(at, "Heartbeat", { groupId: "g" }, { errorCode: 16 });
        app.ask(12, "Heartbeat", { groupId }, {});
      }).verdict();
    expect([await verdictAfter("g"), await verdictAfter("h")]).toEqual([
      "note persistent-error",
      "problem persistent-error",
    ]);
  });

  test("the errors of a client in several topics are added up", async () => {
    const { details } = await scriptOf((app) =>
      [..."abb"].map((name) => app.metadata(0, { name, errorCode: 29 })),
    ).finding();
    expect(details).toEqual([
      "Client `app` (10.0.0.100) got TOPIC_AUTHORIZATION_FAILED from Metadata twice. In all, `a` and `b` had 3 errors.",
    ]);
  });

  test("the same client ID on two hosts is two clients", async () => {
    const script = scriptOf((app, script) => [app.produce(0), script.connect("app", { host: 101 }).produce(1)]);
    expect((await script.report()).headline).toBe("No problems found on 1 broker, in 1.0 s of traffic from 2 clients");
  });

  test("writes with acks=0 count as work of a short connection", async () => {
    const script = scriptOf((_, script) => {
      for (const at of spread(10, 5)) script.connect("app", { at }).produce(at, { acks: 0, latency: null }).close(at);
    });
    expect(await script.verdict()).toBe("problem connection-churn");
  });
});

describe("latencies", () => {
  test("leave out long polls and the wait behind them, and keep their peaks", async () => {
    const script = scriptOf((app, script) => {
      const other = script.connect("other");
      for (const at of range(5)) app.ask(at, "Fetch", { maxWaitMs: 900 }, {}, 0.8).ask(at, "ListOffsets", {}, {}, 0.81);
      for (const peer of [app, other]) peer.ask(6, "ListOffsets", {}, {}, 0.01).produce(7, { latency: 4 });
      for (const at of spread(300, 900, 11.1)) other.ask(at, "ListOffsets", {}, {}, 0.01);
    });
    const { details, picture } = await script.finding();
    expect(details).toEqual([
      "From 22:13:27 UTC on, requests waited on 2 connections. The broker usually responds in 10 ms.",
    ]);
    expect(new Set(picture.lines[0]!.points.map(([, ms]) => Math.round(ms)))).toEqual(new Set([10, 4000]));
  });

  test.each([
    [4.1, "problem broker-stalled"],
    [3.9, "nothing"],
  ])("a broker that never responds again, with a last request at %f s: %s", async (last, verdict) => {
    const script = scriptOf((app, script) => {
      for (const peer of [app, script.connect("other")]) peer.produce(0).produce(1, { latency: null });
      app.produce(last, { latency: null });
      script.until(60);
    });
    expect(await script.verdict()).toBe(verdict);
  });
});

describe("libraries", () => {
  test.each([
    ["apache-kafka-java 4.1.0", null, "Java"],
    ["librdkafka 2.3.0", null, "librdkafka"],
    ["confluent-kafka-python 2.3.0", null, "librdkafka"],
    ["@platformatic/kafka 1.0", null, "platformatic"],
    ["kgo v1.22.3", null, "franz-go"],
    ["sarama 1.45", null, "Sarama"],
    [null, "kafka-python-producer-1", "kafka-python"],
    [null, "kafkajs", "kafkajs"],
    [null, "kgo", "franz-go"],
    [null, "sarama", "Sarama"],
    [null, null, undefined],
  ])("the software %j with the client ID %j is %s", (software, clientId, library) => {
    expect(libraryNamed(software, clientId)).toBe(library);
  });

  const ASYNCHRONOUS = "If the application waits for each record, send asynchronously.";
  test.each([
    ["app", ["ApiVersions", "Metadata"], "Pass many messages to one send()."],
    ["app", ["ApiVersions"], `Send many records in one call, or let the client collect them. ${ASYNCHRONOUS}`],
    ["app", ["Metadata"], `Send many records in one call, or let the client collect them. ${ASYNCHRONOUS}`],
    ["rdkafka", ["ApiVersions", "Metadata"], `Raise linger.ms. ${ASYNCHRONOUS}`],
  ] as const)("%s starts with the versions of kafkajs for %j: %s", async (clientId, apis, fix) => {
    const script = new Script();
    const app = script.connect(clientId);
    for (const api of apis) app.ask(0, api, {}, {});
    for (const at of spread(100, 1)) app.produce(at);
    expect((await script.finding()).fix).toBe(fix);
  });

  test("a setting is written in the language of its library", () => {
    const acks = { name: "acks", value: "-1" };
    expect([
      assignment("kafkajs", acks),
      assignment("platformatic", acks),
      assignment("Java", { name: "acks" }),
    ]).toEqual(["acks: -1", "acks: -1", "acks"]);
    expect(limitsOf({ above: "a", below: "b" })).toEqual(["above a", "below b"]);
    expect(limitsOf({ atMost: "a", atLeast: "b" })).toEqual(["at most a", "at least b"]);
  });

  test("a command has placeholders for what is unknown", () => {
    expect(command("allowTransactionalId", {})).toBe(
      "kafka-acls.sh --bootstrap-server HOST:PORT --add --allow-principal User:USER --operation OPERATION --transactional-id TRANSACTIONAL_ID",
    );
  });
});
