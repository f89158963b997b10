import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { encodeBatch } from "../../../src/core/records/index.ts";
import { crc32c } from "../../../src/core/wire/index.ts";
import { readParquet } from "../../cli/parquet/read-parquet.ts";
import { kwire } from "../../cli/run.ts";
import { LOGS } from "./damage.ts";
import { folderWith, log } from "./folders.ts";

const TXN = join(LOGS, "java-txn-0");

async function linesOf(args: string[], input?: Uint8Array) {
  const { stdout } = await kwire(["log", ...args, "--ndjson"], input);
  return stdout
    .split("\n")
    .filter(Boolean)
    .map((line) => JSON.parse(line));
}

const offsetsOf = async (...args: string[]) =>
  (await linesOf([...args, "--records"])).flatMap(({ records }) =>
    records.map(({ offset }: { offset: number }) => offset),
  );

// The values are those in the dumps of Kafka's tool.
test.each([
  ["java-txn-0 --offset 4", [4]],
  ["java-txn-0 --offset 1-3", [1, 2, 3]],
  ["java-txn-0 --offset 7-", [7, 8]],
  ["java-txn-0 --offset 9-", []],
  ["java-txn-0 --producer 8 --offset 5", [5]],
  ["java-txn-0 --producer 7", []],
  ["java-txn-0 --since 2026-11-30T22:12:02.198Z --until 2026-11-30T22:12:02.199Z", [5]],
  ["old-formats-0 --key key-3 --key key-17", [3, 17]],
  ["old-formats-0 --key key-", []],
  ["old-formats-0 --since 2017-07-14T02:40:00.017Z --until 2017-07-14T02:40:00.019Z", [17, 18]],
])("%s has the records %j", async (line, offsets) => {
  const [path, ...args] = line.split(" ");
  expect(await offsetsOf(join(LOGS, path!), ...args)).toEqual(offsets);
});

test("--key finds a group in __consumer_offsets", async () => {
  const folder = join(LOGS, "__consumer_offsets-0");
  const all = (await linesOf([folder, "--records"])).flatMap(({ records }) => records);
  const { group } = all.find(({ key }) => key?.name === "OffsetCommitKey").key.data;
  const expected = all
    .filter(({ key }) => (key?.data.group ?? key?.data.groupId) === group)
    .map(({ offset }) => offset);
  expect(await offsetsOf(folder, "--key", group)).toEqual(expected);
  expect(expected.length).toBeLessThan(all.length);
});

test("rows and tables are filtered too", async () => {
  const { text } = await log(TXN, "--offset", "4", "--records");
  expect(text.match(/"offset":\d+|\d batch matches|\d\.log/g)).toEqual(["2.log", '"offset":4', "1 batch matches"]);
  const tables = folderWith();
  await log(TXN, "--offset", "4", "--parquet", tables);
  expect(await readParquet(readFileSync(join(tables, readdirSync(tables)[0]!)))).toMatchObject([{ offset: 4n }]);
});

test.each([
  "--offset=5-3",
  "--offset=x",
  "--producer=a",
  "--since=yesterday",
  "--since=2026-02-31",
  "--until=14:00.1.5",
])("%s is a usage error", async (option) => {
  expect((await log(TXN, option)).code).toBe(2);
});

describe("a filter doesn't hide damage:", () => {
  const batchAt = (offset: number, timestamp = 1000n) =>
    Buffer.from(encodeBatch({ baseOffset: BigInt(offset), records: [{ key: null, value: null, timestamp }] }));
  const broken = batchAt(0).fill(0x7e, 61, 62);
  broken.writeUInt32BE(crc32c(broken.subarray(21)), 17);

  test.each<[string, Record<string, Uint8Array>, string, string]>([
    ["a record", { 0: broken }, "--key=a", "expected a record of 63 bytes"],
    ["an offset", { 0: Buffer.concat([0, 1000, 2, 3].map((n) => batchAt(n))) }, "--offset=1", "1 offset overlap"],
    ["zeros", { 0: Buffer.concat([batchAt(0), Buffer.alloc(68)]), 2: batchAt(2) }, "--offset=1", "68 zero bytes"],
    ["a name", { "orders-0/0.log": batchAt(0) }, "--key=a", "an offset of 20 digits"],
  ])("%s", async (_, files, option, text) => {
    expect(await log(folderWith(files), option)).toEqual({ code: 1, text: expect.stringContaining(text) });
  });

  test("a timestamp in microseconds", async () => {
    expect(await offsetsOf(folderWith({ 0: batchAt(0, 1_790_000_000_000_000n) }), "--since", "2026-01-01")).toEqual([
      0,
    ]);
  });
});

