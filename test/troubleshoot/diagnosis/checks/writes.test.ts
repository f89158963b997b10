// The checks in checks/writes, just below and just above their thresholds.
import { describe, expect, test } from "vitest";
import { errorCodes } from "../../../../src/core/messages/index.ts";
import { batch, range, Script, spread, type Write } from "../script.ts";
import { verdicts } from "../verdicts.ts";

test("other records of the same millisecond aren't the retry of a rejected batch", async () => {
  const script = new Script();
  const app = script.connect("app").produce(1, { content: 1, errorCode: errorCodes.NOT_LEADER_OR_FOLLOWER });
  app
    .produce(2, { content: 2, errorCode: errorCodes.NOT_LEADER_OR_FOLLOWER })
    .produce(3, { content: 1 })
    .produce(4, { content: 2 });
  const records = Buffer.concat([batch({ content: 1, offset: 0 }), batch({ content: 2, offset: 1 })]);
  script.connect("reader").fetch(5, { offset: 0, end: 2, records });
  expect(await script.verdict()).toBe("nothing");
});

describe("duplicates", () => {
  const problem = "problem duplicates";
  const timedOut = { errorCode: errorCodes.REQUEST_TIMED_OUT };
  verdicts(
    {
      first: timedOut as Write,
      retry: {} as Write,
      closer: "" as "" | "client" | "broker",
      by: "app",
      gapOf: "",
      before: [] as number[],
    },
    (script, { first, retry, closer, by, before, gapOf }) => {
      if (gapOf) script.lose(2, gapOf, 1);
      const app = script.connect("app");
      for (const content of before) app.produce(0, { content });
      app.produce(1, { content: 1, ...first });
      if (closer) app.close(2.5, closer);
      const again = closer || by !== "app" ? script.connect(by, { at: 3 }) : app;
      again.produce(3, { content: 1, offset: before.length + 1, ...retry });
    },
    [
      [
        {},
        problem,
        [
          "Client `app` may have written duplicates to topic `orders`",
          "Client `app` (10.0.0.100) sent 1 record again without a producer ID, because it got no confirmation for the first try.",
          "Turn idempotence on in client `app`, if its library has it. It needs acks=all.",
        ],
      ],
      [{ first: { errorCode: errorCodes.NOT_ENOUGH_REPLICAS_AFTER_APPEND } }, `${problem}, note not-enough-replicas`],
      [{ first: { errorCode: errorCodes.NOT_LEADER_OR_FOLLOWER } }, "nothing"],
      [{ first: { latency: null }, closer: "client" }, problem],
      [{ first: { latency: null }, closer: "broker" }, "note duplicates"],
      [{ first: { latency: null }, closer: "client", gapOf: "app" }, "note duplicates"],
      [{ first: { latency: null }, closer: "client", gapOf: "other" }, problem],
      [{ gapOf: "app" }, problem],
      [{ first: { latency: 0.99 } }, "nothing"],
      [{ first: { latency: 1.01 } }, problem],
      [{ first: { ...timedOut, content: undefined }, retry: { content: undefined } }, "nothing"],
      [{ retry: { content: 2 } }, "nothing"],
      [{ retry: { partition: 1 } }, "nothing"],
      [{ retry: timedOut }, "nothing"],
      [{ by: "other" }, "nothing"],
      // A retry can have a new timestamp. It counts unless the partition gets equal records on purpose.
      [{ retry: { timestamp: 2 } }, problem],
      [{ retry: { timestamp: 2 }, before: [2, 3] }, problem],
      [{ retry: { timestamp: 2 }, before: [2, 2] }, "nothing"],
    ],
  );
});

describe("lost-writes: offsets are given out again", () => {
  verdicts(
    { again: 6, count: 3, broker: 2, gapOf: "" },
    (script, { again, count, broker, gapOf }) => {
      const app = script.connect("app").produce(0, { content: 1, offset: 5 }).produce(1, { content: 2, count });
      if (gapOf) script.lose(2, gapOf, 2);
      (broker === 1 ? app : script.connect("app", { broker })).produce(3, { content: 3, offset: again });
    },
    [
      [
        {},
        "problem lost-writes",
        [
          "3 confirmed records of topic `orders` are lost",
          "Broker 10.0.0.1:9092 confirmed offsets 6 to 8 of partition 0 to client `app`, with acks=1.",
          "Later, broker 10.0.0.2:9092 gave the same offsets to other records.",
          "Set the equivalent of Java's acks=all in client `app`, and min.insync.replicas=2 on the topic. Use 3 replicas.",
        ],
      ],
      // A log is truncated between two batches.
      [{ again: 8 }, "note lost-writes"],
      [{ count: 1 }, "problem lost-writes", ["1 confirmed record of topic `orders` is lost"]],
      [{ again: 9 }, "nothing"],
      // The topic may have been created again.
      [{ broker: 1 }, "note lost-writes"],
      [{ gapOf: "other" }, "note lost-writes"],
    ],
  );
});

