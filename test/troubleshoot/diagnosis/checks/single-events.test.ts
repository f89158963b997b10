// Events that count although they happen only once.
import { describe } from "vitest";
import { errorCodes } from "../../../../src/core/messages/index.ts";
import { assignmentBytes, beMember, every, subscriptionBytes } from "../member.ts";
import { type Peer, range, stampAt } from "../script.ts";
import { verdicts } from "../verdicts.ts";

const DAY = 86_400;

describe("the broker closes the connection after one request", () => {
  const problem = "problem persistent-error";
  const stopped = [
    "Client `app` stopped after CreateTopics failed with a closed connection at 10.0.0.1:9092",
    "The broker closed the connection after CreateTopics from client `app` once.",
  ];
  verdicts(
    { version: 1, offers: [2, 7] as number[], next: "ends", watched: 0, restarts: false },
    (script, { version, offers: [minVersion, maxVersion], next, watched, restarts }) => {
      const app = script.connect("app").speaks({ CreateTopics: version });
      const bootstrap = script.connect("app").metadata(0);
      if (minVersion !== undefined)
        app.ask(0, "ApiVersions", {}, { apiKeys: [{ apiKey: 19, minVersion, maxVersion }] });
      app.ask(1, "CreateTopics", {}, null).close(1.01, "broker");
      if (next === "retries") bootstrap.ask(1.5, "CreateTopics", {}, {});
      if (next === "writes") bootstrap.produce(3);
      if (next === "ends") bootstrap.close(1.1);
      if (restarts) script.refuse(2, 1);
      if (watched) script.connect("other").listOffsets(watched, 0);
    },
    [
      [{}, problem, [...stopped, "The client sends CreateTopics v1. The broker needs v2 or later."]],
      [
        { version: 4, offers: [0, 3] },
        problem,
        [...stopped, "The client sends CreateTopics v4. The broker only supports up to v3."],
      ],
      [
        { offers: [] },
        problem,
        [
          ...stopped,
          "The client sends CreateTopics v1. The broker may not support that version: current brokers need v2 or later.",
        ],
      ],
      [{ next: "retries" }, "nothing"],
      [{ next: "writes", watched: 9 }, "note persistent-error"],
      [{ next: "waits" }, "note persistent-error"],
      [{ next: "waits", watched: 6.1 }, problem],
      // An older broker takes that version, so the reason is unknown.
      [{ offers: [0, 7] }, "nothing"],
      [
        { offers: [0, 7], watched: 6.1 },
        problem,
        [
          ...stopped,
          "Read the broker's log. A broker closes a connection if the listener needs a login, or if a request is malformed or too large. If the log has nothing, a proxy closed the connection. This command tests the listener and the login.",
        ],
      ],
      [{ offers: [0, 7], watched: 6.1, restarts: true }, "nothing"],
    ],
  );
});

describe("a client gets one final error", () => {
  verdicts(
    { api: "InitProducerId" as "InitProducerId" | "CreateTopics" | "DeleteTopics", next: "ends" },
    (script, { api, next }) => {
      const errorCode = errorCodes.INVALID_REQUEST;
      const entries = [{ name: "orders", errorCode }];
      const response = {
        InitProducerId: { errorCode },
        CreateTopics: { topics: entries },
        DeleteTopics: { responses: entries },
      };
      const app = script.connect("app").ask(1, api, {}, response[api]);
      if (next === "ends") app.close(1.1);
      if (next.includes("reads")) app.fetch(7, { offset: 0, end: 0 });
      if (next.includes("writes")) app.produce(7);
    },
    [
      [{}, "problem persistent-error"],
      [{ api: "CreateTopics" }, "problem persistent-error"],
      [{ api: "DeleteTopics" }, "nothing"],
      [{ next: "stays connected" }, "nothing"],
      [{ next: "reads" }, "problem persistent-error"],
      [{ next: "reads and writes" }, "nothing"],
    ],
  );
});

/** Makes a subscription or an assignment say that it has a version, without that version's fields. */
const saying = (version: number, bytes: Buffer): Buffer => Buffer.from(bytes).fill(version, 1, 2);

/** Joins as the member `m`, with the topic `orders`. A leader also gets the subscription of the member `x`. */
function join(peer: Peer, at: number, generationId: number, other?: Buffer): Peer {
  const metadata = subscriptionBytes(["orders"]);
  const request = { groupId: "g", memberId: "m", protocolType: "consumer", protocols: [{ name: "range", metadata }] };
  const members = other
    ? [
        { memberId: "m", metadata },
        { memberId: "x", metadata: other },
      ]
    : [];
  return peer.ask(at, "JoinGroup", request, { memberId: "m", generationId, protocolName: "range", members });
}

describe("failed-assignment: a leader doesn't send SyncGroup", () => {
  verdicts(
    { rounds: 1, version: 1, away: 10.1, leaver: "m", returns: false, hasGap: false },
    (script, { rounds, version, away, leaver, returns, hasGap }) => {
      const app = script.connect("app");
      for (const i of range(rounds)) join(app, i, i + 1, saying(version, subscriptionBytes(["other"])));
      app.leave(rounds, leaver);
      if (returns) beMember(app, { generation: 9, from: rounds + 1, until: rounds + 2 });
      script.lose(0.5, hasGap ? "app" : "other").until(rounds + away);
    },
    [
      [
        {},
        "problem failed-assignment",
        [
          "Client `app` leads group `g`, but doesn't assign its partitions",
          "Client `app` (10.0.0.100) got the members' subscriptions once, and left or joined again instead of sending SyncGroup.",
          "The subscription of member `x` says v1, but only has the fields of v0. Other libraries may fail to read it.",
        ],
      ],
      [{ away: 9.9 }, "nothing"],
      [{ returns: true }, "nothing"],
      [{ hasGap: true }, "nothing"],
      // Another consumer has the same client ID.
      [{ leaver: "twin" }, "nothing"],
      [{ version: 0, rounds: 2 }, "nothing"],
      [{ version: 0, rounds: 3 }, "problem failed-assignment"],
    ],
  );
});

