import { describe, expect, test } from "vitest";
import { requests, responses } from "../../../src/core/messages/index.ts";
import { flowsOf, type Ledger } from "../../../src/troubleshoot/ledger/index.ts";
import { ACK } from "../../traffic/capture/tcp-script.ts";
import type { Peer } from "../diagnosis/script.ts";
import { ledgerOf, plain, plainAll } from "./plain-facts.ts";

/** Changes the size of a frame, and cuts or fills its end. */
function resized(frame: Uint8Array, change: number): Buffer {
  const bytes = Buffer.concat([frame], frame.length + change);
  bytes.writeInt32BE(bytes.length - 4);
  return bytes;
}

const heartbeat = (correlationId: number): Uint8Array =>
  requests.Heartbeat(3).encodeFrame({ correlationId, clientId: "c" }, { groupId: "g", memberId: "m", generationId: 1 });
const reply = (correlationId: number): Uint8Array => responses.Heartbeat(3).encodeFrame({ correlationId }, {});

function exchange(peer: Peer, at: number, request: Uint8Array, response: Uint8Array): Peer {
  peer.send(at, "client", ACK, request);
  peer.send(at + 0.5, "broker", ACK, response);
  return peer;
}

/** The connection begins with a healthy exchange. */
const ledgerAfter = (play: (peer: Peer) => unknown) =>
  ledgerOf((script) => play(script.connect("c", { at: 1 }).metadata(1)));

test("a ledger has the span and the number of its exchanges", async () => {
  const ledger = await ledgerAfter((peer) => peer.produce(2, { latency: 1 }));
  expect(plain(ledger)).toMatchObject({ start: 1, end: 3, exchanges: 2, gaps: { last: undefined }, injected: {} });
  expect(ledger.overflows).toEqual([]);
});

describe("a gap", () => {
  test.each<[string, (peer: Peer) => unknown, number | undefined]>([
    ["is a lost packet", (peer) => peer.lose(2), 2],
    ["can show at the close", (peer) => [peer.send(2, "client", ACK, new Uint8Array(20), true), peer.close(3)], 3],
    [
      "is a message that can't be read",
      (peer) => exchange(peer, 2, heartbeat(1), resized(reply(1), -1)).metadata(3),
      2.5,
    ],
    ["isn't one with bytes left over", (peer) => exchange(peer, 2, heartbeat(1), resized(reply(1), 1)), undefined],
    [
      "isn't one in which the connection ends",
      (peer) => exchange(peer, 2, heartbeat(1), reply(1).subarray(0, 10)).close(3),
      undefined,
    ],
    ["isn't a clean close", (peer) => peer.close(3), undefined],
  ])("%s", async (_, play, lastGap) => {
    const ledger = await ledgerAfter(play);
    expect(plain(ledger.gaps)).toEqual({ last: lastGap });
    expect([...ledger.clients.all.values()].map((client) => ledger.gaps.has({ client }))).toEqual([
      lastGap !== undefined,
    ]);
  });
});

describe("a damaged message", () => {
  const callOf = async (play: (peer: Peer) => unknown) => plainAll((await ledgerAfter(play)).calls.all.values()).at(-1);

  test("adds no group", async () => {
    const { groups } = await ledgerAfter((peer) => exchange(peer, 2, resized(heartbeat(1), 1), reply(1)));
    expect(groups.all.size).toBe(0);
  });

  test("is counted by its direction", async () => {
    const call = await callOf((peer) => {
      exchange(peer, 2, heartbeat(1), resized(reply(1), -1));
      exchange(peer, 3, resized(heartbeat(2), -1), reply(2));
      exchange(peer, 4, heartbeat(3), resized(reply(3), -1));
      exchange(peer, 5, heartbeat(4), resized(reply(4), 1));
    });
    expect(call).toMatchObject({ malformed: { request: [3.5], response: [2.5, 4.5] }, mistakes: undefined });
  });

  test("isn't a hang if it gets no response", async () => {
    const call = await callOf((peer) => [peer.send(2, "client", ACK, resized(heartbeat(1), -1)), peer.close(9)]);
    expect(call).toMatchObject({ api: "Heartbeat", hangs: [] });
  });

  test("isn't counted after a gap", async () => {
    const call = await callOf((peer) => exchange(peer.lose(1.5), 2, heartbeat(4), resized(reply(4), -1)));
    expect(call).toMatchObject({ api: "Heartbeat", malformed: undefined });
  });

  test("is counted by its mistake if it has one", async () => {
    const oldReply = (correlationId: number): Uint8Array => responses.Heartbeat(0).encodeFrame({ correlationId }, {});
    const call = await callOf((peer) => {
      exchange(peer, 2, heartbeat(1), oldReply(1));
      exchange(peer, 3, heartbeat(2), reply(77));
      exchange(peer, 4, heartbeat(3), oldReply(3));
    });
    expect(call).toMatchObject({
      malformed: undefined,
      mistakes: [
        { first: { kind: "wrong-response-version" }, messages: [2.5, 4.5] },
        { first: { kind: "wrong-correlation-id" }, messages: [3.5] },
      ],
    });
  });

  test.each([
    ["request", heartbeat(1).subarray(0, 20), undefined, true],
    ["response", heartbeat(1), reply(1).subarray(0, 10), false],
  ])("is a %s in which the broker closes", async (_, request, response, isInterrupted) => {
    const { failures } = await ledgerAfter((peer) => {
      peer.send(2, "client", ACK, request);
      if (response) peer.send(2, "broker", ACK, response);
      peer.close(3, "broker");
    });
    expect(plainAll(failures.all.values())).toMatchObject([{ isWhole: false, isInterrupted }]);
  });

  test("with an unknown key is named by its number", async () => {
    const request = Buffer.from(heartbeat(1));
    request.writeInt16BE(999, 4);
    const { calls, failures } = await ledgerAfter((peer) => [
      peer.send(2, "client", ACK, request),
      peer.close(3, "broker"),
    ]);
    expect([...calls.all.values(), ...failures.all.values()].map(({ api }) => api)).toEqual([
      "Metadata",
      "API 999",
      "API 999",
    ]);
  });
});

test.each<[string, (ledger: Ledger) => { isFull: boolean }[]]>([
  [
    "clients",
    ({ clients, connections, producers, calls }) => [clients.all, connections.families, producers.all, calls.all],
  ],
  ["connections", ({ connections }) => [connections.open]],
  ["group members", ({ groups, assignments }) => [groups.all, groups.members, assignments]],
  [
    "partitions",
    ({ cluster, producers, readers, commits }) => [
      cluster.topics,
      cluster.troubled,
      producers.writes.all,
      readers.all,
      commits.all,
      commits.pending,
    ],
  ],
  ["errors", ({ failures }) => [failures.all]],
  ["transactions", ({ producers }) => [producers.transactions.all, producers.transactions.starts]],
  ["unanswered batches", ({ producers }) => [producers.deliveries]],
])("each full map of %s is named, and those of records make counts partial", async (name, mapsOf) => {
  const ledger = await ledgerAfter((peer) => peer.produce(2));
  const affectsCounts = ["clients", "connections", "group members", "partitions"].includes(name);
  for (const map of mapsOf(ledger)) {
    map.isFull = true;
    expect([ledger.overflows, flowsOf(ledger)[0]!.confirmed]).toEqual([[name], { value: 1, isExact: !affectsCounts }]);
    map.isFull = false;
  }
});