describe("lost-writes and slow-replica: the high watermark stays below confirmed records", () => {
  verdicts(
    { seconds: 5.1, broker: 2, acks: 1, end: 5, gapOf: "", goesOn: false },
    (script, { seconds, broker, acks, end, gapOf, goesOn }) => {
      const app = script.connect("app").produce(1, { offset: 5, count: 3, acks });
      const reader = script.connect("reader", { broker });
      for (const at of [2, 2 + seconds]) reader.fetch(at, { offset: end, end });
      if (gapOf) script.lose(1.5, gapOf);
      if (goesOn) app.produce(4, { content: 1 });
    },
    [
      [
        {},
        "problem lost-writes",
        [
          "Confirmed records of topic `orders` are probably lost",
          "Broker 10.0.0.1:9092 confirmed offsets up to 7 of partition 0 to client `app`.",
          "The high watermark at broker 10.0.0.2:9092 stayed at 5 for 5.1 s.",
          "Set the equivalent of Java's acks=all in client `app`, and min.insync.replicas=2 on the topic.",
        ],
      ],
      [{ seconds: 4.9 }, "nothing"],
      [{ end: 8 }, "nothing"],
      [{ end: 0 }, "note lost-writes"],
      [{ gapOf: "other" }, "note lost-writes"],
      // The reader is at a mirror.
      [{ goesOn: true }, "nothing"],
      [
        { broker: 1 },
        "problem slow-replica",
        ["Consumers can't read new records of topic `orders`, because a follower is behind"],
      ],
      [{ broker: 1, seconds: 4.9 }, "nothing"],
      [{ broker: 1, acks: -1 }, "problem lost-writes"],
    ],
  );
});

describe("dropped-writes: a failed batch isn't sent again", () => {
  const problem = "problem dropped-writes";
  verdicts(
    {
      errorCode: errorCodes.CORRUPT_MESSAGE as number,
      seconds: 2.1,
      retries: false,
      skips: 0,
      gapOf: "",
      leaders: [1],
    },
    (script, { errorCode, seconds, retries, skips, gapOf, leaders }) => {
      const app = script.connect("app").leaders(0, leaders).produce(0, { content: 1, timestamp: 1 });
      app.produce(1, { content: 2, timestamp: 2, count: 3, errorCode });
      if (retries) app.produce(1.1, { content: 2, timestamp: 2, count: 3 });
      app.produce(1 + seconds, { content: 3, timestamp: 3, offset: retries ? 4 : 1 + skips });
      if (gapOf) script.lose(2, gapOf);
    },
    [
      [
        {},
        problem,
        [
          "Client `app` gave up 3 records for topic `orders`",
          "A Produce request failed with CORRUPT_MESSAGE. Client `app` (10.0.0.100) then sent newer records, without resending the failed records.",
          "Let client `app` retry. If it already retries, let it retry for longer. If a record still fails, handle the error that the producer reports.",
        ],
      ],
      [{ seconds: 1.9 }, "nothing"],
      [{ retries: true }, "nothing"],
      [{ gapOf: "app" }, "nothing"],
      [{ gapOf: "other" }, problem],
      [{ leaders: [1, 1] }, problem],
      // The retry may have gone to a broker that isn't in the capture.
      [{ leaders: [1, 2] }, "note dropped-writes"],
      [{ errorCode: errorCodes.REQUEST_TIMED_OUT }, problem],
      [{ errorCode: errorCodes.REQUEST_TIMED_OUT, skips: 3 }, "nothing"],
      [{ errorCode: errorCodes.NOT_LEADER_OR_FOLLOWER, skips: 3 }, "nothing"],
    ],
  );
});

describe("dropped-writes: the log grows by less than is sent with acks=0", () => {
  verdicts(
    { growth: 39, lookAt: 7.1, gapOf: "" },
    (script, { growth, lookAt, gapOf }) => {
      if (gapOf) script.lose(1, gapOf);
      const app = script.connect("app");
      for (const at of spread(5, 5, 1)) app.produce(at, { count: 10, acks: 0, latency: null });
      script.connect("reader").fetch(0, { offset: 0, end: 0 }).fetch(lookAt, { offset: growth, end: growth });
    },
    [
      [
        {},
        "problem dropped-writes",
        [
          "At least 1 record of client `app` didn't get into topic `orders`",
          "Client `app` (10.0.0.100) sent at least 40 records to partition 0 in 7.1 s, but the log grew by 39.",
          "With acks=0, a broker doesn't report errors. It only closes the connection.",
          "Set the equivalent of Java's acks=all in client `app`, so that it gets the error.",
        ],
      ],
      [{ growth: 40 }, "nothing"],
      // A missing request only makes the loss larger.
      [{ gapOf: "app" }, "problem dropped-writes"],
      [{ lookAt: 6.9 }, "nothing"],
    ],
  );
});

