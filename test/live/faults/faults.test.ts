import { describe, expect, test } from "vitest";
import { newTopicId, requests, responses } from "../../../src/core/messages/index.ts";
import { parseRule } from "../../../src/live/faults/parse-rule.ts";
import { batch, outcome, produce, produced, scriptedLink } from "../../troubleshoot/tap/scripted-link.ts";

const header = { correlationId: 1 };
const idsOf = (frames: Buffer[]): number[] => frames.map((frame) => frame.readInt32BE(8));

describe("Produce", () => {
  test("later batches can't overtake a failed one, even on another connection and after a reset", () => {
    const first = scriptedLink(["Produce error=NOT_LEADER_OR_FOLLOWER times=2"]);
    first.client(produce(1, [batch(0)]), produce(2, [batch(1)]));
    expect([first.got.client.map(outcome), first.got.broker, first.faults[0]!.hits]).toEqual([
      ["1: 0=6", "2: 0=6"],
      [],
      1,
    ]);
    first.injector.rules.reset();
    const { client, got } = scriptedLink([], first.injector);
    client(produce(3, [batch(2)]), produce(4, [batch(0)]), produce(5, [batch(1)]));
    expect(idsOf(got.broker)).toEqual([4, 5]);
  });

  test.each([
    ["only sequence 0 of a new epoch closes a gap", [batch(5), batch(1, 1), batch(0, 1), batch(1, 1)], [2, 3]],
    ["an earlier batch passes and leaves the gap", [batch(5), batch(4), batch(6), batch(5)], [1, 3]],
    ["sequences wrap", [batch(2 ** 31 - 1), batch(0), batch(2 ** 31 - 1), batch(0)], [2, 3]],
    ["without idempotence, nothing is held", [batch(), batch()], [1]],
  ])("%s", (_, batches, forwarded) => {
    const { client, got } = scriptedLink(["Produce error=INVALID_RECORD times=1"]);
    for (const [id, one] of batches.entries()) client(produce(id, [one]));
    expect(idsOf(got.broker)).toEqual(forwarded);
  });

  test.each(["disconnect", "silence", "truncate before"])("a resent batch that %s drops leaves the gap", (fault) => {
    const first = scriptedLink(["Produce error=6 times=1", `Produce ${fault} times=1`]);
    first.client(produce(1, [batch(0)]), produce(2, [batch(0)]));
    const { client, got } = scriptedLink([], first.injector);
    client(produce(3, [batch(1)]), produce(4, [batch(0)]));
    expect(idsOf(got.broker)).toEqual([4]);
  });

  test("without a response, a delay after it isn't a hit", () => {
    const { client, faults } = scriptedLink(["Produce delay=2s after"]);
    client(produce(1, [batch()], 0));
    expect(faults[0]!.hits).toBe(0);
  });

  test.each([
    ["NOT_LEADER_OR_FOLLOWER", ["1: 0=6", "2: 0=6", "3: 0=45"]],
    ["NOT_ENOUGH_REPLICAS", ["1: 0=19", "2: 0=45", "3: 0=45"]],
  ])("after %s, a later batch that comes again alone finds the gap", (error, expected) => {
    const { client, got } = scriptedLink([`Produce error=${error} times=1`]);
    client(produce(1, [batch(0)]), produce(2, [batch(1)]), produce(3, [batch(1)]));
    expect([got.client.map(outcome), got.broker]).toEqual([expected, []]);
  });

  test("one partition fails, and the broker gets the other", () => {
    const { client, broker, got } = scriptedLink(["Produce topic=orders partition=1 error=6 times=1"]);
    client(produce(1, [batch(0), batch(0)]), produce(2, [batch(1), batch(1)]));
    expect(got.broker).toEqual([produce(1, [batch(0)]), produce(2, [batch(1)])].map((one) => Buffer.from(one)));
    broker(produced(1), produced(2));
    expect(got.client.map(outcome)).toEqual(["1: 0=0,1=6", "2: 0=0,1=6"]);
  });

  test.each(["error=7 after", "error=REQUEST_TIMED_OUT"])("%s writes the batch", (words) => {
    const { client, broker, got } = scriptedLink([`Produce ${words} times=1`]);
    client(produce(1, [batch(0)]), produce(2, [batch(1)]));
    broker(produced(1), produced(2));
    expect(got.client.map(outcome)).toEqual(["1: 0=7", "2: 0=0"]);
  });

  test("with acks=0, an error closes the connection", () => {
    const { client, got, events } = scriptedLink(["Produce error=6"]);
    client(produce(1, [batch()], 0));
    expect([got, events]).toEqual([{ client: [], broker: [] }, ["close"]]);
  });

  test("a wrong CRC changes one byte, and opens a gap", () => {
    const { client, got } = scriptedLink(["Produce wrong-crc times=1"]);
    client(produce(1, [batch(0)]), produce(2, [batch(1)]));
    const spoiled = batch(0).map((byte, at) => (at === 17 ? ~byte : byte));
    expect(got.broker).toEqual([Buffer.from(produce(1, [spoiled]))]);
  });

  test("skip, every and times count, and own responses wait for their turn", () => {
    const { client, broker, got } = scriptedLink([
      "Produce topic=other error=3",
      "Produce error=6 skip=1 every=2 times=2",
    ]);
    for (let id = 1; id <= 7; id++) client(produce(id));
    expect(got.client).toEqual([]);
    for (const id of idsOf(got.broker)) broker(produced(id));
    expect(got.client.map(outcome).join(" ")).toBe("1: 0=0 2: 0=0 3: 0=6 4: 0=0 5: 0=6 6: 0=0 7: 0=0");
  });
});

