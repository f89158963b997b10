// The checks in checks/delays, just below and just above their thresholds.
import { describe, expect, test } from "vitest";
import { beMember } from "../member.ts";
import { range, Script, spread, stampAt } from "../script.ts";
import { verdicts } from "../verdicts.ts";

describe("throttled", () => {
  verdicts(
    { pauses: [1000, 1000], second: 18.9 },
    (script, { pauses, second }) => {
      for (const [i, throttleTimeMs] of pauses.entries())
        script.connect("app").ask(i * second, "ListOffsets", {}, { throttleTimeMs });
    },
    [
      [{}, "problem throttled"],
      [{ second: 19.1 }, "note throttled"],
      [{ pauses: [990] }, "nothing"],
      [{ pauses: [1010] }, "note throttled"],
      [{ pauses: [1000, 490], second: 2 }, "note throttled"],
      [{ pauses: [1000, 510], second: 2 }, "problem throttled"],
      // Pauses on two connections overlap.
      [{ pauses: [600, 600], second: 0.39 }, "nothing"],
      [{ pauses: [600, 600], second: 0.41 }, "problem throttled"],
    ],
  );
});

describe("slow-responses and slow-replica", () => {
  const problem = "problem slow-responses";
  verdicts(
    { latency: 1.1, slow: 3, fast: 0, seconds: 10.1, acks: 1, nodes: [1], isPathFast: false, goesOnFor: 0 },
    (script, { latency, slow, fast, seconds, acks, nodes, isPathFast, goesOnFor }) => {
      const app = script.connect("app").leaders(0, [1], nodes);
      for (const at of spread(slow, 1 + seconds, 1)) app.produce(at, { latency, acks });
      for (const at of spread(fast, 5, 3)) app.produce(at, { acks });
      for (const at of isPathFast ? [0, 2.5, 5, 12] : []) script.connect("other", { at }).listOffsets(at, 0);
      if (goesOnFor) app.produce(1 + seconds + latency + goesOnFor, { acks });
    },
    [
      [
        {},
        problem,
        [
          "Broker 10.0.0.1:9092 responds slowly to client `app`",
          "Client `app` (10.0.0.100) waited about 1.1 s for Produce, 3 times in 10 s.",
          "Either the broker or the network is slow. Capture on the broker's host: if the responses are slow there too, check its load, disk and GC pauses.",
        ],
      ],
      [{ latency: 0.99 }, "note slow-responses"],
      [{ latency: 0.26 }, "note slow-responses"],
      [{ latency: 0.24 }, "nothing"],
      [{ slow: 2 }, "nothing"],
      [{ seconds: 9.9 }, "nothing"],
      [{ fast: 8 }, problem],
      [{ fast: 11 }, "nothing"],
      [{ latency: 0.5, fast: 2 }, "note slow-responses"],
      [{ latency: 0.5, fast: 5 }, "nothing"],
      [{ goesOnFor: 9.9 }, problem],
      [{ goesOnFor: 10.1 }, "note slow-responses"],
      [{ acks: -1, nodes: [1, 2], isPathFast: true }, "problem slow-replica"],
      [{ acks: -1, nodes: [1, 2] }, problem],
      [{ acks: -1, isPathFast: true }, problem],
      [{ nodes: [1, 2], isPathFast: true }, problem],
    ],
  );
});

describe("slow-responses: requests that may take long", () => {
  verdicts(
    { api: "CreateTopics" as "CreateTopics" | "Fetch" | "SaslAuthenticate", maxWaitMs: 0 },
    (script, { api, maxWaitMs }) => {
      const app = script.connect("app");
      for (const at of spread(3, 11)) app.ask(at, api, api === "Fetch" ? { maxWaitMs } : {}, {}, 2);
    },
    [
      [{}, "note slow-responses"],
      [{ api: "SaslAuthenticate" }, "nothing"],
      [{ api: "Fetch", maxWaitMs: 2000 }, "nothing"],
      [{ api: "Fetch", maxWaitMs: 500 }, "problem slow-responses"],
    ],
  );
});

describe("producer-backlog", () => {
  verdicts(
    { ages: [0, 1, 2, 3, 5.1], latency: 1.3, pause: 2 },
    (script, { ages, latency, pause }) => {
      const app = script.connect("app");
      for (const [i, age] of ages.entries()) app.produce(i * pause, { timestamp: stampAt(i * pause - age), latency });
    },
    [
      [
        {},
        "problem producer-backlog",
        [
          "Records for topic `orders` pile up in client `app`",
          "Client `app` (10.0.0.100) sent its last records 5.1 s after their timestamps. That delay grew for 8.0 s.",
          "The producer always has a request in flight, so it sends as fast as it can. Its buffer will fill, or records will expire.",
          "Send larger batches with compression, allow more requests in flight, and check the network and the broker's latency.",
        ],
      ],
      [{ latency: 1.25 }, "note producer-backlog"],
      [{ ages: [0, 1, 2, 3, 4.9] }, "nothing"],
      [{ ages: [0, 2, 3, 5.1] }, "nothing"],
      // The application sets the timestamps, or the clocks disagree.
      [{ ages: [0.26, 1, 2, 3, 5.1] }, "nothing"],
      [{ ages: [-0.03, 1, 2, 3, 5.1] }, "nothing"],
      [{ ages: [0, 9, 0, 0.1, 3, 0, 0.1, 9], latency: 0 }, "nothing"],
      [{ pause: 1, latency: 0 }, "nothing"],
      // The capture starts late. Only a producer that always waits proves a backlog then.
      [{ ages: [20, 21, 22, 23, 25.1] }, "problem producer-backlog"],
      [{ ages: [20, 21, 22, 23, 25.1], latency: 1.25 }, "nothing"],
      // A replay.
      [{ ages: [200, 201, 202, 203, 205.1] }, "nothing"],
    ],
  );
});

