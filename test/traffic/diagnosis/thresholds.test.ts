// Each check just below and just above its thresholds. Most of them are in docs/diagnose.md.
import { describe } from "vitest";
import { errorCodes } from "../../../src/core/messages/index.ts";
import { ACK, SYN } from "../capture/tcp-script.ts";
import { batch, range, spread, type Write } from "./script.ts";
import { verdicts } from "./verdicts.ts";

describe("advertised-address: a client repeats Metadata and gets no further", () => {
  const problem = "problem advertised-address";
  verdicts(
    { asks: 5, seconds: 4, host: "10.0.0.2", produces: false, worksAt: 0 },
    (script, { asks, seconds, host, produces, worksAt }) => {
      const app = script.connect("app");
      for (const at of spread(asks, seconds)) app.metadata(at, {}, host);
      if (produces) app.produce(seconds);
      if (worksAt) script.connect("other", { broker: worksAt }).produce(0);
    },
    [
      [{}, problem],
      [{ asks: 4 }, "nothing"],
      [{ seconds: 0.24 }, "nothing"],
      [{ seconds: 0.26 }, problem],
      [{ produces: true }, "nothing"],
      [{ host: "10.0.0.1" }, "nothing"],
      [{ worksAt: 2 }, "nothing"],
      [{ worksAt: 3 }, problem],
      [{ host: "kafka", worksAt: 3 }, "nothing"],
      [{ host: "localhost", worksAt: 3 }, problem],
      [{ host: "::1", worksAt: 3 }, problem],
      [{ host: "kafka", seconds: 9.9 }, problem],
      [{ host: "kafka", seconds: 10.1 }, "note advertised-address"],
      [{ seconds: 10.1 }, problem],
    ],
  );
});

describe("advertised-address: an address never accepts a connection", () => {
  verdicts(
    { listedAt: 10.1, isSilent: false, end: 11, produces: true },
    (script, { listedAt, isSilent, end, produces }) => {
      const app = script.connect("app").metadata(listedAt, {}, "10.0.0.2");
      if (produces) app.produce(0);
      if (isSilent) script.socket({ broker: 2 })(1, "client", SYN);
      else script.refuse(1, 2);
      script.until(end);
    },
    [
      [{}, "problem advertised-address"],
      [{ listedAt: 9.9 }, "note advertised-address"],
      [{ listedAt: 9.9, produces: false }, "problem advertised-address"],
      [{ listedAt: 0.5, isSilent: true, end: 3.9 }, "nothing"],
      [{ listedAt: 0.5, isSilent: true, end: 4.1 }, "note advertised-address"],
    ],
  );
});

describe("broker-unreachable", () => {
  verdicts(
    { respondsAt: 1, broker: 1 },
    (script, { respondsAt, broker }) => {
      script.connect("app").produce(respondsAt);
      script.refuse(2, broker);
    },
    [
      [{}, "note broker-unreachable"],
      [{ respondsAt: 3 }, "nothing"],
      [{ broker: 2 }, "nothing"],
    ],
  );
});

describe("tls-mismatch and tls-rejected", () => {
  const hello = Buffer.from(`160301002d010000290303${"11".repeat(32)}00000213010100`, "hex");
  verdicts(
    { attempts: 1, reply: "", closer: "broker" as "broker" | "client", alsoReplies: false },
    (script, { attempts, reply, closer, alsoReplies }) => {
      const replies = range(attempts).map(() => reply);
      if (alsoReplies) replies.push("15030300020100");
      for (const [at, hex] of replies.entries()) {
        const peer = script.connect("", { at });
        peer.send(at, "client", ACK, hello);
        if (hex) peer.send(at, "broker", ACK, Buffer.from(hex, "hex"));
        peer.close(at, closer);
      }
    },
    [
      [{}, "problem tls-mismatch"],
      [{ closer: "client" }, "nothing"],
      [{ alsoReplies: true }, "nothing"],
      [{ reply: "15030300020228" }, "note tls-rejected"],
      [{ reply: "15030300020228", attempts: 2 }, "problem tls-rejected"],
    ],
  );
});