describe("reordered-writes", () => {
  verdicts(
    { retryAt: 1.2, isIdempotent: false, laterStamp: 2, isShared: false },
    (script, { retryAt, isIdempotent, laterStamp, isShared }) => {
      const app = script.connect("app");
      const first = { content: isIdempotent ? undefined : 1, count: 3 };
      const isOvertaken = retryAt > 1.1;
      app.produce(1, { ...first, errorCode: errorCodes.CORRUPT_MESSAGE });
      (isShared ? script.connect("app") : app).produce(1.1, {
        content: 2,
        timestamp: laterStamp,
        offset: isOvertaken ? 0 : 3,
      });
      app.produce(retryAt, { ...first, offset: isOvertaken ? 1 : 0 });
    },
    [
      [
        {},
        "problem reordered-writes",
        [
          "Client `app` wrote 3 records to topic `orders` out of order",
          "Client `app` (10.0.0.100) had several requests in flight without a producer ID, and one of them failed.",
          "The retry got offset 1 of partition 0, but a later batch already had offset 0.",
          "Turn idempotence on in client `app`, if its library has it. It needs acks=all.",
        ],
      ],
      [{ retryAt: 1.05 }, "nothing"],
      [{ isIdempotent: true }, "nothing"],
      [{ laterStamp: 0 }, "nothing"],
      [{ isShared: true }, "nothing"],
    ],
  );
});

describe("aborted-transactions", () => {
  verdicts(
    { ends: "aaa", seconds: 5.1, gapOf: "" },
    (script, { ends, seconds, gapOf }) => {
      const app = script.connect("app");
      for (const [i, at] of spread(ends.length, seconds).entries()) {
        app.produce(at, { transactionalId: "tx", count: 2 });
        app.ask(at, "EndTxn", { transactionalId: "tx", producerId: 7n, committed: ends[i] === "c" }, {});
        if (gapOf === "app" && i === 0) app.lose(2);
      }
      if (gapOf === "other") script.lose(1);
    },
    [
      [
        {},
        "problem aborted-transactions",
        [
          "Client `app` aborts its transactions",
          "Client `app` (10.0.0.100) aborted 3 transactions with transactional ID `tx` in 5.1 s, and committed none since the first abort.",
          "Consumers with read_committed never get the 6 records in the aborted transactions. Other consumers do.",
          "Look in the application's log for the error that makes it abort.",
        ],
      ],
      [{ ends: "aa" }, "nothing"],
      [{ seconds: 4.9 }, "nothing"],
      [{ ends: "cccaaa", seconds: 20 }, "problem aborted-transactions"],
      [{ ends: "acaca" }, "note aborted-transactions"],
      [{ ends: "accaca" }, "nothing"],
      [{ gapOf: "app" }, "note aborted-transactions"],
      [{ gapOf: "other" }, "problem aborted-transactions"],
    ],
  );
});

describe("key-scatter", () => {
  verdicts(
    { scattered: 2, steady: 6, partitions: [0, 1, 0], acks: 1, grows: false, isSecondClient: false, knowsAll: true },
    (script, { scattered, steady, partitions, acks, grows, isSecondClient, knowsAll }) => {
      const app = script.connect("app").leaders(0, [1, 1]);
      const latency = acks === 0 ? null : 0;
      if (knowsAll) app.produce(0, { partition: 1, acks, latency, keys: ["z"] });
      if (grows) app.leaders(1, [1, 1, 1]);
      for (const [at, partition] of partitions.entries()) {
        const writer = isSecondClient && at > 0 ? script.connect("other") : app;
        writer.produce(at, { partition, acks, latency, keys: range(scattered).map((i) => `a${i}`) });
        if (steady) app.produce(at, { acks, latency, keys: range(steady).map((i) => `b${i}`) });
      }
    },
    [
      [
        {},
        "problem key-scatter",
        [
          "Records with the same key go to several partitions of topic `orders`",
          "In a sample, 2 of the 8 keys with several records went to more than one partition. Consumers can get their records out of order.",
          "For example, client `app` sent one key to partition 1 and then to 0.",
          "Use a partitioner that hashes the key in client `app`, and don't choose partitions in the code. All producers need the same hash: Java uses murmur2, and librdkafka CRC-32.",
        ],
      ],
      [{ steady: 7 }, "nothing"],
      [{ scattered: 1, steady: 0 }, "nothing"],
      [{ partitions: [0, 1] }, "nothing"],
      [{ partitions: [0, 1], isSecondClient: true }, "problem key-scatter"],
      // The first producer may not know the new partition yet.
      [{ partitions: [0, 1], isSecondClient: true, knowsAll: false }, "note key-scatter"],
      [{ grows: true }, "nothing"],
      [{ acks: 0 }, "note key-scatter"],
    ],
  );
});
