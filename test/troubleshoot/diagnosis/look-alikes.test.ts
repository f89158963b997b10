// Traffic that looks like another incident, or like none.
import { expect, test } from "vitest";
import { beMember, every } from "./member.ts";
import { range, Script, stampAt } from "./script.ts";

function scriptOf(play: (script: Script) => void): Script {
  const script = new Script();
  play(script);
  return script;
}

test.each<[string, string, (script: Script) => void]>([
  [
    "two hosts share a client ID, and each has its own error",
    "problem not-authorized, problem persistent-error",
    (script) => {
      const producer = script.connect("rdkafka", { host: 100 });
      const other = script.connect("rdkafka", { host: 101 });
      for (const i of range(20)) {
        producer.produce(i, { topic: "payments", content: i, timestamp: stampAt(i), errorCode: i > 10 ? 87 : 0 });
        other.ask(i, "FindCoordinator", { key: "audit" }, { errorCode: 30 });
      }
    },
  ],
  [
    "a wasteful producer gives up a record",
    "problem tiny-batches, problem dropped-writes",
    (script) => {
      const producer = script.connect("p");
      producer.leaders(0, [1]);
      for (const i of range(3000))
        producer.produce(i / 150, {
          content: i,
          timestamp: stampAt(i / 150),
          latency: 0.003,
          errorCode: i === 500 ? 56 : 0,
        });
    },
  ],
  [
    "a single broker restarts with a shorter log",
    "problem lost-writes",
    (script) => {
      const producer = script.connect("p");
      producer.leaders(0, [1]);
      for (const i of range(5)) producer.produce(1 + i, { count: 10, content: i });
      const consumer = script.connect("c");
      consumer.read(6, 0, 50);
      producer.close(7, "broker");
      consumer.close(7, "broker");
      const restarted = script.connect("c2", { at: 10 });
      for (const at of every(0.5, 25, 10)) restarted.fetch(at, { offset: 30, end: 30, latency: 0.4 });
    },
  ],
  [
    "a topic is empty again",
    "note lost-writes",
    (script) => {
      const producer = script.connect("p");
      producer.leaders(0, [1]);
      for (const i of range(5)) producer.produce(1 + i, { count: 10, content: i });
      const consumer = script.connect("c");
      consumer.read(6, 0, 50);
      const restarted = script.connect("c2", { at: 10 });
      for (const at of every(0.5, 25, 10)) restarted.fetch(at, { offset: 0, end: 0, latency: 0.4 });
    },
  ],
  [
    "a mirror writes the same offsets, and the capture has no Metadata",
    "note lost-writes",
    (script) => {
      const producer = script.connect("app");
      for (const i of range(10)) producer.produce(i * 0.1, { count: 10, offset: 1000 + i * 10, content: i });
      const other = script.connect("mm", { broker: 50, host: 101 });
      other.produce(2, { count: 100, offset: 1050, content: 77 });
      script.until(30);
    },
  ],
  [
    "a job closes during a long poll",
    "nothing",
    (script) => {
      for (const i of range(3)) {
        const start = i * 60;
        const consumer = script.connect("job", { at: start });
        consumer.leaders(start, [1]);
        consumer.read(start + 0.1, i * 5, 5, { maxWaitMs: 5000 });
        consumer.ask(
          start + 0.2,
          "Fetch",
          {
            maxWaitMs: 5000,
            minBytes: 1,
            topics: [{ topic: "orders", partitions: [{ partition: 0, fetchOffset: BigInt(i * 5 + 5) }] }],
          },
          null,
        );
        consumer.close(start + 2.2);
      }
    },
  ],
  [
    "a member gets its partition back without a commit",
    "nothing",
    (script) => {
      const producer = script.connect("p");
      producer.leaders(0, [1]);
      for (const i of range(90)) producer.produce(i + 0.1);
      const first = script.connect("a");
      const firstMember = script.connect("a");
      const second = script.connect("b", { host: 101, at: 10 });
      const secondMember = script.connect("b", { host: 101, at: 10 });
      beMember(firstMember, { id: "a", until: 9.6 });
      for (const i of range(10)) first.read(i + 0.2, i, 1);
      firstMember.commit(9.5, 10);
      beMember(firstMember, { id: "a", generation: 2, from: 10, until: 17, partitions: [1] });
      beMember(secondMember, { id: "b", generation: 2, from: 10, until: 17 });
      for (const i of range(7)) second.read(10.2 + i, 10 + i, 1);
      secondMember.leave(17.5, "b");
      second.close(17.6);
      secondMember.close(17.6);
      beMember(firstMember, { id: "a", generation: 3, from: 18, until: 90, partitions: [0, 1] });
      first.read(18.2, 10, 9);
      for (let i = 19; i < 90; i++) {
        first.read(i + 0.2, i, 1);
        if (i % 10 === 9) firstMember.commit(i + 0.5, i + 1);
      }
    },
  ],
  [
    "the last commit of a consumer fails at its shutdown",
    "nothing",
    (script) => {
      const consumer = script.connect("c");
      const member = script.connect("c");
      const producer = script.connect("p");
      producer.leaders(0, [1]);
      beMember(member, { until: 9 });
      for (const i of range(10)) {
        producer.produce(i + 0.1);
        consumer.read(i + 0.2, i, 1);
        if (i < 9) member.commit(i + 0.3, i + 1);
      }
      member.commit(9.5, 10, { errorCode: 22 });
      member.leave(9.6, "m");
      member.close(9.7);
      consumer.close(9.7);
      script.until(30);
    },
  ],
  [
    "a consumer fetches from a follower that the capture lacks",
    "nothing",
    (script) => {
      const producer = script.connect("p");
      producer.leaders(0, [1], [1, 2, 3]);
      for (const i of range(25)) producer.produce(i + 0.1);
      const firstMember = script.connect("a");
      beMember(firstMember, { until: 25 });
      const first = script.connect("a");
      first.ask(
        0.5,
        "Fetch",
        { maxWaitMs: 500, rackId: "b", topics: [{ topic: "orders", partitions: [{ partition: 0, fetchOffset: 0n }] }] },
        {
          responses: [
            {
              topic: "orders",
              partitions: [{ partitionIndex: 0, highWatermark: 1n, lastStableOffset: 1n, preferredReadReplica: 2 }],
            },
          ],
        },
      );
    },
  ],
  [
    "a value comes again minutes after a slow response",
    "nothing",
    (script) => {
      const producer = script.connect("sensor");
      producer.leaders(0, [1]);
      for (const i of range(20))
        producer.produce(1 + i * 30, {
          content: i % 4,
          timestamp: stampAt(1 + i * 30),
          latency: i === 0 ? 1.2 : 0.005,
        });
    },
  ],
  [
    "a changelog has one key in several partitions",
    "nothing",
    (script) => {
      const producer = script.connect("app-StreamThread-1-producer");
      producer.metadata(0, {
        name: "app-stats-changelog",
        partitions: [0, 1, 2].map((partitionIndex) => ({ partitionIndex })),
      });
      for (const i of range(30))
        producer.produce(i, { topic: "app-stats-changelog", partition: i % 3, keys: ["count", "sum"], acks: -1 });
    },
  ],
  [
    "a producer stops after its batches were rejected",
    "problem dropped-writes",
    (script) => {
      const producer = script.connect("p");
      producer.leaders(0, [1]);
      for (const i of range(9))
        producer.produce(i, { content: i, count: 100, timestamp: stampAt(i), errorCode: i < 2 ? 0 : 56 });
      producer.close(9);
      script.until(60);
    },
  ],
  [
    "members keep joining again without leaving",
    "problem rebalance-storm",
    (script) => {
      const member = script.connect("c");
      const peer = script.connect("d");
      const producer = script.connect("p");
      producer.leaders(0, [1, 1]);
      for (const i of range(60)) {
        producer.produce(i * 2 + 0.1);
        beMember(member, { generation: i + 1, from: i * 2 + 0.5, waited: 0.5, until: i * 2 + 1 });
        beMember(peer, { id: "n", partitions: [1], generation: i + 1, from: i * 2 + 0.5, until: i * 2 + 1 });
      }
    },
  ],
  [
    "the only request waits for minutes",
    "note unanswered-requests",
    (script) => {
      const producer = script.connect("p");
      producer.leaders(0, [1]);
      for (const i of range(10)) producer.produce(i, { content: i });
      producer.produce(10, { latency: null, count: 50 });
      script.until(300);
    },
  ],
])("%s: %s", async (_, verdict, play) => expect(await scriptOf(play).verdict()).toBe(verdict));

