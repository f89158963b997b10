// The checks in checks/requests, just below and just above their thresholds.
import { describe } from "vitest";
import { errorCodes } from "../../../../src/core/messages/index.ts";
import { ACK, FIN, SYN } from "../../../traffic/capture/tcp-script.ts";
import { beMember, every } from "../member.ts";
import { Peer, range, spread } from "../script.ts";
import { verdicts } from "../verdicts.ts";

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
      [{ firstGivesUpAt: 4.7 }, "problem unanswered-requests"],
      [{ firstGivesUpAt: 3.9 }, "nothing"],
      [{ api: "SyncGroup" }, "nothing"],
      [{ isLost: true }, "nothing"],
    ],
  );
});

describe("broker-unreachable: for a long time", () => {
  verdicts(
    { seconds: 10.1, nodes: [1], acceptsAgain: false },
    (script, { seconds, nodes, acceptsAgain }) => {
      script.connect("app").leaders(0, [1], nodes).produce(0);
      for (const at of [1, 1 + seconds]) script.refuse(at, 1);
      if (acceptsAgain) script.connect("app", { at: 12 }).ask(12, "ApiVersions", {}, null);
    },
    [
      [
        {},
        "problem broker-unreachable",
        [
          "Broker 10.0.0.1:9092 stopped accepting connections",
          "2 attempts from 10.0.0.100 failed, the last one 0.0 s before the capture ends.",
          "No other broker serves the clients.",
          "If the broker wasn't just restarting, read its log and start it again. If it's running, a firewall or a proxy rejects the connections. This command shows whether the broker is still in the cluster.",
        ],
      ],
      [{ seconds: 9.9 }, "note broker-unreachable"],
      [{ nodes: [1, 2] }, "note broker-unreachable"],
      [{ acceptsAgain: true }, "nothing"],
    ],
  );
});

describe("broker-outage", () => {
  verdicts(
    { seconds: 10.1, respondsAt: 0 },
    (script, { seconds, respondsAt }) => {
      script.connect("app").produce(respondsAt);
      for (const at of spread(3, 1 + seconds, 1)) script.refuse(at, 1);
      script.connect("app", { at: 12 }).produce(12);
    },
    [
      [
        {},
        "note broker-outage",
        [
          "Broker 10.0.0.1:9092 was unavailable for 11 s",
          "From 22:13:21 UTC on, the broker refused or closed 3 connections. It responded again at 22:13:32 UTC.",
          "A capture can't show records that a producer gave up in that time without ever sending them. Read the producers' logs.",
          "If the outage wasn't a planned restart, read the broker's log for that time. If the log shows nothing, check the proxies in front of the broker.",
        ],
      ],
      [{ seconds: 9.9 }, "nothing"],
      [{ respondsAt: 5 }, "nothing"],
    ],
  );
});

describe("broker-blocked: attempts to connect get no reply", () => {
  verdicts(
    { attempts: 2, respondsAt: 4.1, hasGap: false },
    (script, { attempts, respondsAt, hasGap }) => {
      script.connect("other").produce(0).produce(respondsAt);
      for (const _ of range(attempts)) script.socket({ host: 101 })(1, "client", SYN);
      script
        .connect("unlucky", { broker: hasGap ? 1 : 2 })
        .ask(1, "ApiVersions", {}, {})
        .lose(1.5);
      script.until(9);
    },
    [
      [
        {},
        "problem broker-blocked",
        [
          "Clients at 10.0.0.101 can't reach broker 10.0.0.1:9092, although the broker is up",
          "2 attempts to connect got no reply.",
          "The broker still responds on other connections.",
          "Check the firewalls and the route from 10.0.0.101 to 10.0.0.1:9092. Run this command on the client's host and on another host. If it fails on both, the broker may be too busy to accept connections.",
        ],
      ],
      [{ attempts: 1 }, "note broker-blocked"],
      [{ respondsAt: 3.9 }, "nothing"],
      [{ hasGap: true }, "note broker-blocked"],
    ],
  );
});