describe("auth-failed", () => {
  verdicts(
    { handshakes: [0], logins: [0] },
    (script, { handshakes, logins }) => {
      const app = script.connect("app");
      for (const errorCode of handshakes) app.ask(0, "SaslHandshake", { mechanism: "PLAIN" }, { errorCode });
      for (const errorCode of logins) app.ask(1, "SaslAuthenticate", {}, { errorCode });
    },
    [
      [{}, "nothing"],
      [{ logins: [58] }, "problem auth-failed"],
      [{ logins: [58, 0] }, "problem auth-failed"],
      [{ handshakes: [33], logins: [] }, "problem auth-failed"],
      [{ handshakes: [34], logins: [] }, "problem auth-failed"],
      [{ handshakes: [33, 0] }, "nothing"],
    ],
  );
});

describe("not-authorized", () => {
  verdicts(
    { codes: [29], onlyDescribes: false },
    (script, { codes, onlyDescribes }) => {
      const app = script.connect("app");
      for (const [at, errorCode] of codes.entries())
        if (onlyDescribes) app.ask(at, "DescribeGroups", { groups: ["g"] }, { groups: [{ groupId: "g", errorCode }] });
        else app.listOffsets(at, errorCode);
    },
    [
      [{}, "problem not-authorized"],
      [{ codes: [29, 0] }, "note not-authorized"],
      [{ codes: [29, 0, 29] }, "problem not-authorized"],
      [{ codes: spread(12, 29, 29) }, "problem not-authorized"],
      [{ codes: [30], onlyDescribes: true }, "note not-authorized"],
    ],
  );
});

describe("unknown-topic", () => {
  verdicts(
    { asks: 3, end: 4.1, othersSeeItAt: -1 },
    (script, { asks, end, othersSeeItAt }) => {
      const app = script.connect("app");
      for (const at of spread(asks, 2, 1)) app.metadata(at, { errorCode: 3 });
      if (othersSeeItAt >= 0) script.connect("other").metadata(othersSeeItAt);
      script.until(end);
    },
    [
      [{}, "problem unknown-topic"],
      [{ end: 3.9 }, "note unknown-topic"],
      [{ asks: 2 }, "note unknown-topic"],
      [{ asks: 1 }, "nothing"],
      [{ othersSeeItAt: 1.9 }, "problem unknown-topic"],
      [{ othersSeeItAt: 2.1 }, "nothing"],
    ],
  );
});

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

describe("tiny-batches", () => {
  verdicts(
    { requests: 100, seconds: 4.99, withTwo: 0, size: 80, failed: 0 },
    (script, { requests, seconds, withTwo, size, failed }) => {
      const app = script.connect("app");
      for (const [i, at] of spread(requests, seconds).entries())
        app.produce(at, { size, count: i < withTwo ? 2 : 1, errorCode: i < failed ? 6 : 0 });
    },
    [
      [{}, "problem tiny-batches"],
      [{ seconds: 5.01 }, "nothing"],
      [{ seconds: 0 }, "nothing"],
      [{ requests: 99, seconds: 1 }, "nothing"],
      [{ failed: 1, seconds: 1 }, "nothing"],
      [{ withTwo: 49 }, "problem tiny-batches"],
      [{ withTwo: 50 }, "nothing"],
      [{ size: 2047 }, "problem tiny-batches"],
      [{ size: 2048 }, "nothing"],
    ],
  );
});

describe("connection-churn", () => {
  const problem = "problem connection-churn";
  verdicts(
    { rounds: 10, pause: 1, lasts: 0.5, requests: 1, closer: "client" as "client" | "broker", errorCode: 0, ids: "" },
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
      [{ pause: 5.5 }, problem],
      [{ pause: 5.6 }, "nothing"],
      [{ lasts: 1.1 }, "nothing"],
      [{ closer: "broker" }, "nothing"],
      [{ errorCode: 6 }, "nothing"],
      [{ ids: "0123456789" }, problem],
      [{ ids: "qrstuvwxyz" }, "nothing"],
    ],
  );
});

describe("record-too-large", () => {
  const problem = "problem record-too-large";
  verdicts<Write>(
    { count: 3 },
    (script, retry) => script.connect("app").produce(0, { count: 4, errorCode: 10 }).produce(1, retry),
    [
      [{}, "nothing"],
      [{ count: 4 }, problem],
      [{ timestamp: 2 }, problem],
      [{ partition: 1 }, problem],
      [{ errorCode: 10 }, problem],
      [{ errorCode: 6 }, problem],
    ],
  );
});

