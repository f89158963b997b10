// The checks in checks/errors, just below and just above their thresholds.
import { describe } from "vitest";
import { errorCodes } from "../../../../src/core/messages/index.ts";
import { ACK } from "../../../traffic/capture/tcp-script.ts";
import { beMember } from "../member.ts";
import { range, spread, type Write } from "../script.ts";
import { verdicts } from "../verdicts.ts";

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
    { asks: 3, end: 4.1, othersSeeItAt: -1, name: "orders" },
    (script, { asks, end, othersSeeItAt, name }) => {
      const app = script.connect("app");
      for (const at of spread(asks, 2, 1)) app.metadata(at, { name, errorCode: 3 });
      if (othersSeeItAt >= 0) script.connect("other").metadata(othersSeeItAt);
      script.until(end);
    },
    [
      [{}, "problem unknown-topic"],
      [{ end: 3.9 }, "note unknown-topic"],
      [{ name: "app-repartition", end: 15.9 }, "note unknown-topic"],
      [{ name: "app-repartition", end: 16.1 }, "problem unknown-topic"],
      [{ asks: 2 }, "note unknown-topic"],
      [{ asks: 1 }, "nothing"],
      [{ othersSeeItAt: 1.9 }, "problem unknown-topic"],
      [{ othersSeeItAt: 2.1 }, "nothing"],
    ],
  );
});

describe("unknown-topic isn't hidden under another client's missing ACL for that topic", () => {
  verdicts(
    {},
    (script) => {
      const [app, other] = [script.connect("app"), script.connect("other")];
      for (const at of spread(3, 2, 1)) {
        app.metadata(at, { errorCode: errorCodes.UNKNOWN_TOPIC_OR_PARTITION });
        other.metadata(at, { errorCode: errorCodes.TOPIC_AUTHORIZATION_FAILED });
      }
      script.until(5);
    },
    [[{}, "problem not-authorized, problem unknown-topic"]],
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
    { seconds: 4.9, recovers: true, errorCode: 19, errors: 3, gapAt: 0, end: 5 },
    (script, { seconds, recovers, errorCode, errors, gapAt, end }) => {
      const app = script.connect("app");
      for (const at of spread(errors, seconds)) app.produce(at, { errorCode });
      if (recovers) app.produce(seconds);
      if (gapAt) {
        script.lose(gapAt, "app");
      }
      script.until(end);
    },
    [
      [{}, "note not-enough-replicas"],
      [{ errorCode: 20 }, "note not-enough-replicas"],
      [{ seconds: 5.1 }, "problem not-enough-replicas"],
      [{ seconds: 5.1, errors: 2 }, "note not-enough-replicas"],
      [{ recovers: false, end: 10 }, "problem not-enough-replicas"],
      [{ recovers: false, gapAt: 5, end: 9.8 }, "problem not-enough-replicas"],
      [{ recovers: false, gapAt: 5, end: 10 }, "note not-enough-replicas"],
      [{ recovers: false, gapAt: 1, end: 10 }, "problem not-enough-replicas"],
    ],
  );
});

