import { describe, expect, onTestFinished, test, vi } from "vitest";
import { requests, responses } from "../../../src/core/messages/index.ts";
import { FetchSessions } from "../../../src/live/faults/fetch-sessions.ts";
import { parseRule } from "../../../src/live/faults/parse-rule.ts";
import { RuleBook } from "../../../src/live/faults/rule-book.ts";
import { SequenceGuard } from "../../../src/live/faults/sequence-guard.ts";
import { kwire } from "../../cli/run.ts";
import { batch, outcome, produce, produced, scriptedLink } from "../../troubleshoot/tap/scripted-link.ts";

const header = { correlationId: 1 };

test("the help lists each kind of fault", async () => {
  expect((await kwire(["tap", "--help"])).stdout).toContain(
    "  fault     error=NAME delay=2s throttle=2s disconnect silence\n            truncate wrong-crc down outage=2s kill stop hold=2s\n  when ",
  );
});

test.each([
  ["error=-1", { amount: -1, skip: 0, times: Infinity, every: 1, apis: undefined }],
  ["error=32767 level=top", { amount: 32767, level: "top" }],
  ["delay=2147483647 skip=0 times=2147483647", { amount: 2147483647, times: 2147483647 }],
  [" Fetch wrong-crc after partition=0 partition=2 ", { partitions: [0, 2], when: "after" }],
  ['silence client-id="a b"', { filter: { clientId: ["a b"] } }],
])("the rule %j is read", (text, expected) => {
  expect(parseRule(text)).toMatchObject(expected);
});

test.each([
  ["error=32768", "expected an int16"],
  ["error=-40000", "expected an int16"],
  ["delay=2147483648", "expected a time"],
  ["silence times=2147483648", "times: expected an integer"],
  ["silence every=0", "every: expected an integer from 1"],
  ["silence before after", "got both"],
  ["silence=1", 'expected silence, got "silence=1"'],
  ["delay", "expected delay=VALUE"],
  ["silence skip=1 skip=2", "expected skip once"],
  ["error=3 level=deep", "expected top or entry"],
  ["silence level=top", "level= needs error="],
  ["throttle=1 before", "leave out before"],
  ["wrong-crc", "got all APIs"],
  ["Produce wrong-crc after", "Produce has no records after"],
  ["Fetch wrong-crc before", "Fetch has no records before"],
])("the rule %j is refused", (text, message) => {
  expect(() => parseRule(text)).toThrow(message);
});

describe("the rules of a tap", () => {
  test("are at most 1,000, and an ID isn't used again", () => {
    const book = new RuleBook();
    for (let i = 0; i < 1000; i++) book.add("silence");
    expect(() => book.add("silence")).toThrow("at most 1000 rules");
    book.list()[0]!.remove();
    expect([book.add("silence").id, book.list()[0]!.id]).toEqual([1001, 2]);
  });

  test("end a wait at the hit, on removal, or after 30 seconds", async () => {
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    const { client, faults } = scriptedLink(["Produce error=6", "Fetch error=6"]);
    const ends: string[] = [];
    for (const [index, count] of [
      [0, 2],
      [0, 3],
      [1, 1],
    ] as const)
      faults[index]!.waitForHits(count).then(
        () => ends.push("hit"),
        (error) => ends.push(error.reason),
      );
    client(produce(1), produce(2));
    faults[1]!.remove();
    await vi.advanceTimersByTimeAsync(29_999);
    expect(ends).toEqual(["hit", "expected 1 hit, got 0"]);
    await vi.advanceTimersByTimeAsync(1);
    expect(ends[2]).toBe("expected 3 hits, got 2");
  });

  test("hit one at a time, the oldest first, and only their own API", () => {
    const { client, got } = scriptedLink(["Fetch error=1", "Produce error=2 times=1", "error=3"]);
    client(produce(1), produce(2));
    expect(got.client.map(outcome)).toEqual(["1: 0=2", "2: 0=3"]);
  });

  test("don't count a request that has no place for the fault", () => {
    const { client, faults } = scriptedLink(["Produce throttle=1 every=2"]);
    client(produce(1), produce(2, [batch()], 0));
    expect(faults[0]!.hits).toBe(0);
    client(produce(3));
    expect(faults[0]!.hits).toBe(1);
  });
});

