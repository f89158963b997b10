// The checks in checks/work, just below and just above their thresholds.
import { describe, expect, test } from "vitest";
import { errorCodes } from "../../../../src/core/messages/index.ts";
import { range, Script, spread } from "../script.ts";
import { verdicts } from "../verdicts.ts";

describe("rebalance-storm: one member leaves", () => {
  const problem = "problem rebalance-storm";
  verdicts(
    { departures: 3, reason: "closing", restarts: true, keepsId: false, consumers: 1 },
    (script, { departures, reason, restarts, keepsId, consumers }) => {
      let app = script.connect("app");
      for (const i of range(consumers - 1)) script.connect("app").join(0, `twin-${i}`, 1);
      for (const i of range(departures)) {
        const id = keepsId ? "m" : `m${i}`;
        if (restarts) app = script.connect("app", { at: 2 * i });
        app.join(2 * i, id, i + 1);
        if (reason === "removed") app.ask(2 * i + 1, "Heartbeat", { groupId: "g", memberId: id }, { errorCode: 25 });
        else app.leave(2 * i + 1, id, reason);
      }
    },
    [
      [{}, problem],
      [{ departures: 2 }, "nothing"],
      [{ consumers: 2 }, "nothing"],
      [{ consumers: 2, departures: 4 }, problem],
      [{ consumers: 2, restarts: false }, problem],
      [{ consumers: 2, keepsId: true }, problem],
      [{ departures: 2, restarts: false }, "nothing"],
      [{ departures: 1, reason: "poll timeout" }, "note rebalance-storm"],
      [{ departures: 2, reason: "poll timeout" }, problem],
      [{ departures: 2, reason: "Max poll interval Exceeded" }, problem],
      [{ departures: 1, reason: "removed" }, "nothing"],
      [{ departures: 2, reason: "removed" }, problem],
    ],
  );
});

describe("rebalance-storm: members are replaced", () => {
  verdicts(
    { members: 5, lastLeaves: false, steady: 0 },
    (script, { members, lastLeaves, steady }) => {
      for (const i of range(steady)) script.connect(`steady-${i}`).join(0, `s${i}`, 1);
      for (const i of range(members)) {
        const app = script.connect(`app-${i}`).join(2 * i, `m${i}`, i + 1);
        if (lastLeaves || i < members - 1) app.leave(2 * i + 1, `m${i}`);
      }
    },
    [
      [{}, "problem rebalance-storm"],
      [{ members: 4, lastLeaves: true }, "nothing"],
      [{ members: 6, steady: 1 }, "nothing"],
      [{ members: 7, steady: 1 }, "problem rebalance-storm"],
    ],
  );
});

describe("rebalance-storm: the leader's list lacks a member", () => {
  verdicts(
    { rounds: 2, groupInstanceId: null as string | null },
    (script, { rounds, groupInstanceId }) => {
      const leader = script.connect("leader");
      const app = script.connect("app");
      for (const i of range(rounds)) {
        app.join(2 * i, `m${i}`, 2 * i + 1);
        const response = {
          memberId: "l",
          generationId: 2 * i + 2,
          protocolName: "range",
          members: [{ memberId: "l" }],
        };
        leader.ask(2 * i + 1, "JoinGroup", { groupId: "g", groupInstanceId }, response);
      }
    },
    [
      [{}, "problem rebalance-storm"],
      [{ rounds: 1 }, "nothing"],
      [{ groupInstanceId: "static" }, "nothing"],
    ],
  );
});

describe("rebalance-storm: a member of a KIP-848 group is fenced", () => {
  verdicts(
    { rounds: 2 },
    (script, { rounds }) => {
      const app = script.connect("app");
      const request = { groupId: "g", memberId: "m" };
      for (const i of range(rounds)) {
        app.ask(2 * i, "ConsumerGroupHeartbeat", request, { memberEpoch: i + 1 });
        app.ask(2 * i + 1, "ConsumerGroupHeartbeat", request, { errorCode: errorCodes.FENCED_MEMBER_EPOCH });
      }
    },
    [
      [{}, "problem rebalance-storm"],
      [{ rounds: 1 }, "nothing"],
    ],
  );
});

