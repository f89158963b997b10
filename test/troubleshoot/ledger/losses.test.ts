import { expect, test } from "vitest";
import { flowsOf, meaningOfReuse, partitionFiguresOf } from "../../../src/troubleshoot/ledger/index.ts";
import { range } from "./batches.ts";
import { Exchanges, topicIdOf } from "./exchanges.ts";
import { readLedger } from "./read-ledger.ts";

const [ID, OTHER_ID] = [topicIdOf(1), topicIdOf(2)];

/** Broker 1 confirms offsets 0 to 19. */
function written(traffic = new Exchanges(), batches = 4): Exchanges {
  for (const i of range(batches)) traffic.produce(1, { offset: 5 * i });
  return traffic;
}

async function resultOf({ pcap }: Exchanges): Promise<object> {
  const { ledger, notRead } = await readLedger(pcap);
  const [figures] = flowsOf(ledger, notRead).map(partitionFiguresOf);
  return { ...figures, fates: ledger.producers.writes.reuses.map((reuse) => meaningOfReuse(reuse, ledger)) };
}

test.each<[string, Exchanges, object]>([
  [
    "offsets that another broker gives out again are lost",
    written().produce(2, { offset: 10 }),
    { confirmed: 25, lost: 10, end: 15, fates: ["lost"] },
  ],
  [
    "a cut through merged batches has its exact count",
    written(new Exchanges(), 600).produce(2, { offset: 15 }),
    { confirmed: 3005, lost: 2985, fates: ["lost"] },
  ],
  [
    "a broker that returns with its old log loses the records of the other one",
    written().stop(1).produce(2, { offset: 20 }).produce(2, { offset: 25 }).produce(1, { offset: 20 }),
    { lost: 10, fates: ["lost"] },
  ],
  [
    "a broker that goes on without a restart is a second leader",
    written().produce(2, { offset: 20 }).produce(2, { offset: 25 }).produce(1, { offset: 20 }),
    { lost: null, end: null, fates: ["unclear"] },
  ],
  [
    "equal records on a new leader are no retry",
    written().produce(1, { offset: 20, value: 7 }).produce(2, { offset: 20, value: 7 }),
    { confirmed: 30, lost: 5 },
  ],
  [
    "an idempotent retry at the same offset counts once",
    written().produce(1, { offset: 20, producerId: 1, timeout: "late" }).produce(2, { offset: 20, producerId: 1 }),
    { confirmed: 25, lost: 0, fates: [] },
  ],
  [
    "a batch with acks=0 can hide where the log was cut",
    written().produce(2, { offset: 10, acks: 0 }).produce(2, { offset: 15 }),
    { lost: null, seen: { lost: 5 } },
  ],
  [
    "offsets that start again at 0 may be a new topic",
    written().produce(2, { offset: 0 }),
    { lost: null, seen: { lost: 0 }, fates: ["unclear"] },
  ],
  [
    "a new topic whose first batch has no response is no loss",
    written().produce(2, { offset: 0, timeout: "silent" }).produce(2, { offset: 5 }),
    { lost: null, seen: { lost: 0 }, fates: ["unclear"] },
  ],
  [
    "a topic with a new ID has lost nothing",
    written(new Exchanges().metadata(ID)).produce(2, { offset: 0 }).metadata(OTHER_ID),
    { confirmed: 25, lost: 0, end: 5, fates: ["deleted"] },
  ],
  [
    "an ID that is only seen before proves nothing",
    written(new Exchanges().metadata(ID)).produce(2, { offset: 0 }),
    { lost: null, fates: ["unclear"] },
  ],
  [
    "a topic that keeps its ID has lost all",
    written(new Exchanges().metadata(ID)).produce(2, { offset: 0 }).metadata(ID),
    { lost: 20, fates: ["lost"] },
  ],
  [
    "an ID that is only seen afterwards proves nothing",
    written().produce(2, { offset: 0 }).metadata(ID),
    { lost: null, seen: { lost: 0 } },
  ],
  ["an offset beyond 2^53 leaves the count unknown", written().produce(1, { offset: 2 ** 60 }), { confirmed: null }],
])("%s", async (_, traffic, expected) => {
  expect(await resultOf(traffic)).toMatchObject(expected);
});

test("a name that no topic can have is cut", async () => {
  const { ledger } = await readLedger(new Exchanges().produce(1, { offset: 0, topic: "x".repeat(20_000) }).pcap);
  expect(ledger.partitions.all.map(({ topic }) => topic.length)).toEqual([250]);
});

test("a broker that gives offset 0 to every batch doesn't fill the ledger", async () => {
  const traffic = new Exchanges();
  for (const _ of range(100)) traffic.produce(1, { offset: 0 });
  const { ledger } = await readLedger(traffic.pcap);
  expect(ledger.partitions.all).toHaveLength(21);
  expect(await resultOf(traffic)).toMatchObject({ confirmed: 500, lost: null, end: null });
});