test.each([
  ["throttle=1", requests.Produce(0).encodeFrame(header, { acks: 1 }), 0],
  ["delay=1", produce(1, [batch()], 0), 1],
  ["disconnect after", produce(1, [batch()], 0), 1],
  ["Produce wrong-crc", produce(1, [batch().subarray(0, -1)]), 0],
  ["Produce wrong-crc", produce(1, [new Uint8Array(20)]), 0],
  ["Produce wrong-crc partition=1", produce(1), 0],
  ["group=a error=15", requests.FindCoordinator(1).encodeFrame(header, { key: "a", keyType: 0 }), 1],
  ["group=a error=15", requests.FindCoordinator(1).encodeFrame(header, { key: "a", keyType: 1 }), 0],
])("%s hits only where it has a place: case %#", (rule, request, hits) => {
  const { client, faults } = scriptedLink([rule]);
  client(request);
  expect(faults[0]!.hits).toBe(hits);
});

test.each([
  ["error=NOT_ENOUGH_REPLICAS_AFTER_APPEND", 1],
  ["error=REQUEST_TIMED_OUT before", 0],
  ["error=NOT_ENOUGH_REPLICAS", 0],
])("with %s, the broker gets %i requests", (rule, count) => {
  const { client, got } = scriptedLink([rule]);
  client(produce(1));
  expect(got.broker).toHaveLength(count);
});

test("the broker gets each request of a share session", () => {
  const { client, got } = scriptedLink(["error=6"]);
  client(requests.ShareFetch(1).encodeFrame(header, {}), requests.ShareAcknowledge(1).encodeFrame(header, {}));
  expect(got.broker).toHaveLength(2);
});

test.each([
  ["error=NOT_COORDINATOR", 16, []],
  ["error=NOT_COORDINATOR topic=a", 0, [16]],
  ["error=NOT_COORDINATOR level=entry", 0, [16]],
  ["error=UNSTABLE_OFFSET_COMMIT", 0, [88]],
  ["error=UNSTABLE_OFFSET_COMMIT level=top", 88, []],
])("OffsetFetch %s has the code %i at the top and %j in its partitions", (rule, top, entries) => {
  const { client, got } = scriptedLink([rule]);
  client(requests.OffsetFetch(5).encodeFrame(header, { topics: [{ name: "a", partitionIndexes: [0] }] }));
  const { errorCode, topics } = responses.OffsetFetch(5).decodeFrame(got.client[0]!).body;
  expect([errorCode, topics.flatMap(({ partitions }) => partitions.map((one) => one.errorCode))]).toEqual([
    top,
    entries,
  ]);
});

describe("Fetch", () => {
  const codec = requests.Fetch(12);
  const fetched = (rule: string, records: Uint8Array, errorCode = 0) => {
    const { client, broker, got, faults } = scriptedLink([rule]);
    const partitions = [0, 1].map((partitionIndex) => ({ partitionIndex, records }));
    client(codec.encodeFrame(header, { topics: [{ topic: "a", partitions: [{ partition: 0 }, { partition: 1 }] }] }));
    broker(codec.response.encodeFrame(header, { errorCode, responses: [{ topic: "a", partitions }] }));
    return { body: codec.response.decodeFrame(got.client[0]!).body, hits: faults[0]!.hits };
  };

  test.each([
    ["a batch", batch(), 17],
    ["an old message", batch().with(16, 1), 12],
  ])("a wrong CRC changes one byte of %s, in the partition of the rule", (_, records, at) => {
    const { partitions } = fetched("Fetch wrong-crc partition=1", records).body.responses[0]!;
    const changed = partitions.map((one) => [...records.keys()].filter((i) => one.records![i] !== records[i]));
    expect(changed).toEqual([[], [at]]);
  });

  test("a part of a batch gets no wrong CRC, and the broker's own error stays", () => {
    expect(fetched("Fetch wrong-crc", batch().subarray(0, -1)).hits).toBe(0);
    expect(fetched("Fetch error=6", batch(), 71)).toMatchObject({ hits: 0, body: { errorCode: 71 } });
  });

  test("the error of a session is at the top, and others are in the partitions", () => {
    expect(fetched("error=FETCH_SESSION_ID_NOT_FOUND", batch()).body.errorCode).toBe(70);
    expect(fetched("error=KAFKA_STORAGE_ERROR", batch()).body).toMatchObject({
      errorCode: 0,
      responses: [{ partitions: [{ errorCode: 56 }, { errorCode: 56 }] }],
    });
  });
});