describe("one offset", () => {
  const batches = Array.from({ length: 10 }, (_, i) =>
    encodeBatch({ baseTimestamp: -1, baseOffset: BigInt(100 + i), records: [{ key: null, value: null }] }),
  );
  const SIZE = batches[0]!.length;
  // Reading these would be an error.
  const segment = Buffer.concat(batches)
    .fill(9, 0, SIZE)
    .fill(9, 9 * SIZE);
  const indexOf = (...numbers: number[]) =>
    Buffer.concat([Buffer.from(Int32Array.from(numbers).buffer).swap32(), Buffer.alloc(800)]);

  test.each(["--offset", "--tree"])("%s only reads from the index's entry to the batch after it", async (option) => {
    const folder = folderWith({
      0: "broken",
      100: segment,
      "100.index": indexOf(2, 2 * SIZE, 5, 5 * SIZE, 8, 8 * SIZE),
      110: "broken",
    });
    expect(await log(folder, option, "106")).toEqual({ code: 0, text: expect.stringContaining(` ${6 * SIZE}`) });
  });

  test.each([
    ["points behind the offset", indexOf(5, 7 * SIZE)],
    ["points into a batch", indexOf(5, 5 * SIZE + 1)],
    ["points behind the end", indexOf(5, 99 * SIZE)],
  ])("is found although the index %s", async (_, index) => {
    const { text } = await log(folderWith({ 100: Buffer.concat(batches), "100.index": index }), "--offset", "106");
    expect(text).toMatch(/106-106[\s\S]*Read from its start/);
  });

  test("is found after a batch whose offset is damaged", async () => {
    const { text } = await log(
      folderWith({ 100: Buffer.concat(batches).fill(1, SIZE + 5, SIZE + 6) }),
      "--offset",
      "106",
    );
    expect(text).toMatch(/106-106[\s\S]*1 offset overlap/);
  });
});

describe("the outcome of a transaction", () => {
  const outcomesOf = async (args: string[], input?: Uint8Array) =>
    (await linesOf(args, input)).filter(({ control }) => !control).map(({ transaction }) => transaction);
  const [first, second] = ["0", "2"].map((n) => readFileSync(join(TXN, `${n.padStart(20, "0")}.log`))) as [
    Buffer,
    Buffer,
  ];

  test.each<[string, () => string[], string[]]>([
    ["is in the same or a later segment", () => [TXN], ["committed", "aborted", "committed"]],
    ["is found for one file", () => [join(TXN, "00000000000000000000.log")], ["committed"]],
    ["is found with a filter", () => [TXN, "--offset", "4"], ["aborted"]],
    ["is open without a marker", () => [folderWith({ 0: first })], ["open"]],
    [
      "is unknown if damage may hide the marker",
      () => [folderWith({ 0: first, 2: Buffer.from(second).fill(9, 16, 17) })],
      ["unknown", "aborted", "committed"],
    ],
    [
      "is unknown if zeros may have replaced the marker",
      () => [folderWith({ 0: Buffer.concat([first, Buffer.alloc(78)]), 2: second })],
      ["unknown", "aborted", "committed"],
    ],
  ])("%s", async (_, args, outcomes) => {
    expect(await outcomesOf(args())).toEqual(outcomes);
  });

  test("is unknown in a pipe", async () => {
    expect(await outcomesOf(["-"], second)).toEqual(["unknown", "unknown"]);
  });
});
