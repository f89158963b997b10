import { expect, test } from "vitest";
import { errorCodes } from "../../../src/core/messages/index.ts";
import { batch, range, Script, stampAt, type Write } from "../diagnosis/script.ts";
import { search } from "./find-stories.ts";

const FIN = 0x11;
const REJECTED = { errorCode: errorCodes.NOT_ENOUGH_REPLICAS };

/** A record `k` without a producer ID, made at a time. */
const equal = (at: number, more: Write = {}): Write => ({ keys: ["k"], content: 1, timestamp: stampAt(at), ...more });
const inTransaction = (key: string, more: Write = {}): Write => ({ keys: [key], transactionalId: "tx", ...more });
const end = (committed: boolean, producerId = 7n) => ({ transactionalId: "tx", producerId, committed });

async function storiesOf(play: (script: Script) => unknown) {
  const script = new Script();
  play(script);
  return (await search(script.bytes())).stories;
}

/** The kinds of the steps of each story. */
async function stepsOf(play: (script: Script) => unknown): Promise<string[]> {
  return (await storiesOf(play)).map(({ steps }) => steps.map(({ kind }) => kind).join(" "));
}

async function endingsOf(play: (script: Script) => unknown): Promise<string[]> {
  return (await storiesOf(play)).map(({ steps }) => steps.at(-1)!.text.split(" ")[2]!);
}

test.each([1, undefined])("equal records that are confirmed late stay apart, with the content %s", async (content) => {
  const steps = await stepsOf((script) => {
    const shop = script.connect("shop");
    for (const i of range(20)) shop.produce(i / 5, equal(i / 5, { latency: 1.2, content, sequence: i }));
  });
  expect(steps).toEqual(Array(20).fill("sent confirmed"));
});

test.each([
  [3, 1],
  [8, 2],
])("after a late response, the only equal record at %i s leaves %i stories", async (at, count) => {
  const steps = await stepsOf((script) =>
    script
      .connect("shop")
      .produce(0, equal(0, { latency: 2 }))
      .produce(at, equal(at)),
  );
  expect(steps).toHaveLength(count);
});

test.each([
  [60.3, ["sent confirmed", "sent rejected sent confirmed"]],
  [91, ["sent confirmed", "sent rejected", "sent confirmed"]],
])("a record that was also sent on purpose fails at 60 s, and comes again at %f s", async (at, expected) => {
  const steps = await stepsOf((script) =>
    script.connect("kafkajs").produce(1, equal(1)).produce(60, equal(60, REJECTED)).produce(at, equal(at)),
  );
  expect(steps).toEqual(expected);
});

test.each([
  ["kafkajs", ["sent confirmed", "sent rejected sent confirmed"]],
  ["rdkafka", ["sent confirmed", "sent rejected", "sent confirmed"]],
])("among repeats, %s gives a retry a new timestamp only if it builds it again", async (clientId, expected) => {
  const steps = await stepsOf((script) =>
    script.connect(clientId).produce(1, equal(1)).produce(2, equal(2, REJECTED)).produce(3, equal(3)),
  );
  expect(steps).toEqual(expected);
});

test.each([
  ["another connection", true, 2],
  ["the same connection", false, 3],
])("among repeats, a record that overtakes a late response on %s", async (_, isNew, count) => {
  const steps = await stepsOf((script) => {
    const shop = script.connect("shop").produce(0, equal(0));
    shop.produce(10, equal(10, { latency: 3 }));
    (isNew ? script.connect("shop", { at: 11 }) : shop).produce(11, equal(11, { latency: 3 }));
  });
  expect(steps).toHaveLength(count);
});

test("an equal record that is sent before a rejection isn't its retry", async () => {
  const steps = await stepsOf((script) =>
    script
      .connect("shop")
      .produce(1, equal(1, { ...REJECTED, latency: 0.5 }))
      .produce(1.2, equal(1.2, { latency: 0.5 })),
  );
  expect(steps).toEqual(["sent rejected", "sent confirmed"]);
});

test("another host with the same client ID doesn't retry a record", async () => {
  const steps = await stepsOf((script) => {
    script.connect("producer-1").produce(1, equal(1, REJECTED));
    script.connect("producer-1", { host: 101 }).produce(2, equal(2));
  });
  expect(steps).toEqual(["sent rejected", "sent confirmed"]);
});

test("both sides of a proxy are one story, also if it changes the client ID", async () => {
  const stories = await storiesOf((script) => {
    script.connect("shop").produce(1, equal(1, { offset: 0, latency: 0.01 }));
    script.connect("proxy", { host: 1, broker: 2 }).produce(1.002, equal(1, { offset: 0, latency: 0.002 }));
  });
  expect(stories.map(({ offsets }) => offsets)).toEqual([[0]]);
});

test.each([
  [errorCodes.NOT_LEADER_OR_FOLLOWER, 51n, "unconfirmed"],
  [errorCodes.NOT_LEADER_OR_FOLLOWER, 0n, "rejected"],
  [errorCodes.INVALID_RECORD, 51n, "rejected"],
])("in a log that ends at 51, the error %i with the offset %s is %s", async (errorCode, baseOffset, kind) => {
  const steps = await stepsOf((script) => {
    const topicData = [{ name: "orders", partitionData: [{ index: 0, records: batch(equal(1)) }] }];
    const responses = [{ name: "orders", partitionResponses: [{ index: 0, errorCode, baseOffset }] }];
    const shop = script.connect("shop").produce(0, { keys: ["a"], offset: 50 });
    shop.ask(1, "Produce", { acks: -1, topicData }, { responses });
  });
  expect(steps[1]).toBe(`sent ${kind}`);
});

test.each([
  [true, ["committed", "aborted"]],
  [false, ["aborted", "committed"]],
])("a late response to EndTxn with committed=%s doesn't end the next transaction", async (committed, expected) => {
  const endings = await endingsOf((script) => {
    script
      .connect("shop")
      .produce(1, inTransaction("a"))
      .produce(32.5, inTransaction("b", { sequence: 1 }));
    script.connect("shop", { broker: 2 }).ask(2, "EndTxn", end(committed), {}, 31).send(32, "client", FIN);
    const again = script.connect("shop", { broker: 2, at: 32.1 });
    again.ask(32.2, "EndTxn", end(committed), {}).ask(34, "EndTxn", end(!committed), {});
  });
  expect(endings).toEqual(expected);
});

test("producers in two clusters can have one transactional ID", async () => {
  const endings = await endingsOf((script) => {
    script.connect("shop").produce(1, inTransaction("a")).ask(2, "EndTxn", end(false), {});
    const other = script.connect("shop", { broker: 2 }).produce(1.1, inTransaction("b", { producerId: 9, topic: "t" }));
    other.ask(2.1, "EndTxn", end(true, 9n), {});
  });
  expect(endings).toEqual(["aborted", "committed"]);
});