test.each([13, 17] as const)(
  "a rule that is added later reaches an idle partition of a v%i session, by its topic ID",
  (version) => {
    const { client, broker, got, injector } = scriptedLink();
    const topicId = newTopicId();
    const fetch = (body: object) => {
      client(requests.Fetch(version).encodeFrame(header, body));
      broker(responses.Fetch(version).encodeFrame(header, { sessionId: 9 }));
      return responses.Fetch(version).decodeFrame(got.client.at(-1)!).body.responses;
    };
    fetch({ sessionEpoch: 0, topics: [{ topicId, partitions: [{ partition: 0 }, { partition: 1 }] }] });
    const fault = injector.rules.add("Fetch topic=orders partition=1 error=6");
    expect([fetch({ sessionId: 9, sessionEpoch: 1 }), injector.unnamedCount]).toEqual([[], 1]);
    client(requests.Metadata(12).encodeFrame(header, {}));
    broker(responses.Metadata(12).encodeFrame(header, { topics: [{ name: "orders", topicId }] }));
    expect(fetch({ sessionId: 9, sessionEpoch: 2 })).toMatchObject([
      { topicId, partitions: [{ partitionIndex: 1, errorCode: 6, highWatermark: -1n }] },
    ]);
    expect(fetch({ sessionId: 9, sessionEpoch: 3, forgottenTopicsData: [{ topicId, partitions: [1] }] })).toEqual([]);
    expect(fault.hits).toBe(1);
  },
);

test.each([1, 13])("a Metadata v%i error keeps the brokers and the other topics", (version) => {
  const { client, broker, got } = scriptedLink(["Metadata topic=b error=LEADER_NOT_AVAILABLE"]);
  const codec = requests.Metadata(version as 1);
  client(codec.encodeFrame(header, { topics: null }));
  broker(
    codec.response.encodeFrame(header, { brokers: [{ host: "k", port: 9 }], topics: [{ name: "a" }, { name: "b" }] }),
  );
  expect(codec.response.decodeFrame(got.client[0]!).body).toMatchObject({
    brokers: [{ host: "tap" }],
    topics: [
      { name: "a", errorCode: 0 },
      { name: "b", errorCode: 5 },
    ],
  });
});

test.each([
  ["client-id=shop", 1],
  ["client-id=other", 0],
  ["address=:9092", 1],
  ["address=10.0.0.7", 0],
  ["since=2026-01-01", 0],
  ["until=2026-01-01", 1],
  ["group=A topic=x", 1],
  ["group=A topic=y", 0],
])("a rule with %s has %i hits", (words, hits) => {
  const { client, faults } = scriptedLink([`OffsetFetch ${words} error=UNKNOWN_TOPIC_OR_PARTITION`]);
  const groups = Object.entries({ A: "x", B: "y" }).map(([groupId, name]) => ({
    groupId,
    topics: [{ name, partitionIndexes: [0] }],
  }));
  client(requests.OffsetFetch(8).encodeFrame({ ...header, clientId: "shop" }, { groups }));
  expect(faults[0]!.hits).toBe(hits);
});