describe("idle-drop and broker-blocked: TCP sends a request again", () => {
  verdicts(
    { idle: 5.1, resends: 2, reconnects: true, servesOthers: false, isOutage: false },
    (script, { idle, resends, reconnects, servesOthers, isOutage }) => {
      if (!isOutage) script.connect("busy").listOffsets(idle + 1.5, 0);
      const app = script.connect("app").listOffsets(0, 0);
      app.send(0, "client", ACK);
      app.ask(idle, "ListOffsets", {}, null);
      for (const i of range(resends)) app.resend(idle + 0.2 * 2 ** i);
      app.send(idle + 2.9, "client", FIN | ACK);
      if (reconnects) script.connect("app", { at: idle + 2.9 }).listOffsets(idle + 2.95, 0);
      if (servesOthers) script.connect("other", { host: 101 }).listOffsets(idle + 3.1, 0);
    },
    [
      [
        {},
        "problem idle-drop",
        [
          "Client `app` loses its connections while they are idle",
          "Client `app` (10.0.0.100) sent ListOffsets after 5.1 s of silence. TCP retransmitted the request twice, and got neither an ACK nor a reset.",
          "A new connection to broker 10.0.0.1:9092 worked. So a firewall, a NAT or a load balancer drops connections that are idle for that long.",
          "Lower the equivalent of Java's connections.max.idle.ms in client `app` to less than the firewall's idle timeout.",
        ],
      ],
      [{ isOutage: true }, "problem idle-drop", ["Client `app` lost a connection after it was idle"]],
      [{ idle: 4.9 }, "note unanswered-requests"],
      [{ resends: 1 }, "nothing"],
      [{ reconnects: false }, "problem unanswered-requests"],
      [{ reconnects: false, servesOthers: true, idle: 4.9 }, "problem broker-blocked"],
      // A firewall may only have forgotten the idle connection.
      [{ reconnects: false, servesOthers: true }, "problem unanswered-requests"],
    ],
  );
});

describe("unanswered-requests: the client gives up", () => {
  const problem = "problem unanswered-requests";
  verdicts(
    { seconds: 3.1, tries: 1, maxWaitMs: 0, recovers: false, hasGap: false },
    (script, { seconds, tries, maxWaitMs, recovers, hasGap }) => {
      for (const at of spread(tries, 5 * tries - 5))
        script
          .connect("app", { at })
          .ask(at, "Fetch", { maxWaitMs }, null)
          .close(at + seconds);
      if (recovers) script.connect("app", { at: 20 }).ask(20, "Fetch", {}, {});
      script
        .connect(hasGap ? "app" : "other")
        .ask(0, "ApiVersions", {}, {})
        .lose(0.05)
        .close(0.1);
    },
    [
      [
        {},
        problem,
        [
          "Client `app` got no response to Fetch from broker 10.0.0.1:9092",
          "Client `app` (10.0.0.100) sent the request at 22:13:20 UTC, and closed the connection after 3.1 s.",
          "Read the broker's log for that time. If the log shows nothing, a proxy may hold the request. If the broker is only slow, raise the equivalent of Java's request.timeout.ms.",
        ],
      ],
      [{ seconds: 2.9 }, "nothing"],
      [{ maxWaitMs: 500 }, "nothing"],
      [{ recovers: true, tries: 2 }, "note unanswered-requests"],
      [{ recovers: true, tries: 3 }, problem],
      [{ maxWaitMs: 5000, tries: 3, seconds: 1.1 }, problem],
      [{ maxWaitMs: 5000, tries: 3, seconds: 0.9 }, "nothing"],
      [{ maxWaitMs: 5000, tries: 2, seconds: 1.1 }, "nothing"],
      [{ hasGap: true }, "nothing"],
    ],
  );
});

describe("unanswered-requests: the client still waits", () => {
  verdicts(
    { seconds: 10.1 },
    (script, { seconds }) => {
      script.connect("app").ask(0, "ListOffsets", {}, null);
      script.connect("other").listOffsets(seconds, 0);
    },
    [
      [
        {},
        "note unanswered-requests",
        [
          "Client `app` got no response to ListOffsets from broker 10.0.0.1:9092",
          "Client `app` (10.0.0.100) sent the request at 22:13:20 UTC, and was still waiting after 10 s.",
          "Read the broker's log for that time. If the log shows nothing, a proxy may hold the request. If the broker is only slow, raise the equivalent of Java's request.timeout.ms.",
        ],
      ],
      [{ seconds: 9.9 }, "nothing"],
    ],
  );
});