describe("linger-delay", () => {
  verdicts(
    { ages: [0.41, 0.41, 0.41, 0.41, 0.41], spanMs: 400 },
    (script, { ages, spanMs }) => {
      const app = script.connect("app");
      for (const [at, age] of ages.entries()) app.produce(at, { timestamp: stampAt(at - age), spanMs });
    },
    [
      [
        {},
        "note linger-delay",
        [
          "Client `app` holds records for 410 ms before it sends them",
          "The delay is the usual age of the first record in a batch for topic `orders`.",
          "The broker then needs about 0.00 ms.",
          "If you need records sooner, lower the equivalent of Java's linger.ms in client `app`.",
        ],
      ],
      [{ ages: [0.39, 0.39, 0.39, 0.39, 0.39] }, "nothing"],
      [{ ages: [0.41, 0.41, 0.41, 0.41] }, "nothing"],
      [{ ages: [0.41, 0.41, 0.41, 0.51, 0.51] }, "note linger-delay"],
      [{ ages: [0.41, 0.41, 0.41, 0.52, 0.52] }, "nothing"],
      [{ spanMs: 150 }, "nothing"],
      // Each batch has an old event and a new one.
      [{ ages: [200, 200, 200, 200, 200], spanMs: 200_000 }, "nothing"],
    ],
  );
});

describe("delivery-delay and fetch-delay", () => {
  verdicts(
    { wait: 1.01, records: 3, isMember: true, minBytes: 1 },
    (script, { wait, records, isMember, minBytes }) => {
      const app = script.connect("app").fetch(0, { offset: 0, end: 0 });
      const writer = script.connect("writer");
      const poll = { minBytes, maxWaitMs: 1000 * wait, latency: wait };
      if (isMember) beMember(app, { until: 0 });
      for (const i of range(records)) {
        writer.produce(6 * i + 1, { content: i });
        if (minBytes > 1) app.read(6 * i + 1, i, 1, poll);
        else app.read(6 * i + 1 + wait, i, 1);
      }
    },
    [
      [
        {},
        "note delivery-delay",
        [
          "Group `g` gets the records of topic `orders` 1.0 s late",
          "That delay is the usual time from a Produce request to the Fetch response for client `app`.",
          "The consumer may be busy or pause between polls. With acks=1, a slow follower also delays records.",
          "If you need records sooner, compare with another consumer of the topic. If that consumer gets them at once, poll more often in the delayed consumer.",
        ],
      ],
      [{ wait: 0.99 }, "nothing"],
      [{ records: 2 }, "nothing"],
      [{ isMember: false }, "nothing"],
      [{ minBytes: 10_000, wait: 0.9 }, "nothing"],
      [{ minBytes: 10_000, wait: 1 }, "note fetch-delay"],
      [{ minBytes: 10_000, wait: 4.9 }, "note fetch-delay"],
      [{ minBytes: 10_000, wait: 5, isMember: false }, "problem fetch-delay"],
      [{ minBytes: 10_000, wait: 4.9, records: 2 }, "nothing"],
      [{ minBytes: 10_000, wait: 5, records: 1 }, "problem fetch-delay"],
    ],
  );
});

test.each([
  ["the same API is fast for another host", 101, true, /^Check the latency/],
  ["only another API is fast", 101, false, /^Either the broker or the network is slow/],
  ["the fast client is on the same host", 100, true, /^Either the broker or the network is slow/],
])("slow responses, and %s", async (_, host, isSameApi, fix) => {
  const script = new Script();
  const [app, other] = [script.connect("app"), script.connect("other", { host })];
  for (const at of spread(3, 12)) app.produce(at, { latency: 1.1 });
  for (const at of spread(9, 14))
    if (isSameApi) other.produce(at, { topic: "other" });
    else other.listOffsets(at, 0);
  expect((await script.finding()).fix).toMatch(fix);
});

test("the age of a stream processor's records isn't blamed on its buffer", async () => {
  const script = new Script();
  const app = script.connect("app-StreamThread-1-producer");
  for (const [i, age] of [0, 1, 2, 3, 5.1].entries())
    app.produce(2 * i, { timestamp: stampAt(2 * i - age), latency: 1.3 });
  const { summary, details } = await script.finding();
  expect([summary, details[1]]).toEqual([
    expect.stringContaining("sends older and older records"),
    expect.stringContaining("or it copies the timestamps of its input"),
  ]);
});
