import { describe, expect, test } from "vitest";
import { CLOSED } from "../../../../src/troubleshoot/ledger/index.ts";
import { ACK, FIN } from "../../../traffic/capture/tcp-script.ts";
import type { Peer } from "../../diagnosis/script.ts";
import { ledgerOf, plainAll } from "../plain-facts.ts";

type Row = [title: string, play: (peer: Peer) => unknown, failures: object[]];

async function check(...[, play, expected]: Row): Promise<void> {
  const { failures } = await ledgerOf((script) => play(script.connect("c")));
  expect(plainAll(failures.all.values())).toMatchObject(expected);
}

const NOT_LEADER = { errorCode: 6 };
const failAt = (peer: Peer, ...times: number[]): Peer => times.reduce((own, at) => own.produce(at, NOT_LEADER), peer);
const heartbeat = (peer: Peer, at: number, groupId: string, errorCode: number): Peer =>
  peer.ask(at, "Heartbeat", { groupId }, { errorCode });

describe("a failure", () => {
  test.each<Row>([
    [
      "has its place and the facts of its first request",
      (peer) => failAt(peer, 1),
      [
        {
          name: "NOT_LEADER_OR_FOLLOWER",
          api: "Produce",
          apiVersion: 7,
          topic: "orders",
          partition: 0,
          broker: "10.0.0.1:9092",
          isWhole: true,
          isInterrupted: false,
          transactionalId: undefined,
          expiredSeconds: undefined,
        },
      ],
    ],
    [
      "is another one in another partition",
      (peer) => failAt(peer, 1).produce(2, { ...NOT_LEADER, partition: 1 }),
      [{ partition: 0 }, { partition: 1 }],
    ],
    [
      "is delayed if the broker held it for 0.9 s",
      (peer) => peer.produce(1, { ...NOT_LEADER, latency: 1 }).produce(3, { ...NOT_LEADER, latency: 0.75 }),
      [{ delayed: 1 }],
    ],
    [
      "isn't delayed by the request before it",
      (peer) => peer.ask(1, "Metadata", {}, {}, 2).produce(1, { ...NOT_LEADER, latency: 2.25 }),
      [{ delayed: 0 }],
    ],
    [
      "has the request's transactional ID",
      (peer) => peer.produce(1, { ...NOT_LEADER, transactionalId: "t" }),
      [{ transactionalId: "t" }],
    ],
    [
      "has no empty transactional ID",
      (peer) => peer.produce(1, { ...NOT_LEADER, transactionalId: "" }),
      [{ transactionalId: undefined }],
    ],
    [
      "has the ID whose coordinator is sought",
      (peer) => peer.ask(1, "FindCoordinator", { key: "t", keyType: 1 }, { errorCode: 15 }),
      [{ transactionalId: "t" }],
    ],
    [
      "has the first of several such IDs",
      (peer) =>
        peer
          .speaks({ FindCoordinator: 4 })
          .ask(
            1,
            "FindCoordinator",
            { coordinatorKeys: ["t"], keyType: 1 },
            { coordinators: [{ key: "t", errorCode: 15 }] },
          ),
      [{ transactionalId: "t" }],
    ],
    [
      "doesn't take a group for one",
      (peer) => peer.ask(1, "FindCoordinator", { key: "g", keyType: 0 }, { errorCode: 15 }),
      [{ transactionalId: undefined }],
    ],
    [
      "has the connection's mechanism, and the lifetime of a login that has expired",
      (peer) =>
        peer
          .ask(0, "SaslHandshake", { mechanism: "PLAIN" }, {})
          .ask(1, "SaslAuthenticate", {}, { sessionLifetimeMs: 4000n })
          .produce(5, NOT_LEADER)
          .produce(6, { errorCode: 29 }),
      [{ mechanism: "PLAIN", expiredSeconds: undefined }, { expiredSeconds: 4 }],
    ],
    [
      "has no lifetime if the login has none",
      (peer) => failAt(peer.ask(1, "SaslAuthenticate", {}, {}), 9),
      [{ expiredSeconds: undefined, mechanism: undefined }],
    ],
  ])("%s", check);
});