describe("idle-close", () => {
  verdicts(
    { idles: [9, 9], pause: 3.1, closer: "broker" as "broker" | "client" },
    (script, { idles, pause, closer }) => {
      for (const [i, idle] of idles.entries())
        script
          .connect("app", { at: i * pause })
          .listOffsets(i * pause, 0)
          .close(i * pause + idle, closer);
    },
    [
      [
        {},
        "note idle-close",
        [
          "Broker 10.0.0.1:9092 closes the connections of client `app` after 9.0 s without a request",
          "The broker, or a proxy in front of it, closed an idle connection twice. No request was waiting, so nothing is lost. The client may log the disconnect as an error.",
          "You don't need to do anything. To avoid these log messages, lower the equivalent of Java's connections.max.idle.ms in the client to less than that idle time.",
        ],
      ],
      [{ idles: [9] }, "nothing"],
      [{ pause: 2.9 }, "nothing"],
      [{ idles: [9, 11.2] }, "note idle-close"],
      [{ idles: [9, 11.3] }, "nothing"],
      [{ idles: [1.9, 1.9] }, "nothing"],
      [{ closer: "client" }, "nothing"],
    ],
  );
});

describe("slow-rebalance: the group waits for a member that is alive", () => {
  verdicts(
    { waited: 30.1, generation: 2 },
    (script, { waited, generation }) => {
      const joined = { generation, from: 1 + waited, until: 2 + waited };
      beMember(script.connect("app"), { ...joined, waited });
      beMember(script.connect("slow"), { ...joined, id: "s", partitions: [1] });
    },
    [
      [
        {},
        "problem slow-rebalance",
        [
          "A rebalance of group `g` took 30 s",
          "Client `app` (10.0.0.100) waited that long for JoinGroup.",
          "The group waited for client `slow`. A member only joins again when it polls.",
          "Let each member poll more often: handle fewer records between polls. Close consumers when they stop.",
        ],
      ],
      [{ waited: 29.9 }, "note slow-rebalance"],
      [{ waited: 10.1 }, "note slow-rebalance"],
      [{ waited: 9.9 }, "nothing"],
      [{ generation: 1 }, "nothing"],
    ],
  );
});

describe("slow-rebalance: JoinGroup still waits at the end", () => {
  verdicts(
    { seconds: 30.1 },
    (script, { seconds }) => {
      const slow = beMember(script.connect("slow"), { id: "s", until: 1 });
      for (const name of ["app", "peer"])
        script.connect(name).ask(2, "JoinGroup", { groupId: "g", rebalanceTimeoutMs: 300_000 }, null);
      for (const at of every(3, 2 + seconds, 3))
        slow.ask(at, "Heartbeat", { groupId: "g", memberId: "s" }, { errorCode: errorCodes.REBALANCE_IN_PROGRESS });
    },
    [
      [
        {},
        "problem slow-rebalance",
        [
          "A rebalance of group `g` took at least 30 s",
          "Client `app` (10.0.0.100) waited that long for JoinGroup, and got no response.",
          "The group waited for client `slow`. A member only joins again when it polls.",
          "Let each member poll more often: handle fewer records between polls. Close consumers when they stop.",
        ],
      ],
      [{ seconds: 10.1 }, "note slow-rebalance"],
      [{ seconds: 9.9 }, "nothing"],
    ],
  );
});

describe("slow-rejoin", () => {
  verdicts(
    { waited: 10.1, leaves: false, hasGap: false },
    (script, { waited, leaves, hasGap }) => {
      const old = beMember(script.connect("rdkafka"), { id: "old", until: 6 });
      if (leaves) old.leave(6, "old");
      script.lose(7, hasGap ? "rdkafka" : "other");
      beMember(script.connect("rdkafka", { at: 8 }), { generation: 2, from: 8 + waited, until: 9 + waited, waited });
    },
    [
      [
        {},
        "problem slow-rejoin",
        [
          "Group `g` waited 10 s for a member that had stopped",
          "Client `rdkafka` (10.0.0.100) stopped sending requests without leaving the group. The coordinator keeps the member in the group until its session times out.",
          "When the client came back, it got no partitions for 10 s.",
          "Close the consumer when the application stops, or lower session.timeout.ms (now 45,000, at most max.poll.interval.ms). With a fixed group.instance.id, a restart doesn't wait at all.",
        ],
      ],
      [{ waited: 9.9 }, "nothing"],
      [{ leaves: true }, "note slow-rebalance"],
      [{ hasGap: true }, "note slow-rebalance"],
    ],
  );
});