describe("not-enough-replicas", () => {
  verdicts(
    { seconds: 4.9, recovers: true, errorCode: 19, errors: 3, hasGap: false, end: 5 },
    (script, { seconds, recovers, errorCode, errors, hasGap, end }) => {
      const app = script.connect("app");
      for (const at of spread(errors, seconds)) app.produce(at, { errorCode });
      if (recovers) app.produce(seconds);
      if (hasGap) {
        const other = script.connect("app").ask(0, "ApiVersions", {}, null);
        other.send(0, "broker", ACK, new Uint8Array(20), true);
        other.ask(1, "ApiVersions", {}, {}).ask(2, "ApiVersions", {}, {});
      }
      script.until(end);
    },
    [
      [{}, "note not-enough-replicas"],
      [{ errorCode: 20 }, "note not-enough-replicas"],
      [{ seconds: 5.1 }, "problem not-enough-replicas"],
      [{ seconds: 5.1, errors: 2 }, "note not-enough-replicas"],
      [{ recovers: false, end: 10 }, "problem not-enough-replicas"],
      [{ recovers: false, hasGap: true, end: 9.8 }, "problem not-enough-replicas"],
      [{ recovers: false, hasGap: true, end: 10 }, "note not-enough-replicas"],
    ],
  );
});

describe("open-transaction", () => {
  const problem = "problem open-transaction";
  verdicts(
    { seconds: 10.1, earlier: 0, maxWaitMs: 500, isolationLevel: 1, offset: 50, end: 51 },
    (script, { seconds, earlier, ...read }) => {
      const app = script.connect("app").fetch(0, { ...read, offset: 40, stable: 40 });
      for (const at of [earlier, earlier + seconds]) app.fetch(at, { ...read, stable: 50 });
    },
    [
      [{}, problem],
      [{ seconds: 9.9 }, "nothing"],
      [{ earlier: 4, seconds: 11.9 }, "nothing"],
      [{ earlier: 4, seconds: 12.1 }, problem],
      [{ maxWaitMs: 6000, seconds: 11.9 }, "nothing"],
      [{ maxWaitMs: 6000, seconds: 12.1 }, problem],
      [{ isolationLevel: 0 }, "nothing"],
      [{ offset: 49 }, "nothing"],
      [{ end: 50 }, "nothing"],
    ],
  );
});

describe("producer-fenced", () => {
  verdicts<Write>({ errorCode: 90 }, (script, write) => script.connect("app").produce(0, write), [
    [{}, "nothing"],
    [{ transactionalId: "tx" }, "problem producer-fenced"],
    [{ transactionalId: "tx", errorCode: 47 }, "problem producer-fenced"],
  ]);
});

describe("offset-reset", () => {
  verdicts(
    { errorCode: 1, replicaId: -1 },
    (script, read) => script.connect("app").fetch(0, { offset: 5, end: 9, ...read }),
    [
      [{}, "problem offset-reset"],
      [{ errorCode: 6 }, "nothing"],
      [{ replicaId: 0 }, "nothing"],
    ],
  );
});

describe("consumer-lag", () => {
  const problem = "problem consumer-lag";
  verdicts(
    { lags: [0, 250, 501], rate: 100, maxWaitMs: 500, heldFor: 0, groups: [] as string[] },
    (script, { lags, rate, maxWaitMs, heldFor, groups }) => {
      const app = script.connect("app");
      const endAt = (at: number): number => Math.round(10_000 + rate * at);
      for (const [i, lag] of lags.entries())
        app.fetch(10 * i, { offset: endAt(10 * i) - lag, end: endAt(10 * i), maxWaitMs });
      for (const groupId of groups) app.commit(0, 0, { groupId });
      if (heldFor === 0) return;
      const other = script.connect("other");
      other.fetch(1, { offset: 0, end: endAt(1), stable: 0 });
      other.fetch(1 + heldFor, { offset: 0, end: endAt(1 + heldFor) });
    },
    [
      [{}, problem],
      [{ lags: [0, 250, 499] }, "nothing"],
      [{ lags: [0, 900] }, "nothing"],
      [{ rate: 1, lags: [0, 10, 19] }, "nothing"],
      [{ rate: 1, lags: [0, 10, 20] }, problem],
      [{ rate: 0 }, "nothing"],
      [{ maxWaitMs: 3000, lags: [0, 250, 599] }, "nothing"],
      [{ maxWaitMs: 3000, lags: [0, 250, 601] }, problem],
      [{ heldFor: 3, lags: [0, 250, 599] }, "nothing"],
      [{ heldFor: 3, lags: [0, 250, 601] }, problem],
      [{ lags: [0, 600, 600] }, "nothing"],
      [{ lags: [0, 599, 600] }, problem],
      [{ lags: [0, 100, 200, 300, 1000, 899] }, "nothing"],
      [{ lags: [0, 100, 200, 300, 1000, 901] }, problem],
      [{ lags: [0, 10, 20, 30, 99, 1000] }, "nothing"],
      [{ lags: [0, 10, 20, 30, 101, 1000] }, problem],
      [{ groups: ["a"] }, problem],
      [{ groups: ["a", "b"] }, "nothing"],
    ],
  );
});

