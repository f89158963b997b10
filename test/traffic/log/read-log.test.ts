import { createReadStream, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { type LogBatch, readLog } from "../../../src/public/traffic.ts";
import { LOGS } from "./damage.ts";

const PATH = join(LOGS, "java-txn-0/00000000000000000002.log");
const BYTES = readFileSync(PATH);

async function all(batches: AsyncIterable<LogBatch>, into: LogBatch[] = []) {
  for await (const batch of batches) into.push(batch);
  return into;
}

async function* reused() {
  const memory = Buffer.alloc(250);
  for (let at = 0; at < BYTES.length; at += memory.length) yield memory.subarray(0, BYTES.copy(memory, 0, at));
  memory.fill(0);
}

test.each([
  ["a path", () => PATH],
  ["bytes", () => BYTES],
  ["a Blob", () => new Blob([BYTES])],
  ["a stream", () => createReadStream(PATH, { highWaterMark: 7 })],
  ["a stream that uses its memory again", reused],
])("the batches of %s stay valid after the loop", async (_, source) => {
  const batches = await all(readLog(source()));
  expect(Buffer.concat(batches.map(({ bytes }) => bytes))).toEqual(BYTES);
  const records = batches.flatMap((batch) => batch.records());
  expect(records.map(({ offset, control }) => control?.type ?? offset)).toEqual([
    "COMMIT",
    3n,
    4n,
    "ABORT",
    6n,
    7n,
    "COMMIT",
  ]);
});

test("a folder is one log", async () => {
  const batches = await all(readLog(join(LOGS, "java-txn-0")));
  expect(batches.map(({ transaction }) => transaction)).toEqual([
    "committed",
    null,
    "aborted",
    null,
    "committed",
    null,
  ]);
});

test("compressed records and old formats need no preparation", async () => {
  const batches = await all(readLog(join(LOGS, "old-formats-0")));
  expect(batches.flatMap((batch) => batch.records())).toHaveLength(36);
});

test.each([
  [16, 4, "bytes, byte 0x0: expected magic 0, 1 or 2, got 9"],
  [200, 5, "bytes, batch at position 78: wrong CRC"],
])("damage at byte %i is thrown after %i batches", async (at, count, message) => {
  const batches: LogBatch[] = [];
  await expect(all(readLog(Buffer.from(BYTES).fill(9, at, at + 1)), batches)).rejects.toThrow(message);
  expect(batches).toHaveLength(count);
});

test("a batch with a wrong CRC has no records, and the batches around it do", async () => {
  const batches: LogBatch[] = [];
  await all(readLog(Buffer.from(BYTES).fill(9, 200, 201)), batches).catch(() => {});
  const [damaged] = batches.splice(1, 1);
  const error = { name: "KwireError", code: "malformed", message: "bytes, batch at position 78: wrong CRC" };
  expect(damaged!.records).toThrow(expect.objectContaining(error));
  expect(batches.flatMap((batch) => batch.records()).map(({ offset }) => offset)).toEqual([2n, 5n, 6n, 7n, 8n]);
});

test.each([
  ["missing.log", "no such file"],
  [LOGS, "expected the folder of a partition"],
])("%s is an error", async (path, message) => {
  await expect(all(readLog(path))).rejects.toThrow(message);
});