test.each<[string, object, (script: Script) => void]>([
  [
    "other brokers lead partitions of the topic",
    { written: null, read: null, seen: { written: 20, read: 20 } },
    (script) => {
      const producer = script.connect("p");
      producer.leaders(0, [1, 2, 3]);
      const consumer = script.connect("c");
      beMember(script.connect("c"), { until: 30, partitions: [0, 1, 2] });
      for (const i of range(30)) {
        if (i < 10 || i >= 20) {
          producer.produce(i + 0.1, { offset: i });
          consumer.read(i + 0.2, i, 1);
        }
      }
      producer.produce(10.1, { errorCode: 6 });
      producer.leaders(10.2, [2, 2, 3], [1, 2, 3]);
      producer.leaders(19.9, [1, 2, 3]);
    },
  ],
  [
    "the leader moves to a broker that the capture lacks",
    { lag: null, seen: { lag: 5 } },
    (script) => {
      const producer = script.connect("p");
      producer.leaders(0, [1, 1], [1, 2]);
      const consumer = script.connect("c");
      const member = script.connect("c");
      beMember(member, { until: 60, partitions: [0, 1] });
      for (const i of range(10)) {
        producer.produce(i + 0.1);
        consumer.read(i + 0.2, i, 1);
        if (i < 5) member.commit(i + 0.3, i + 1);
      }
      producer.produce(11, { errorCode: 6 });
      producer.leaders(11.1, [2, 1], [1, 2]);
    },
  ],
  [
    "records with acks=0 come after the last end that was shown",
    { written: 600, lag: null },
    (script) => {
      const producer = script.connect("p");
      producer.leaders(0, [1]);
      const member = script.connect("c");
      beMember(member, { until: 60 });
      const consumer = script.connect("c");
      consumer.read(0.5, 0, 5, { end: 5 });
      member.commit(0.6, 5);
      for (const i of range(60)) producer.produce(i + 1, { count: 10, offset: 5 + i * 10, acks: 0, latency: null });
    },
  ],
  [
    "the high watermark falls below confirmed records",
    { written: 50, lost: null },
    (script) => {
      const producer = script.connect("p");
      producer.leaders(0, [1]);
      for (const i of range(5)) producer.produce(1 + i, { count: 10, content: i });
      const consumer = script.connect("c");
      consumer.read(6, 0, 50);
      producer.close(7, "broker");
      consumer.close(7, "broker");
      const restarted = script.connect("c2", { at: 10 });
      for (const at of every(0.5, 25, 10)) restarted.fetch(at, { offset: 30, end: 30, latency: 0.4 });
    },
  ],
])("a number is marked if %s", async (_, flow, play) =>
  expect((await scriptOf(play).report()).flows[0]).toMatchObject(flow),
);