describe("producer-fenced", () => {
  verdicts<Write>({ errorCode: 90 }, (script, write) => script.connect("app").produce(0, write), [
    // Without a transaction, nobody writes the records again.
    [{}, "problem persistent-error"],
    [{ transactionalId: "tx" }, "problem producer-fenced"],
    [{ transactionalId: "tx", errorCode: 47 }, "problem producer-fenced"],
  ]);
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
      [{ recovers: true, seconds: 9.9 }, "nothing"],
      [{ recovers: true, seconds: 29.9 }, "note persistent-error"],
      [{ recovers: true, seconds: 30.1 }, problem],
      [{ recovers: true, seconds: 30.1, errors: 2 }, "nothing"],
      [{ seconds: 119 }, problem],
      [{ seconds: 121 }, "nothing"],
      [{ errorCode: final, seconds: 1.1 }, problem],
      [{ errorCode: final, seconds: 0.9 }, "nothing"],
      [{ errorCode: final, errors: 2 }, "nothing"],
      [{ errorCode: final, recovers: true, seconds: 9.9 }, "nothing"],
      [{ errorCode: errorCodes.DUPLICATE_BROKER_REGISTRATION, seconds: 9.9 }, "nothing"],
      [{ errorCode: errorCodes.DUPLICATE_BROKER_REGISTRATION }, problem],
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
      [{ errors: 1 }, "problem persistent-error"],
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

describe("unknown-topic: the errors stop", () => {
  verdicts(
    { end: 12.1, hasGap: true },
    (script, { end, hasGap }) => {
      const app = script.connect("app");
      for (const at of range(3)) app.metadata(at, { errorCode: 3 });
      script.lose(3, hasGap ? "app" : "other");
      script.until(end);
    },
    [
      [{}, "note unknown-topic"],
      [{ end: 11.9 }, "problem unknown-topic"],
      [{ hasGap: false }, "problem unknown-topic"],
    ],
  );
});

describe("persistent-error: the client stops after one error", () => {
  verdicts(
    { end: 6.1, errorCode: errorCodes.INVALID_REQUEST as number, goesOn: false },
    (script, { end, errorCode, goesOn }) => {
      const app = script.connect("app").listOffsets(1, errorCode);
      if (goesOn) app.produce(3);
      script.until(end);
    },
    [
      [{}, "problem persistent-error"],
      [{ end: 5.9 }, "nothing"],
      [{ goesOn: true }, "nothing"],
      [{ errorCode: errorCodes.NOT_LEADER_OR_FOLLOWER }, "nothing"],
    ],
  );
});

describe("persistent-error: the client recovers each time", () => {
  verdicts(
    { runs: 4, seconds: 10.1 },
    (script, { runs, seconds }) => {
      const app = script.connect("app");
      for (const at of spread(runs, seconds)) app.listOffsets(at, 6).listOffsets(at, 0);
    },
    [
      [{}, "note persistent-error"],
      [{ runs: 3 }, "nothing"],
      [{ seconds: 9.9 }, "nothing"],
    ],
  );
});

describe("persistent-error: the cluster has no coordinator", () => {
  verdicts(
    { nodes: [1, 2] },
    (script, { nodes }) => {
      const app = script.connect("app").leaders(0, [1], nodes);
      for (const at of spread(3, 11)) app.ask(at, "FindCoordinator", { key: "g" }, { errorCode: 15 });
    },
    [
      [
        {},
        "problem persistent-error",
        [
          "FindCoordinator keeps failing with COORDINATOR_NOT_AVAILABLE for group `g`",
          "Client `app` (10.0.0.100) got COORDINATOR_NOT_AVAILABLE from FindCoordinator 3 times in 11 s.",
          "The cluster has 2 brokers. By default, the coordinator's internal topic needs 3 replicas.",
          "Lower the broker's offsets.topic.replication.factor to 2, or start more brokers.",
        ],
      ],
      [{ nodes: [1, 2, 3] }, "problem persistent-error"],
    ],
  );
});

describe("member-fenced", () => {
  verdicts(
    { errorCode: errorCodes.FENCED_INSTANCE_ID as number },
    (script, { errorCode }) => {
      const first = beMember(script.connect("first"), { id: "a", instanceId: "one", until: 6 });
      beMember(script.connect("second"), { id: "b", instanceId: "one", from: 7, until: 10 });
      first.ask(9, "Heartbeat", { groupId: "g", memberId: "a" }, { errorCode });
    },
    [
      [
        {},
        "problem member-fenced",
        [
          "Two members of group `g` use instance ID `one`",
          "Client `second` (10.0.0.100) is in the group instead.",
          "Client `first` (10.0.0.100) got FENCED_INSTANCE_ID from Heartbeat once. A consumer stops after this error.",
          "Give each instance its own value for the equivalent of Java's group.instance.id. In a restart, stop the old instance before you start the new one.",
        ],
      ],
      [{ errorCode: 0 }, "nothing"],
    ],
  );
});

describe("offline-partition", () => {
  verdicts(
    { seconds: 10.1, replica: 2 },
    (script, { seconds, replica }) => {
      const partitions = [{ errorCode: 5, leaderId: -1, replicaNodes: [replica], isrNodes: [replica] }];
      const app = script.connect("app").metadata(0, { partitions });
      app.metadata(5, { partitions: [{ ...partitions[0], isrNodes: [] }] });
      app.metadata(seconds, { partitions: [{ leaderId: replica, replicaNodes: [replica], isrNodes: [replica] }] });
    },
    [
      [
        {},
        "problem offline-partition",
        [
          "Partition `orders-0` had no leader",
          "Partition 0 has the replicas [2], and broker 2 was down.",
          "Nobody could write to or read from the partition for 10 s. Producers fail when their records time out.",
          "Client `app` (10.0.0.100) got LEADER_NOT_AVAILABLE from Metadata twice in 5.0 s.",
          "Use 3 replicas, so that another broker can take over.",
        ],
      ],
      [{ seconds: 9.9 }, "note offline-partition"],
      // Its broker is up, so it is an election.
      [{ replica: 0 }, "nothing"],
    ],
  );
});

describe("shared-address", () => {
  verdicts(
    { second: "10.0.0.1", errorCode: errorCodes.NOT_LEADER_OR_FOLLOWER as number },
    (script, { second, errorCode }) => {
      const brokers = ["10.0.0.1", second].map((host, nodeId) => ({ nodeId, host, port: 9092 }));
      script.connect("app").ask(0, "Metadata", {}, { brokers }).listOffsets(1, errorCode);
    },
    [
      [
        {},
        "problem shared-address",
        [
          "Brokers 0 and 1 both advertise `10.0.0.1:9092`, so requests reach the wrong broker",
          "A client must be able to choose the broker that it connects to. A load balancer only works for the first connection.",
          "Client `app` (10.0.0.100) got NOT_LEADER_OR_FOLLOWER from ListOffsets once.",
          "Set advertised.listeners on each broker to a host or a port that leads only to that broker.",
        ],
      ],
      [{ second: "10.0.0.2" }, "nothing"],
      [{ errorCode: 0 }, "nothing"],
    ],
  );
});

describe("slow-replica: writes time out", () => {
  verdicts(
    { errors: 2, latency: 0.95, recovers: false },
    (script, { errors, latency, recovers }) => {
      const app = script.connect("app");
      for (const at of range(errors)) app.produce(at, { acks: -1, latency, errorCode: errorCodes.REQUEST_TIMED_OUT });
      if (recovers) app.produce(3, { acks: -1 });
    },
    [
      [
        {},
        "problem slow-replica",
        [
          "Writes to topic `orders` time out, because a follower is behind",
          "Client `app` (10.0.0.100) got REQUEST_TIMED_OUT from Produce twice in 1.0 s.",
          "Broker 10.0.0.1:9092 held these requests for seconds. It waits until all in-sync replicas have copied each write to topic `orders`.",
          "The capture doesn't show which follower is behind.",
          "Check the disk, the network and the log of each follower of the partitions of topic `orders` that broker 10.0.0.1:9092 leads.",
        ],
      ],
      [{ errors: 1 }, "nothing"],
      [{ latency: 0.85 }, "nothing"],
      [{ recovers: true }, "note slow-replica"],
    ],
  );
});

describe("malformed-message", () => {
  // The response has a correlation ID and a throttle time, and then says that it has 9 topics.
  const response = Buffer.from("0000000c000000010000000000000009", "hex");
  verdicts(
    { topics: 9, isLost: false },
    (script, { topics, isLost }) => {
      const app = script.connect("app").listOffsets(0, 0).ask(1, "ListOffsets", {}, null);
      app.send(1, "broker", ACK, Buffer.from(response).fill(topics, 15), isLost);
      app.listOffsets(2, 0);
    },
    [
      [
        {},
        "note malformed-message",
        [
          "Broker 10.0.0.1:9092 sent 1 malformed ListOffsets response",
          "The bytes don't fit the version in the request's header.",
          "Open the evidence with kwire capture --tree, which names the sender's likely mistakes. For a fork of Kafka, pass its schemas with --add-schemas.",
        ],
      ],
      [{ topics: 0 }, "nothing"],
      [{ isLost: true }, "nothing"],
    ],
  );
});
