import { spawnSync } from "node:child_process";
import { readFileSync, truncateSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { encodeBatch } from "../../../src/core/records/index.ts";
import { crc32c } from "../../../src/core/wire/index.ts";
import { MAIN } from "../../built.ts";
import { PRINT_PEAK, readPeakBytes } from "../../peak-memory.ts";
import { SEED } from "../../random.ts";
import { LOGS } from "./damage.ts";
import { folderWith, log } from "./folders.ts";
import { fuzzOnce } from "./fuzz.ts";

test("damaged files never crash a reader", async () => {
  for (let i = 0; i < 150; i++) expect(await fuzzOnce(SEED + i)).toBeUndefined();
});

const FIRST = "orders-0/00000000000000000000";
const DATA = Buffer.from(
  encodeBatch({
    baseTimestamp: -1,
    transactional: true,
    producerId: 0n,
    producerEpoch: 0,
    baseSequence: 0,
    records: [{ key: null, value: null }],
  }),
);
const COMMIT = readFileSync(join(LOGS, "java-txn-0/00000000000000000002.log")).subarray(0, 78);

/** Puts batches at consecutive offsets, and gives them producers. */
function segmentOf(length: number, batchAt: (i: number) => [batch: Buffer, producer: number]): Buffer {
  return Buffer.concat(
    Array.from({ length }, (_, i) => {
      const [model, producer] = batchAt(i);
      const batch = Buffer.from(model);
      batch.writeBigInt64BE(BigInt(i), 0);
      batch.writeBigInt64BE(BigInt(producer), 43);
      batch.writeUInt32BE(crc32c(batch.subarray(21)), 17);
      return batch;
    }),
  );
}

describe("with a heap of 128 MiB, and less than 400 MB in all", () => {
  function capped(...args: string[]): string {
    const { stdout, stderr } = spawnSync(
      process.execPath,
      ["--max-old-space-size=128", ...PRINT_PEAK, MAIN, "log", ...args],
      { encoding: "utf8" },
    );
    expect(readPeakBytes(stderr), stderr).toBeLessThan(400e6);
    return stdout + stderr;
  }

  test("100,000 open transactions are followed", () => {
    const text = capped(folderWith({ 0: segmentOf(100_001, (i) => [DATA, i]) }));
    expect(text).toContain("Only 100000 open transactions were followed.");
    expect(text).toContain("Producer 0 has a transaction open since offset 0, and 99999 later ones too.");
  });

  test("the search for a marker ends after 100,000 other transactions", () => {
    const segment = segmentOf(220_000, (i) => [i % 2 || i === 0 ? DATA : COMMIT, i === 0 ? 7 : 8]);
    expect(capped(folderWith({ 0: segment }), "--offset", "0-1")).toMatch(
      /producer 7 .*outcome unknown\n.*producer 8 epoch 0, transactional\n/,
    );
  });

  test("a wrong length of 512 MiB isn't read into memory", () => {
    const folder = folderWith({ 0: segmentOf(3, () => [DATA, 0]).fill(0x20, 8, 9) });
    truncateSync(join(folder, `${FIRST}.log`), 2 ** 29 - 1);
    expect(capped(folder, "--offset", "0")).toContain(
      "expected a batch of 536870980 bytes, but the file ends after 536870911",
    );
  });

  test("a wrong length of 512 MiB isn't read if it ends in zeros either", () => {
    const folder = folderWith({ 0: segmentOf(3, () => [DATA, 0]).fill(0x20, 8, 9) });
    truncateSync(join(folder, `${FIRST}.log`), 2 ** 29 + 1000);
    expect(capped(folder, "--offset", "0-1")).toContain("wrong CRC in a batch of 536870980 bytes");
  });

  test("other files are read up to 64 MiB", () => {
    const folder = folderWith({ 0: DATA, "0.index": "" });
    truncateSync(join(folder, `${FIRST}.index`), 2 ** 26 + 8);
    expect(capped(folder)).toContain("expected at most 67108864 bytes, so it wasn't checked");
  });
});

test("a batch of more than 16 MiB is read if its CRC is right", async () => {
  const large = encodeBatch({ baseTimestamp: -1, records: [{ key: null, value: new Uint8Array(17 << 20) }] });
  const next = encodeBatch({ baseTimestamp: -1, baseOffset: 1n, records: [{ key: null, value: null }] });
  expect(await log(folderWith({ 0: Buffer.concat([large, next]) }))).toEqual({
    code: 0,
    text: expect.stringContaining("2 batches"),
  });
  const { text } = await log(folderWith({ 0: Buffer.concat([large.with(5000, 1), next]) }));
  expect(text).toMatch(/1 batch, 1 record, offsets 1 to 1.*wrong CRC in a batch of \d+ bytes/s);
});

test.each([1 << 20, 17 << 20])("the batches inside a wrong length of %i are found before zeros", async (length) => {
  const segment = Buffer.concat([segmentOf(6, () => [DATA, 0]), Buffer.alloc(18 << 20)]);
  segment.writeInt32BE(length, 2 * DATA.length + 8);
  const { text, code } = await log(folderWith({ 0: segment }), "--ndjson");
  expect(text).toMatch(/"baseOffset":3,.*"baseOffset":4,.*"baseOffset":5,/s);
  expect(code).toBe(1);
});

test("after 20 searches for the next batch, the rest counts as not read", async () => {
  const segment = segmentOf(60, () => [DATA, 0]);
  for (let i = 1; i < 60; i += 2) segment[i * DATA.length + 16] = 9;
  expect((await log(folderWith({ 0: segment }))).text).toContain(
    `21 batches, 21 records, offsets 0 to 40, 1428 bytes; ${39 * 68} bytes not read`,
  );
});
