// The checks for stalls and lasting errors, just below and just above their thresholds. Most of them are in docs/diagnose.md.
import { describe } from "vitest";
import { errorCodes } from "../../../src/core/messages/index.ts";
import { ACK } from "../capture/tcp-script.ts";
import { range, spread } from "./script.ts";
import { verdicts } from "./verdicts.ts";

describe("broker-stalled", () => {
  const problem = "problem broker-stalled";
  verdicts(
    { seconds: 3.1, usual: 0.01, connections: 2, delay: 0, acks: 1, areNew: false, maxWaitMs: 0, throttleTimeMs: 0 },
    (script, { seconds, usual, connections, delay, acks, areNew, maxWaitMs, throttleTimeMs }) => {
      const earlier = script.connect("earlier");
      for (const at of range(9)) earlier.ask(at, "ListOffsets", {}, {}, usual);
      for (const i of range(connections)) {
        const app = script.connect(`app-${i}`);
        const at = 10 + i * delay;
        const latency = seconds - i * delay;
        if (!areNew) app.ask(9.9, "ListOffsets", {}, { throttleTimeMs }, 0);
        if (maxWaitMs) app.ask(at, "Fetch", { maxWaitMs }, {}, latency);
        else app.produce(at, { latency, acks });
      }
    },
    [
      [{}, problem],
      [{ seconds: 2.9 }, "nothing"],
      [{ usual: 0.25, seconds: 4.8 }, "nothing"],
      [{ usual: 0.25, seconds: 5.2 }, problem],
      [{ connections: 1 }, "nothing"],
      [{ delay: 2.3 }, problem],
      [{ delay: 2.4 }, "nothing"],
      [{ acks: -1 }, "nothing"],
      [{ areNew: true }, "nothing"],
      [{ maxWaitMs: 500, seconds: 3.4 }, "nothing"],
      [{ maxWaitMs: 500, seconds: 3.6 }, problem],
      [{ throttleTimeMs: 600, seconds: 3.4 }, "nothing"],
      [{ throttleTimeMs: 600, seconds: 3.6 }, problem],
    ],
  );
});

describe("broker-stalled: requests without a response", () => {
  verdicts(
    { api: "ListOffsets" as "ListOffsets" | "SyncGroup", firstGivesUpAt: 4.8, isLost: false },
    (script, { api, firstGivesUpAt, isLost }) => {
      const [first, second] = range(2).map((i) => script.connect(`app-${i}`).ask(0, "ApiVersions", {}, {}));
      first!.ask(1, api, {}, null).close(firstGivesUpAt);
      if (isLost) first!.send(1, "broker", ACK, new Uint8Array(20), true);
      second!.ask(4, api, {}, {}, 2);
    },
    [
      [{}, "problem broker-stalled"],
      [{ firstGivesUpAt: 4.7 }, "nothing"],
      [{ api: "SyncGroup" }, "nothing"],
      [{ isLost: true }, "nothing"],
    ],
  );
});

describe("persistent-error", () => {
  const problem = "problem persistent-error";
  const final = errorCodes.INVALID_REQUEST;
  verdicts(
    { errors: 3, seconds: 10.1, recovers: false, errorCode: errorCodes.NOT_LEADER_OR_FOLLOWER as number },
    (script, { errors, seconds, recovers, errorCode }) => {
      const app = script.connect("app");
      for (const at of spread(errors, seconds)) app.listOffsets(at, errorCode);
      app.listOffsets(seconds, 0, recovers ? "orders" : "other");
    },
    [
      [{}, problem],
      [{ seconds: 9.9 }, "nothing"],
      [{ errors: 2 }, "nothing"],
      [{ recovers: true, seconds: 29.9 }, "nothing"],
      [{ recovers: true, seconds: 30.1 }, problem],
      [{ recovers: true, seconds: 30.1, errors: 2 }, "nothing"],
      [{ seconds: 119 }, problem],
      [{ seconds: 121 }, "nothing"],
      [{ errorCode: final, seconds: 1.1 }, problem],
      [{ errorCode: final, seconds: 0.9 }, "nothing"],
      [{ errorCode: final, errors: 2 }, "nothing"],
      [{ errorCode: final, recovers: true }, "nothing"],
      [{ errorCode: errorCodes.MEMBER_ID_REQUIRED }, "nothing"],
      [{ errorCode: errorCodes.REBALANCE_IN_PROGRESS }, "nothing"],
      [{ errorCode: errorCodes.REPLICA_NOT_AVAILABLE }, "nothing"],
      [{ errorCode: errorCodes.TOPIC_ALREADY_EXISTS }, "nothing"],
      [{ errorCode: errorCodes.ELECTION_NOT_NEEDED }, "nothing"],
    ],
  );
});

describe("persistent-error: some batches are rejected", () => {
  verdicts(
    { errorCode: errorCodes.INVALID_RECORD as number, errors: 3 },
    (script, { errorCode, errors }) => {
      const app = script.connect("app");
      for (const at of range(errors)) app.produce(at, { errorCode }).produce(at);
    },
    [
      [{}, "problem persistent-error"],
      [{ errors: 2 }, "nothing"],
      [{ errorCode: errorCodes.OUT_OF_ORDER_SEQUENCE_NUMBER }, "nothing"],
      [{ errorCode: errorCodes.UNKNOWN_PRODUCER_ID }, "nothing"],
    ],
  );
});

describe("persistent-error: the first request of each connection fails", () => {
  verdicts(
    { connections: 3, requests: 1, errorCode: 0 },
    (script, { connections, requests, errorCode }) => {
      for (const at of spread(connections, 11)) {
        const app = script.connect("app", { at });
        for (const _ of range(requests)) app.ask(at, "ApiVersions", {}, errorCode ? { errorCode } : null);
        app.close(at, "broker");
      }
    },
    [
      [{}, "problem persistent-error"],
      [{ connections: 2, requests: 2 }, "nothing"],
      [{ errorCode: errorCodes.UNSUPPORTED_VERSION }, "nothing"],
    ],
  );
});
