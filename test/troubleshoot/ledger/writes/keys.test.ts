import { expect, test } from "vitest";
import { type Peer, range } from "../../diagnosis/script.ts";
import { ledgerOf } from "../plain-facts.ts";

async function sampleOf(play: (peer: Peer) => unknown) {
  return (await ledgerOf((script) => play(script.connect("p")))).producers.keys.all.get("orders")!;
}

test("a sample counts the records without a key, and those with an empty one", async () => {
  const sample = await sampleOf((peer) => peer.produce(1, { keys: ["a", null, "", "", null, null, "ax", "a"] }));
  expect(sample).toMatchObject({ topic: "orders", records: 8, withoutKey: 3, withEmptyKey: 2 });
  expect(Array.from(sample.trails.values(), ({ records }) => records)).toEqual([2, 2, 1]);
});

test("a key has its moves between partitions, and the last of them", async () => {
  const { trails } = await sampleOf((peer) =>
    [0, 0, 1, 2, 2].map((partition, at) => peer.produce(at, { keys: ["a"], partition })),
  );
  const move = [1, 2].map((index) => ({ partition: { index } }));
  expect([...trails.values()]).toMatchObject([{ records: 5, moves: 2, move }]);
});

test("a batch isn't read beyond a key that the tap has overwritten", async () => {
  expect(await sampleOf((peer) => peer.produce(1, { keys: ["a", "xx", "b"] }))).toMatchObject({ records: 1 });
});

test("a sample has 100 records of each batch, and 2,000 keys", async () => {
  const sample = await sampleOf((peer) =>
    range(21).map((i) => peer.produce(i, { keys: range(101).map((k) => `${i} ${k}`) })),
  );
  expect([sample.records, sample.trails.size]).toEqual([2100, 2000]);
});

test("after 128 KiB, one byte in 500 is opened", async () => {
  // Each batch takes 861 bytes and earns 1.722. So 153 batches use up the start, and the 384th is the next one.
  const write = { keys: range(100).map(() => "a") };
  const recordsIn = async (batches: number): Promise<number> =>
    (await sampleOf((peer) => range(batches).map(() => peer.produce(1, write)))).records;
  expect([await recordsIn(383), await recordsIn(384)]).toEqual([15_300, 15_400]);
});

test("a batch with bytes after its records uses up the start", async () => {
  const spoil = (bytes: Buffer): Buffer => {
    bytes.writeInt32BE(1000 - 12, 8);
    return Buffer.concat([bytes], 1000);
  };
  const { records } = await sampleOf((peer) => peer.produce(1, { keys: ["a"], spoil }).produce(2, { keys: ["b"] }));
  expect(records).toBe(1);
});
