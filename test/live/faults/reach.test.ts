import { expect, test } from "vitest";
import { requests, responses } from "../../../src/core/messages/index.ts";
import { Injector, RuleBook, readScenario } from "../../../src/live/faults/index.ts";
import { batch, produce, produced, scriptedLink } from "../../troubleshoot/tap/scripted-link.ts";

/** A tap with a program. Each request has a connection of its own. */
function tapWith(...rules: string[]) {
  const injector = new Injector(new RuleBook(7, true));
  for (const rule of rules) injector.rules.add(rule);
  const send = (frame: Uint8Array) => {
    const link = scriptedLink([], injector);
    link.client(frame);
    return link;
  };
  const isHit = (frame: Uint8Array): boolean => send(frame).got.broker.length === 0;
  return {
    rule: injector.rules.list()[0]!,
    send,
    isHit,
    /** Sends a request several times, and returns an x for each hit. */
    hits: (frame: Uint8Array, count: number) =>
      Array.from({ length: count }, () => (isHit(frame) ? "x" : ".")).join(""),
    fetch(clientId: string, records: Uint8Array) {
      const body = { responses: [{ topic: "orders", partitions: [{ records }] }] };
      send(requests.Fetch(12).encodeFrame(from(clientId), {})).broker(
        responses.Fetch(12).encodeFrame({ correlationId: 1 }, body),
      );
    },
  };
}

const from = (clientId: string) => ({ correlationId: 1, clientId });
const write = (clientId: string, ...topics: string[]) =>
  requests.Produce(9).encodeFrame(from(clientId), {
    acks: -1,
    topicData: topics.map((name) => ({ name, partitionData: [{ records: batch() }] })),
  });
const heartbeat = (clientId: string, groupId: string) =>
  requests.Heartbeat(4).encodeFrame(from(clientId), { groupId, generationId: 1 });
const newHeartbeat = (groupId: string, memberEpoch: number) =>
  requests.ConsumerGroupHeartbeat(0).encodeFrame(from("app"), { groupId, memberEpoch });
const commit = (groupId: string, generationIdOrMemberEpoch = 1, name = "orders") =>
  requests
    .OffsetCommit(9)
    .encodeFrame(from("app"), { groupId, generationIdOrMemberEpoch, topics: [{ name, partitions: [{}] }] });

test("per-client counts for each client and topic, and times for all", () => {
  const { hits, rule } = tapWith("disconnect skip=1 every=2 per-client=2 times=5");
  expect([write("a", "in"), write("a", "out"), write("b", "out")].map((one) => hits(one, 7))).toEqual([
    "..x.x..",
    "..x.x..",
    "..x....",
  ]);
  expect(Object.fromEntries(rule.hitsByClient)).toEqual({ a: 4, b: 1 });
});

test("a hit counts for each selected topic of its request", () => {
  const { isHit } = tapWith("topic=a topic=b topic=c disconnect per-client=1");
  const sent = [write("app", "a", "b"), write("app", "b", "other"), write("app", "b", "c")];
  expect(sent.map(isHit)).toEqual([true, false, true]);
});

test("a commit counts for its group, whatever its topics are", () => {
  const { isHit } = tapWith("disconnect per-client=1");
  expect([commit("g"), commit("g", 1, "other"), commit("h")].map(isHit)).toEqual([true, false, true]);
});

test.each(["per-client=3", "chance=0.001% within=1"])(
  "with %s, a client that keeps changing its ID gets through",
  (words) => {
    const { hits } = tapWith(`disconnect ${words}`);
    expect(Array.from({ length: 7 }, (_, i) => hits(write(`producer-${i}`, "in"), 1)).join("")).toBe("xxxxx..");
    expect(hits(write("producer-9", "out"), 1)).toBe("x");
  },
);

test("a rule names at most 100 clients", () => {
  const { send, rule } = tapWith("disconnect");
  for (let i = 0; i < 103; i++) send(write(`producer-${i}`, "in"));
  expect([rule.hitsByClient.size, rule.hitsByClient.get("")]).toEqual([101, 3]);
});

test("within makes sure of each client's first hit, after skip", () => {
  const { hits } = tapWith("disconnect chance=0.001% skip=1 within=2");
  expect([hits(write("a", "in"), 6), hits(write("b", "in"), 6)]).toEqual(["..x...", "..x..."]);
});

test("a seed has the draws of release 0.3.0", () => {
  expect(tapWith("disconnect chance=30%").hits(write("a", "in"), 20)).toBe("xx..x..x....x..x....");
});

test("working needs a consumer's own records, and anybody's for a producer", () => {
  const { isHit, fetch } = tapWith("api=Produce api=Heartbeat disconnect working");
  const sent = [heartbeat("reader", "g"), heartbeat("idle", "g"), write("writer", "out")];
  fetch("reader", new Uint8Array());
  expect(sent.map(isHit)).toEqual([false, false, false]);
  fetch("reader", batch());
  expect(sent.map(isHit)).toEqual([true, false, true]);
});

test("failed-commit gives each protocol its own error, and none to a client outside the group", () => {
  const { send, fetch, isHit } = tapWith(...readScenario("failed-commit"));
  send(heartbeat("app", "old"));
  send(newHeartbeat("new", 1));
  fetch("app", batch());
  expect(isHit(commit("old", -1))).toBe(false);
  const errorOf = (group: string) =>
    responses.OffsetCommit(9).decodeFrame(send(commit(group)).got.client[0]!).body.topics[0]!.partitions[0]!.errorCode;
  expect(["old", "new"].map(errorOf)).toEqual([27, 113]);
});

test("rebalance doesn't fence a member that joins or leaves", () => {
  const { fetch, isHit } = tapWith(...readScenario("rebalance"));
  fetch("app", batch());
  expect([0, -1, 3].map((epoch) => isHit(newHeartbeat("g", epoch)))).toEqual([false, false, true]);
});

test.each([
  ["kill", 0, ["kill", "close"]],
  ["kill after", 1, ["kill", "close"]],
  ["outage=4s", 0, ["close", "outage 4000"]],
])("%s lets %i requests through, and no response", (rule, count, expected) => {
  const { got, events, broker } = tapWith(rule).send(Buffer.concat([produce(1), produce(2)]));
  if (count > 0) {
    expect(events).toEqual([]);
    broker(produced(1));
  }
  expect([got.broker.length, got.client, events]).toEqual([count, [], expected]);
});

test("kill needs a program", () => {
  expect(() => new RuleBook().add("EndTxn kill")).toThrow("kill needs a program that the tap has started");
});