describe("failed-assignment: a leader gives up three times", () => {
  verdicts(
    { syncsBetween: false },
    (script, { syncsBetween }) => {
      const app = script.connect("app");
      const other = subscriptionBytes(["orders"]);
      for (const i of range(3)) {
        join(app, i, 2 * i + 1, other).leave(i + 0.1, "m");
        if (!syncsBetween || i === 2) continue;
        join(app, i + 0.2, 2 * i + 2, other);
        app.ask(i + 0.3, "SyncGroup", { groupId: "g", memberId: "m" }, { assignment: assignmentBytes([0]) });
      }
    },
    [
      [{}, "problem failed-assignment"],
      [{ syncsBetween: true }, "problem rebalance-storm"],
    ],
  );
});

describe("failed-assignment: a member leaves when it gets its assignment", () => {
  verdicts(
    { missingBytes: 6 },
    (script, { missingBytes }) => {
      const bytes = assignmentBytes([0]);
      const assignment = bytes.subarray(0, bytes.length - missingBytes);
      join(script.connect("app"), 0, 1)
        .ask(0, "SyncGroup", { groupId: "g", memberId: "m" }, { assignment })
        .leave(1, "m");
      script.until(12);
    },
    [
      [{}, "problem failed-assignment", ["Client `app` leaves group `g` when it gets its assignment"]],
      [{ missingBytes: 0 }, "nothing"],
    ],
  );
});

describe("a member gets no partitions of a topic that only it subscribes to", () => {
  verdicts(
    { topic: "refunds", exists: true, hasLeader: true },
    (script, { topic, exists, hasLeader }) => {
      const app = beMember(script.connect("app"), { topic, partitions: [], until: 11 });
      if (exists) app.metadata(0, { name: topic, partitions: [{}] });
      if (hasLeader) beMember(script.connect("leader"), { id: "l", leads: true, until: 11 });
    },
    [
      [
        {},
        "problem mixed-subscriptions",
        ["Members of group `g` subscribe to different topics, and nobody gets topic `refunds`"],
      ],
      [{ topic: "orders" }, "note idle-members"],
      [{ exists: false }, "note idle-members"],
      [
        { hasLeader: false },
        "note idle-members",
        [
          "Client `app` of group `g` got no partitions",
          "The assignment stayed empty for 11 s. That is fine for a standby.",
          "The capture shows 1 member, and 1 partition in topic `refunds`.",
          "All partitions may be assigned to other members, including a member that has just stopped. Or the topic is missing, or the group leader has left this member out. This command shows which case applies. If the members subscribe to different topics, give each application its own group ID.",
        ],
      ],
    ],
  );
});

describe("wrong-timestamps", () => {
  const wrote = (when: string): string => `Client \`app\` wrote 5 records with timestamps ${when} to topic \`orders\``;
  const note = "note wrong-timestamps";
  verdicts(
    { age: 7.1 * DAY, scale: 1, start: 0, clientId: "app", topic: "orders", errorCode: 0 },
    (script, { age, scale, start, clientId, topic, errorCode }) => {
      const timestamp = Math.round(scale * stampAt(-age));
      script.connect(clientId).produce(0, { topic, count: 5, timestamp, errorCode });
      if (!errorCode)
        for (const at of every(1, 2, 1)) script.connect("reader").fetch(at, { topic, offset: 5, end: 5, start });
    },
    [
      [{}, note, [wrote("far in the past"), "One timestamp is 7 days before the capture's clock."]],
      [{ age: 6.9 * DAY }, "nothing"],
      [{ clientId: "app-StreamThread-1-producer" }, "nothing"],
      [{ clientId: "connector-producer-mirror-0" }, "nothing"],
      [
        { age: 7.1 * DAY, start: 3 },
        "problem wrong-timestamps",
        [
          wrote("far in the past"),
          "One timestamp is 7 days before the capture's clock.",
          "The broker deleted at least 3 of these records before the capture ended.",
        ],
      ],
      // The default retention doesn't explain that.
      [{ age: 6.9 * DAY, start: 3 }, "nothing"],
      [{ topic: "app-changelog", start: 3 }, "nothing"],
      [{ topic: "app-repartition", start: 3 }, "nothing"],
      [
        { age: 0, scale: 0.001 },
        note,
        [
          wrote("far in the past"),
          "One timestamp is 1700000000. That looks like seconds, but Kafka expects milliseconds.",
        ],
      ],
      [{ age: -3601 }, note, [wrote("in the future")]],
      [{ age: -3599 }, "nothing"],
      [
        { age: 0, scale: 1000, errorCode: errorCodes.INVALID_TIMESTAMP },
        "problem persistent-error",
        [
          "Produce failed with INVALID_TIMESTAMP for topic `orders`",
          "Client `app` (10.0.0.100) got INVALID_TIMESTAMP from Produce once.",
          "One timestamp is 1700000000000000. That looks like microseconds, but Kafka expects milliseconds.",
        ],
      ],
    ],
  );
});