test("a truncated message has its size and half of its bytes", () => {
  const { client, broker, got } = scriptedLink(["truncate"]);
  client(produce(1));
  broker(produced(1));
  expect(got.client).toEqual([Buffer.from(produced(1).subarray(0, 4 + Math.floor(produced(1).length / 2)))]);
});

test.each(["delay=1", "disconnect after"])("a resent batch that reaches the broker with %s closes the gap", (fault) => {
  const first = scriptedLink(["Produce error=6 times=1", `Produce ${fault} times=1`]);
  first.client(produce(1, [batch(0)]), produce(2, [batch(0)]));
  const { client, got } = scriptedLink([], first.injector);
  client(produce(3, [batch(1)]));
  expect(got.broker).toHaveLength(1);
});

describe("the sequence guard", () => {
  const write = (records: Uint8Array, partition = 0, topic = "a") => ({ topic, partition, records });

  test("holds only the same producer, topic and partition, and no older epoch", () => {
    const guard = new SequenceGuard();
    guard.fail(write(batch(5, 1)));
    guard.fail(write(batch(9, 0)));
    const next = batch(6, 1);
    const others = [write(next, 1), write(next, 0, "b"), write(next.with(50, 8)), write(batch(10, 0))];
    expect(others.map((one) => guard.admit(one))).toEqual([true, true, true, true]);
    expect(guard.admit(write(next))).toBe(false);
  });

  test("knows the producer with ID 0, and topics of up to 249 characters", () => {
    const remembers = (records: Uint8Array, topic: string): boolean => {
      const guard = new SequenceGuard();
      guard.fail(write(records, 0, topic));
      return !guard.isEmpty;
    };
    expect(remembers(batch(0).with(50, 0).subarray(0, 61), "a".repeat(249))).toBe(true);
    expect(remembers(batch(0), "a".repeat(250))).toBe(false);
    expect(remembers(batch(0).subarray(0, 60), "a")).toBe(false);
    expect(remembers(batch(0).with(16, 1), "a")).toBe(false);
  });

  test("forgets the oldest gap beyond 100,000", () => {
    const guard = new SequenceGuard();
    const failed = batch(0);
    for (let partition = 0; partition <= 100_000; partition++) guard.fail(write(failed, partition));
    expect([0, 1].map((partition) => guard.admit(write(batch(1), partition)))).toEqual([true, false]);
  });
});

describe("a fetch session", () => {
  const topics = (...numbers: number[]) => [{ topic: "a", partitions: numbers.map((partition) => ({ partition })) }];
  const of = (...numbers: number[]) => new Map([["a", new Set(numbers)]]);

  test("adds and forgets partitions, and belongs to one broker", () => {
    const sessions = new FetchSessions();
    const update = (body: object, broker = "b1") => sessions.update(broker, { sessionId: 9, sessionEpoch: 1, ...body });
    sessions.keep("b1", 9, of(0));
    expect(update({}, "b2")).toEqual(new Map());
    expect(update({ topics: topics(1) })).toEqual(of(0, 1));
    expect(update({ forgottenTopicsData: [{ topic: "a", partitions: [0] }] })).toEqual(of(1));
    expect(update({ forgottenTopicsData: [{ topic: "a", partitions: [1] }] })).toEqual(new Map());
  });

  test.each([0, -1])("ends with epoch %i, and ID 0 isn't one", (sessionEpoch) => {
    const sessions = new FetchSessions();
    sessions.keep("b", 9, of(0));
    sessions.keep("b", 0, of(0));
    expect(sessions.update("b", { sessionId: 9, sessionEpoch, topics: topics(1) })).toEqual(of(1));
    expect([9, 0].map((sessionId) => sessions.update("b", { sessionId, sessionEpoch: 1 }).size)).toEqual([0, 0]);
  });

  test("is forgotten beyond a million partitions, if it was idle longest", () => {
    const sessions = new FetchSessions();
    const large = new Map([["a", new Set(Array(100_000).keys())]]);
    const isKnown = (sessionId: number): boolean => sessions.update("b", { sessionId, sessionEpoch: 1 }).size > 0;
    for (let id = 1; id <= 9; id++) sessions.keep("b", id, large);
    expect(isKnown(1)).toBe(true);
    sessions.keep("b", 10, large);
    expect([1, 2, 3, 10].map(isKnown)).toEqual([true, false, true, true]);
  });
});