describe("tiny-batches", () => {
  verdicts(
    { requests: 100, seconds: 4.99, withTwo: 0, size: 80, failed: 0, latency: 0 },
    (script, { requests, seconds, withTwo, size, failed, latency }) => {
      const app = script.connect("app");
      for (const [i, at] of spread(requests, seconds).entries())
        app.produce(at, { size, latency, count: i < withTwo ? 2 : 1, errorCode: i < failed ? 6 : 0 });
    },
    [
      [{}, "note tiny-batches"],
      [{ seconds: 0.5 }, "note tiny-batches"],
      [{ latency: 0.024 }, "note tiny-batches"],
      [{ latency: 0.026 }, "problem tiny-batches"],
      [{ requests: 500, seconds: 20, latency: 0.009 }, "note tiny-batches"],
      [{ requests: 500, seconds: 20, latency: 0.011 }, "problem tiny-batches"],
      [{ latency: 0.06 }, "note tiny-batches"],
      [{ seconds: 5.01 }, "nothing"],
      [{ seconds: 0 }, "nothing"],
      [{ requests: 99, seconds: 1 }, "nothing"],
      [{ failed: 1, seconds: 1 }, "nothing"],
      [{ withTwo: 49 }, "note tiny-batches"],
      [{ withTwo: 50 }, "nothing"],
      [{ size: 2047 }, "note tiny-batches"],
      [{ size: 2048 }, "nothing"],
    ],
  );
});

describe("connection-churn", () => {
  const problem = "problem connection-churn";
  verdicts(
    { rounds: 10, pause: 0.8, lasts: 0.5, requests: 1, closer: "client" as "client" | "broker", errorCode: 0, ids: "" },
    (script, { rounds, pause, lasts, requests, closer, errorCode, ids }) => {
      for (const i of range(rounds)) {
        const at = i * pause;
        const app = script.connect(`app-${ids[i] ?? ""}`, { at }).ask(at, "ApiVersions", {}, {});
        for (const _ of range(requests)) app.produce(at, { errorCode });
        app.close(at + lasts, closer);
      }
    },
    [
      [{}, problem],
      [{ rounds: 9 }, "nothing"],
      [{ requests: 0 }, "nothing"],
      [{ requests: 5 }, problem],
      [{ requests: 6 }, "nothing"],
      [{ pause: 0.83 }, problem],
      [{ pause: 0.84 }, "note connection-churn"],
      [{ pause: 5.5 }, "note connection-churn"],
      [{ pause: 5.6 }, "nothing"],
      [{ lasts: 0.9 }, "nothing"],
      [{ closer: "broker" }, "nothing"],
      [{ errorCode: 6 }, "nothing"],
      [{ ids: "0123456789" }, problem],
      [{ ids: "qrstuvwxyz" }, "nothing"],
    ],
  );
});

describe("rebalance-storm: a job runs again and again", () => {
  verdicts(
    { step: 5, lag: 1, hasGap: false },
    (script, { step, lag, hasGap }) => {
      for (const i of range(3)) {
        const offset = step * i;
        const app = script.connect("job", { at: 2 * i }).join(2 * i, `m${i}`, i + 1);
        app
          .fetch(2 * i, { offset, end: offset + lag })
          .commit(2 * i, offset)
          .leave(2 * i + 1, `m${i}`);
      }
      script.lose(1, hasGap ? "job" : "other");
    },
    [
      [
        {},
        "note rebalance-storm",
        [
          "Group `g` rebalanced twice because client `job` keeps leaving it",
          "Client `job` (10.0.0.100) left 3 times.",
          "No other member is disturbed. That is normal for a job that runs again and again.",
          "If the application isn't a job, keep one consumer open in client `job`.",
        ],
      ],
      [{ step: 0 }, "problem rebalance-storm"],
      [{ step: 0, lag: 0 }, "note rebalance-storm"],
      [{ step: 0, hasGap: true }, "note rebalance-storm"],
    ],
  );
});