describe("a run of errors", () => {
  test.each<Row>([
    [
      "has a length from its third error on",
      (peer) => failAt(peer, 1, 2, 4),
      [{ runs: 1, run: { start: 1, count: 3 }, longestSeconds: 3 }],
    ],
    ["has no length with two errors", (peer) => failAt(peer, 1, 2), [{ longestSeconds: 0 }]],
    ["ends with a success", (peer) => failAt(peer, 1).produce(2), [{ run: undefined }]],
    [
      "can begin again",
      (peer) => failAt(failAt(peer, 1, 2, 9).produce(10), 11, 12, 13),
      [{ runs: 2, run: { start: 11, count: 3 }, longestSeconds: 8 }],
    ],
    ["goes on for 60 s without an attempt", (peer) => failAt(peer, 1, 61), [{ run: { start: 1, count: 2 } }]],
    ["begins again after more than 60 s", (peer) => failAt(peer, 1, 62), [{ runs: 1, run: { start: 62, count: 1 } }]],
    [
      "doesn't end with a success elsewhere",
      (peer) => failAt(peer, 1).produce(2, { partition: 1 }).listOffsets(3, 0),
      [{ run: { count: 1 } }],
    ],
    [
      "doesn't end with another error",
      (peer) => failAt(peer, 1).produce(2, { errorCode: 7 }),
      [{ run: { count: 1 } }, { run: { count: 1 } }],
    ],
    ["of a topic ends with that topic", (peer) => peer.metadata(1, { errorCode: 3 }).metadata(2), [{ run: undefined }]],
    [
      "of a whole request ends with its API",
      (peer) => peer.ask(1, "InitProducerId", {}, { errorCode: 14 }).ask(2, "InitProducerId", {}, {}),
      [{ run: undefined }],
    ],
    [
      "of a group ends with that group",
      (peer) => heartbeat(heartbeat(heartbeat(peer, 1, "g", 16), 2, "h", 16), 3, "h", 0),
      [
        { group: "g", run: { count: 1 } },
        { group: "h", run: undefined },
      ],
    ],
  ])("%s", check);
});

describe("the broker's message", () => {
  const create = (peer: Peer, at: number, ...entries: [errorCode: number, errorMessage: string | null][]): Peer =>
    peer.ask(
      at,
      "CreateTopics",
      {},
      { topics: entries.map(([errorCode, errorMessage]) => ({ name: "orders", errorCode, errorMessage })) },
    );

  test.each<Row>([
    [
      "is the first for its code",
      (peer) => create(peer, 1, [0, "fine"], [40, null], [40, "first"], [40, "second"]),
      [{ message: "first" }],
    ],
    ["has at most 300 characters", (peer) => create(peer, 1, [40, "x".repeat(301)]), [{ message: "x".repeat(300) }]],
    [
      "tells causes apart",
      (peer) => create(create(peer, 1, [40, "bad name"]), 2, [40, "bad size"]),
      [{ message: "bad name" }, { message: "bad size" }],
    ],
    [
      "doesn't tell causes apart by its numbers",
      (peer) => create(create(peer, 1, [40, "size 1"]), 2, [40, "size 23"]),
      [{ responses: [1, 2] }],
    ],
    [
      "only tells causes apart by its first 20 characters",
      (peer) => create(create(peer, 1, [40, `${"x".repeat(20)}a`]), 2, [40, `${"x".repeat(20)}b`]),
      [{ responses: [1, 2] }],
    ],
    [
      "is left out if the request has a secret",
      (peer) =>
        peer.ask(1, "SaslAuthenticate", { authBytes: Buffer.from("\0me\0pw") }, { errorCode: 58, errorMessage: "pw" }),
      [{ message: undefined }],
    ],
    [
      "is that of the first invalid record",
      (peer) => {
        const entry = {
          errorCode: 87,
          errorMessage: "see records",
          recordErrors: [{ batchIndexErrorMessage: "no key" }],
        };
        peer
          .speaks({ Produce: 8 })
          .ask(1, "Produce", { acks: 1 }, { responses: [{ name: "orders", partitionResponses: [entry] }] });
      },
      [{ message: "no key" }],
    ],
  ])("%s", check);
});

describe("a close by the broker", () => {
  const [waits, acks0] = [{ latency: null }, { acks: 0, latency: null }];

  test.each<Row>([
    [
      "counts once for all requests that wait",
      (peer) => peer.produce(1, waits).produce(2, waits).close(3, "broker"),
      [{ name: CLOSED, api: "Produce", responses: [1] }],
    ],
    [
      "counts within a second after acks=0",
      (peer) => peer.produce(1, acks0).close(1.75, "broker"),
      [{ name: CLOSED, topic: "orders", delayed: 0 }],
    ],
    ["doesn't count a second after acks=0", (peer) => peer.produce(1, acks0).close(2, "broker"), []],
    ["doesn't count after a later request", (peer) => peer.produce(1, acks0).metadata(1.25).close(1.5, "broker"), []],
    ["isn't a close by the client", (peer) => peer.produce(1, acks0).produce(1.25, acks0).close(1.5), []],
    ["doesn't count after a gap", (peer) => peer.metadata(0).lose(1).produce(2, waits).close(3, "broker"), []],
    [
      "counts for a first ApiVersions",
      (peer) => peer.ask(1, "ApiVersions", {}, null).close(2, "broker"),
      [{ api: "ApiVersions" }],
    ],
    [
      "doesn't count for one after which the client went on",
      (peer) => peer.ask(1, "ApiVersions", {}, null).produce(2, waits).close(3, "broker"),
      [],
    ],
    [
      "counts for a request that crosses it",
      (peer) =>
        peer
          .metadata(0)
          .produce(1.5, waits)
          .send(1, "broker", FIN | ACK),
      [{ name: CLOSED }],
    ],
    [
      "doesn't count for one that comes later",
      (peer) =>
        peer
          .metadata(0)
          .produce(1.75, waits)
          .send(1, "broker", FIN | ACK),
      [],
    ],
  ])("%s", check);
});