describe("stuck-consumer", () => {
  const problem = "problem stuck-consumer";
  verdicts(
    {
      fetches: 5,
      seconds: 3.1,
      committed: -1,
      commitError: 0,
      goesOnFor: 0,
      reconnects: false,
      isEmpty: false,
      timeouts: 0,
    },
    (script, { fetches, seconds, committed, commitError, goesOnFor, reconnects, isEmpty, timeouts }) => {
      const app = script.connect("app");
      const read = { offset: 7, end: 9, records: isEmpty ? new Uint8Array(0) : batch() };
      app.fetch(0, read);
      for (const at of spread(fetches - 1, 1 + seconds, 1)) (reconnects ? script.connect("app") : app).fetch(at, read);
      if (committed >= 0) app.commit(0.5, committed, { errorCode: commitError });
      if (goesOnFor) app.fetch(1 + seconds + goesOnFor, { offset: 9, end: 9 });
      if (timeouts) app.ask(0.5, "Heartbeat", { groupId: "g", memberId: "m" }, { errorCode: 25 });
    },
    [
      [{}, problem],
      [{ fetches: 4 }, "nothing"],
      [{ seconds: 2.9 }, "nothing"],
      [{ isEmpty: true }, "nothing"],
      [{ committed: 7 }, problem],
      [{ committed: 8 }, "nothing"],
      [{ committed: 8, commitError: 16 }, problem],
      [{ goesOnFor: 3 }, problem],
      [{ goesOnFor: 3.2 }, "nothing"],
      [{ reconnects: true }, "nothing"],
      [{ reconnects: true, committed: 7 }, problem],
      [{ timeouts: 1, fetches: 6 }, "nothing"],
      [{ timeouts: 1, fetches: 7 }, problem],
    ],
  );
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
      before: [] as number[],
    },
    (script, { first, retry, closer, by, before }) => {
      const app = script.connect("app");
      for (const content of before) app.produce(0, { content });
      app.produce(1, { content: 1, ...first });
      if (closer) app.close(2.5, closer);
      const again = closer || by !== "app" ? script.connect(by, { at: 3 }) : app;
      again.produce(3, { content: 1, offset: 1, ...retry });
    },
    [
      [{}, problem],
      [{ first: { errorCode: errorCodes.NOT_ENOUGH_REPLICAS_AFTER_APPEND } }, `${problem}, note not-enough-replicas`],
      [{ first: { errorCode: errorCodes.NOT_LEADER_OR_FOLLOWER } }, "nothing"],
      [{ first: { latency: null }, closer: "client" }, problem],
      [{ first: { latency: null }, closer: "broker" }, "note duplicates"],
      [{ first: { latency: 0.99 } }, "nothing"],
      [{ first: { latency: 1.01 } }, problem],
      [{ first: { ...timedOut, content: undefined }, retry: { content: undefined } }, "nothing"],
      [{ retry: { content: 2 } }, "nothing"],
      [{ retry: { partition: 1 } }, "nothing"],
      [{ retry: timedOut }, "nothing"],
      [{ by: "other" }, "nothing"],
      // A retry can have a new timestamp. It counts if the records of the partition usually differ.
      [{ retry: { timestamp: 2 } }, "nothing"],
      [{ retry: { timestamp: 2 }, before: [2, 3] }, problem],
      [{ retry: { timestamp: 2 }, before: [2, 2] }, "nothing"],
    ],
  );
});