describe("slow-rejoin with Streams", () => {
  const clientId = "billing-StreamThread-1-consumer";
  verdicts(
    {},
    (script) => {
      beMember(script.connect(clientId), { id: "old", until: 6 });
      beMember(script.connect(clientId, { at: 8 }), { generation: 2, from: 19, until: 20, waited: 11 });
    },
    [
      [
        {},
        "problem slow-rejoin",
        [
          "Group `g` waited 11 s for a member that had stopped",
          `Client \`${clientId}\` (10.0.0.100) stopped sending requests without leaving the group. The coordinator keeps the member in the group until its session times out.`,
          "When the client came back, it got no partitions for 11 s.",
          "Streams can stay in its group after close(). Pass CloseOptions with LEAVE_GROUP to that call (Kafka 4.2 and later), or lower session.timeout.ms (now 45,000). With a fixed group.instance.id, a restart doesn't wait at all.",
        ],
      ],
    ],
  );
});

describe("unanswered-requests and persistent-error: the capture lacks the response to ApiVersions", () => {
  verdicts(
    { goesOn: false, closer: "client" as "client" | "broker" },
    (script, { goesOn, closer }) => {
      for (const at of spread(3, 12)) {
        const app = script.connect("app", { at }).ask(at, "ApiVersions", {}, null);
        if (goesOn) app.listOffsets(at + 1, 0);
        app.close(at + 4, closer);
      }
    },
    [
      [{}, "problem unanswered-requests"],
      [{ goesOn: true }, "nothing"],
      [{ closer: "broker" }, "problem persistent-error"],
      [{ closer: "broker", goesOn: true }, "nothing"],
    ],
  );
});

describe("a connection from before the capture gets no response", () => {
  verdicts(
    { hadResponse: false, cantConnect: false },
    (script, { hadResponse, cantConnect }) => {
      const app = new Peer("app", script.socket(), new Map());
      if (hadResponse) app.listOffsets(0, 0);
      app.ask(1, "ListOffsets", {}, null).close(6);
      if (cantConnect) script.socket()(6, "client", SYN);
      script.connect("other", { host: 101 }).listOffsets(0, 0).listOffsets(10, 0);
    },
    [
      [{}, "nothing"],
      [{ hadResponse: true }, "problem unanswered-requests"],
      [{ cantConnect: true }, "problem broker-blocked"],
    ],
  );
});

describe("slow-rebalance: the member that the group waits for never joins", () => {
  const text = (line: string): string[] => [
    "A rebalance of group `g` took 40 s",
    "Client `app` (10.0.0.100) waited that long for JoinGroup.",
    line,
  ];
  const UNKNOWN = text("The capture doesn't show the member that the group waited for.");
  verdicts(
    { clientId: "slow", beatsUntil: 48, endsAt: 49.9, leaves: true, hasStart: true },
    (script, { clientId, beatsUntil, endsAt, leaves, hasStart }) => {
      const slow = script.connect(clientId);
      if (hasStart) beMember(slow, { id: "s", until: 9 });
      const beat = (at: number, errorCode: number) =>
        slow.ask(at, "Heartbeat", { groupId: "g", memberId: "s", generationId: 1 }, { errorCode });
      for (const at of every(3, beatsUntil, 12)) beat(at, errorCodes.REBALANCE_IN_PROGRESS);
      if (leaves) slow.leave(endsAt, "s");
      else beat(endsAt, errorCodes.UNKNOWN_MEMBER_ID).join(52, "t", 3);
      beMember(script.connect("app"), { generation: 2, from: 50, until: 52, waited: 40 });
    },
    [
      [
        {},
        "problem slow-rebalance",
        text("The group waited for client `slow`, until it left. A member only joins again when it polls."),
      ],
      [
        { clientId: "app" },
        "problem slow-rebalance",
        text("The group waited for client `app`, until it left. A member only joins again when it polls."),
      ],
      [
        { leaves: false, endsAt: 51 },
        "problem slow-rebalance",
        text(
          "The group waited for client `slow`, until the broker removed it. A member only joins again when it polls.",
        ),
      ],
      [
        { hasStart: false },
        "problem slow-rebalance",
        text("The group waited for client `slow`, until it left. A member only joins again when it polls."),
      ],
      [{ beatsUntil: 45, endsAt: 48.9 }, "problem slow-rebalance", UNKNOWN],
      [{ leaves: false, beatsUntil: 15, endsAt: 18 }, "problem slow-rebalance", UNKNOWN],
    ],
  );
});
