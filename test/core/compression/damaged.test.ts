import { expect, test } from "vitest";
import { COMPRESSION_TYPES } from "../../../src/core/compression/index.ts";
import { fromHex } from "../../../src/core/wire/index.ts";
import { SEED } from "../../random.ts";
import { inWorker } from "./in-worker.ts";
import type { Tally } from "./inflate-worker.ts";

const COUNT = 500;
const types = COMPRESSION_TYPES.filter((type) => type !== "none");

/** A record batch with a zstd frame whose Huffman weights take no bits, so they never end. */
const ENDLESS_BATCH =
  "000000000000000000000068ffffffff02aac0a840000400000000ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff00000001" +
  "28b52ffd205875010082850a07f00f9999399f7bb153aa0a25998455967e9ca22b4be40b3e9eb28ca1048b51eb62bd836efcedffd10100";
const ENDLESS_FRAME = ENDLESS_BATCH.slice(2 * 61);

test(`damaged compressed bytes give a result or an error (${COUNT} of each type, seed ${SEED})`, {
  timeout: 120_000,
}, async () => {
  const tallies = (await inWorker({ name: "damage", types, count: COUNT, seed: SEED, maxLength: 2_000 })) as Tally[];
  expect(tallies.map(({ type }) => type)).toEqual(types);
  for (const { inflated, refused } of tallies) expect(Math.min(inflated, refused)).toBeGreaterThan(0);
});

test("a zstd frame whose Huffman weights never end is refused", { timeout: 120_000 }, async () => {
  const codes = await inWorker({ name: "inflate", type: "zstd", bytes: fromHex(ENDLESS_FRAME)! });
  expect(codes).toEqual(["malformed", "malformed"]);
});

test("a record batch with this frame is refused by readBatches and iterateRecords", { timeout: 120_000 }, async () => {
  const codes = await inWorker({ name: "read", bytes: fromHex(ENDLESS_BATCH)! });
  expect(codes).toEqual(["malformed", "malformed", "malformed", "malformed"]);
});