test("one group of a list fails", () => {
  const { client, broker, got } = scriptedLink(["FindCoordinator group=b error=COORDINATOR_NOT_AVAILABLE"]);
  const codec = requests.FindCoordinator(4);
  client(codec.encodeFrame(header, { coordinatorKeys: ["a", "b"] }));
  expect(codec.decodeFrame(got.broker[0]!).body.coordinatorKeys).toEqual(["a"]);
  broker(codec.response.encodeFrame(header, { coordinators: [{ key: "a", host: "k", port: 9 }] }));
  expect(codec.response.decodeFrame(got.client[0]!).body.coordinators).toMatchObject([
    { key: "a", port: 1 },
    { key: "b", port: -1, errorCode: 15 },
  ]);
});

test.each([
  ["disconnect", "whole", "whole", ["close"]],
  ["disconnect after", "whole,whole", "whole", ["close"]],
  ["silence", "whole", "whole", []],
  ["silence after", "whole,whole", "whole", []],
  ["truncate", "whole,whole", "whole,part", ["close"]],
  ["truncate before", "whole,part", "whole", ["close"]],
])("%s on the second of three requests: the broker gets %s, the client %s", (words, up, down, expected) => {
  const { client, broker, got, events } = scriptedLink([`Produce ${words} skip=1 times=1`]);
  const isWhole = (frame: Buffer): boolean => frame.readInt32BE() + 4 === frame.length;
  client(produce(1), produce(2), produce(3));
  for (const id of idsOf(got.broker.filter(isWhole))) broker(produced(id));
  const shapes = [got.broker, got.client].map((frames) =>
    frames.map((one) => (isWhole(one) ? "whole" : "part")).join(),
  );
  expect([shapes, events]).toEqual([[up, down], expected]);
});

test("a delay before holds later requests, and the client's end", () => {
  const { client, got, events, wake, link } = scriptedLink(["delay=1.5s times=1"]);
  client(produce(1), produce(2));
  link.end("client");
  expect([got.broker, events]).toEqual([[], ["wait 1500"]]);
  wake();
  expect([idsOf(got.broker), events.at(-1)]).toEqual([[1, 2], "end"]);
});

test("a delay after holds later responses, and the broker's end", () => {
  const { client, broker, got, events, wake, link } = scriptedLink(["* delay=20 after times=1"]);
  client(produce(1), produce(2));
  broker(produced(1), produced(2));
  link.end("broker");
  expect(got.client).toEqual([]);
  wake();
  expect([got.client.map(outcome), events.at(-1)]).toEqual([["1: 0=0", "2: 0=0"], "close"]);
  expect(link.queuedBytes).toEqual({ client: 0, broker: 0 });
});

test("a throttle is reported at once, and holds the next request", () => {
  const { client, broker, got, wake } = scriptedLink(["Produce throttle=300ms times=1"]);
  client(produce(1));
  broker(produced(1));
  client(produce(2));
  expect([responses.Produce(9).decodeFrame(got.client[0]!).body.throttleTimeMs, idsOf(got.broker)]).toEqual([300, [1]]);
  wake();
  expect(idsOf(got.broker)).toEqual([1, 2]);
});

test.each([
  ["Prodce disconnect", "similar names: Produce"],
  ["Produce error=NOT_LEADER_OR_FOLOWER", 'did you mean "NOT_LEADER_OR_FOLLOWER"'],
  ["Produce topc=a silence", 'did you mean "topic"'],
  ["Produce", "got none"],
  ["Produce silence delay=1s", "got delay and silence"],
  ["Produce delay=soon", "expected a time"],
  ["Produce error=NONE", "other than 0"],
  ["Produce silence times=0", "times: expected an integer from 1"],
  ["Produce silence slow=5", "rules select requests"],
  ["Produce silence topic=a,b", "Repeat topic="],
  ["Metadata partition=0 error=5", "have no partitions"],
  ["Heartbeat wrong-crc", "expected Produce or Fetch"],
  ['silence client-id="a', "closing quote"],
])("the rule %s is refused", (rule, message) => {
  expect(() => parseRule(rule)).toThrow(message);
});

test("the start of an error's name suggests that error", () => {
  expect(() => scriptedLink(["error=NOT_LEADER"])).toThrow('did you mean "NOT_LEADER_OR_FOLLOWER"?');
});