describe("connection-leak", () => {
  verdicts(
    { connections: 50, seconds: 10.1, closed: 0, atOnce: 0, end: 0, firstWorksOn: false },
    (script, { connections, seconds, closed, atOnce, end, firstWorksOn }) => {
      for (const [i, planned] of spread(connections, seconds).entries()) {
        const at = i < atOnce ? 0 : planned;
        const app = script.connect(`app-${i}`, { at }).ask(at, "ApiVersions", {}, {});
        if (i < closed) app.close(at);
        if (i === 0 && firstWorksOn) app.produce(seconds);
      }
      script.until(end);
    },
    [
      [
        {},
        "problem connection-leak",
        [
          "Client `app-0` keeps opening connections without closing them",
          "Client `app-0` (10.0.0.100) and clients with similar IDs opened 50 connections in 10 s, and had 50 open at once.",
          "If that goes on, the application or the broker will run out of file descriptors or memory.",
          "Create one client when the application starts, and reuse it. Close each client that you no longer need.",
        ],
      ],
      [{ connections: 49 }, "note connection-leak"],
      [{ connections: 10 }, "note connection-leak"],
      [{ connections: 9 }, "nothing"],
      [{ seconds: 9.9 }, "nothing"],
      [{ closed: 12 }, "note connection-leak"],
      [{ closed: 13 }, "nothing"],
      [{ atOnce: 25 }, "nothing"],
      [{ end: 12.5 }, "problem connection-leak"],
      [{ end: 12.7 }, "note connection-leak"],
      [{ firstWorksOn: true }, "note connection-leak"],
    ],
  );
});

describe("request-flood", () => {
  verdicts(
    { rate: 101, seconds: 5.01, api: "ListOffsets" as "ListOffsets" | "OffsetCommit" | "EndTxn" },
    (script, { rate, seconds, api }) => {
      const app = script.connect("app");
      for (const at of spread(Math.round(rate * seconds), seconds)) app.ask(at, api, {}, {});
    },
    [
      [
        {},
        "problem request-flood",
        [
          "Client `app` sends 101 ListOffsets requests a second",
          "Client `app` (10.0.0.100) sent 506 requests in 5.0 s.",
          "Find the loop or the setting that makes client `app` ask so often. If the application makes a new client each time, reuse one client instead.",
        ],
      ],
      [{ rate: 99 }, "note request-flood"],
      [{ rate: 15.2 }, "note request-flood"],
      [{ rate: 14.8 }, "nothing"],
      [{ seconds: 4.99 }, "nothing"],
      [{ api: "OffsetCommit" }, "note request-flood"],
      [{ api: "EndTxn" }, "nothing"],
    ],
  );
});

describe("request-flood: empty fetches", () => {
  verdicts(
    { maxWaitMs: 0, minBytes: 1, fruitful: 0, replicaId: -1 },
    (script, { fruitful, ...read }) => {
      const app = script.connect("app");
      for (const [i, at] of spread(600, 5.1).entries())
        if (i < fruitful) app.read(at, i, 1, read);
        else app.fetch(at, { offset: fruitful, end: fruitful, ...read });
    },
    [
      [
        {},
        "problem request-flood",
        [
          "Client `app` sends 118 empty Fetch requests a second",
          "Client `app` (10.0.0.100) sent 600 requests in 5.1 s.",
          "None of them got records.",
          "Let the broker wait for records: raise the equivalent of Java's fetch.max.wait.ms, and keep the equivalent of Java's fetch.min.bytes at 1 or more.",
        ],
      ],
      [{ maxWaitMs: 500, minBytes: 0 }, "problem request-flood"],
      [{ maxWaitMs: 66 }, "note request-flood"],
      [{ maxWaitMs: 67 }, "nothing"],
      [{ fruitful: 59 }, "problem request-flood"],
      [{ fruitful: 60 }, "nothing"],
      [{ replicaId: 2 }, "nothing"],
    ],
  );
});

test.each([
  [2, /The client leaves before its maximum poll interval has passed/],
  [300, /If the client waits too long between polls, raise max.poll.interval.ms/],
])("a member that leaves every %i s without a reason: %s", async (seconds, fix) => {
  const script = new Script();
  const app = script.connect("rdkafka");
  for (const i of range(3)) app.join(seconds * i, "m", i + 1).leave(seconds * (i + 1) - 1, "m");
  expect((await script.finding()).fix).toMatch(fix);
});
