import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { EntryFinder } from "../../site/src/workbench/listing/entry-finder.ts";
import { LIMITS, type Limits, ListedFile } from "../../site/src/workbench/listing/listed-file.ts";
import { clausesOf, termsIn } from "../../site/src/workbench/listing/typed-filter.ts";
import { fromHex } from "../../src/core/wire/index.ts";
import { unpackPlaces } from "../../src/traffic/analysis/index.ts";
import { sampleSize } from "../long.ts";
import { randomOf, SEED } from "../random.ts";
import { readData } from "../traffic/dissect/data.ts";
import { batchOf, PASSWORD_RECORD } from "../traffic/log/metadata-values.ts";

const CAPTURE = readData("java-txn.pcap");
const SEGMENT = readFileSync(new URL("../cli/logdir/java-txn-0/00000000000000000002.log", import.meta.url));
/** The positions of the batches in Kafka's dump, and the end of the file. */
const POSITIONS = [0, 78, 307, 385, 568, 646];

function fileOf(bytes: Uint8Array, limits?: Partial<Limits>): ListedFile {
  return new ListedFile(new File([Uint8Array.from(bytes)], "file"), () => {}, { ...LIMITS, ...limits });
}

test("every batch has its bytes, also if it didn't stay in memory", async () => {
  const file = fileOf(SEGMENT, { entries: 100, keptBytes: 600 });
  expect((await file.list())!.entries.map(({ batch }) => batch!.position)).toEqual(POSITIONS.slice(0, -1));
  for (const number of [5, 1, 4, 3, 2, 5]) {
    const [message] = await file.messagesOf(number);
    expect(Buffer.from(message!.bytes)).toEqual(SEGMENT.subarray(POSITIONS[number - 1], POSITIONS[number]));
  }
});

test("an exchange that is read again has the same messages", async () => {
  const [whole, small] = [fileOf(CAPTURE), fileOf(CAPTURE, { entries: 100, keptBytes: 5000 })];
  await Promise.all([whole.list(), small.list()]);
  for (let number = 71; number > 0; number--)
    expect(await small.messagesOf(number)).toEqual(await whole.messagesOf(number));
});

test("a list says so if it doesn't have the whole file", async () => {
  const warningsAt = async (entries: number) => (await fileOf(CAPTURE, { entries, keptBytes: 1 }).list())!.warnings;
  expect(await warningsAt(70)).toEqual(["The list ends after 70 rows. To read the whole file, run `kwire capture`."]);
  expect(await warningsAt(71)).toEqual([]);
  expect((await fileOf(CAPTURE, { entries: 70, keptBytes: 1 }).list())!.isPartial).toBe(true);
});

test("a list ends before the exchange whose partitions don't fit", async () => {
  const { entries: all } = (await fileOf(CAPTURE).list())!;
  const [, second] = all.filter(({ row }) => row!.places.length > 0);
  const places = unpackPlaces(all.slice(0, all.indexOf(second!)).flatMap(({ row }) => row!.places)).length;
  const { entries, isPartial } = (await fileOf(CAPTURE, { places }).list())!;
  expect([entries.length, isPartial]).toEqual([all.indexOf(second!), true]);
});

test("a truncated segment has its complete batches, and the place where it stops", async () => {
  const { entries, warnings } = (await fileOf(SEGMENT.subarray(0, 640)).list())!;
  expect(entries).toHaveLength(4);
  expect(warnings).toEqual([expect.stringContaining("byte 0x238")]);
});

test("the list goes on after a damaged batch", async () => {
  const { entries, warnings } = (await fileOf(Uint8Array.from(SEGMENT).with(78 + 16, 9)).list())!;
  expect(entries.map(({ batch }) => batch!.position)).toEqual([0, 307, 385, 568]);
  expect(warnings).toEqual(["Skipped 229 bytes at byte 0x4e: expected magic 0, 1 or 2, got 9."]);
});

test.each([
  ["batches after other bytes", Buffer.concat([Buffer.alloc(40, 7), SEGMENT])],
  ["nothing", new Uint8Array(0)],
  ["zeros", new Uint8Array(1000)],
  ["text", Buffer.from("Invalid receive (size = 1195725856 larger than 104857600)")],
  ["a request", fromHex("0000000e0012000000000001000464656d6f")!],
])("a file with %s isn't a list", async (_name, bytes) => {
  expect(await fileOf(bytes).list()).toBeUndefined();
});

test("the entries of a damaged file have a place on the time line", async () => {
  const random = randomOf(SEED);
  for (let i = 0; i < sampleSize({ slow: 100, long: 300 }); i++) {
    const bytes = Uint8Array.from(i % 2 ? CAPTURE : SEGMENT);
    for (let n = 0; n < 8; n++) bytes[Math.floor(random() * bytes.length)] = random() * 256;
    const entries = (await fileOf(bytes).list())?.entries ?? [];
    expect(
      entries.filter(({ start, length }) => !Number.isFinite(start + length)),
      `seed ${SEED}`,
    ).toEqual([]);
  }
});

test.each([
  ["produce", ["Produce v13"], CAPTURE],
  ["concurrent", ["AddPartitionsToTxn v5"], CAPTURE],
  ["java-producer endtxn", ["EndTxn v5"], CAPTURE],
  ["endtxn -java-producer", [], CAPTURE],
  ["api=produce api=endtxn -produce", ["EndTxn v5"], CAPTURE],
  ["api=produce api=endtxn -api=endtxn -", ["Produce v13"], CAPTURE],
  ["#1", ["ApiVersions v5"], CAPTURE],
  ["control -2 -8", ["Offset 5"], SEGMENT],
  ["4", ["Offsets 3 to 4"], SEGMENT],
  ["control", ["Offset 2", "Offset 5", "Offset 8"], SEGMENT],
])("the filter %s finds %s", async (query, titles, bytes) => {
  const listing = (await fileOf(bytes).list())!;
  const chosen = new EntryFinder(listing).find(clausesOf(termsIn(query), "exchanges"));
  const found = listing.entries.filter((_, i) => chosen[i]);
  expect([...new Set(found.map(({ title }) => title))]).toEqual(titles);
});

test("a row of a metadata log names each type and topic, and no other value", async () => {
  const entries = await listMetadata("00000000000000000000.log");
  expect([1, 11, 15].map((i) => entries[i]!.summary.split("  |  "))).toEqual([
    [
      "BeginTransactionRecord",
      "FeatureLevelRecord",
      "UserScramCredentialRecord",
      "ConfigRecord",
      "EndTransactionRecord",
    ],
    ["TopicRecord java-none", "PartitionRecord java-none"],
    ["TopicRecord __consumer_offsets", "ConfigRecord __consumer_offsets", "PartitionRecord __consumer_offsets"],
  ]);
});

test("a row only names metadata with a password, even after other records", async () => {
  const { entries } = (await fileOf(batchOf(["before", PASSWORD_RECORD, ["key", "after"]])).list())!;
  expect(entries[0]!.summary).toBe("ConfigRecord  |  before  |  key: after");
});

test("the filter finds each topic of a snapshot, although one batch has them all", async () => {
  const entries = await listMetadata("00000000000000000402-0000000001.checkpoint");
  const { searchText } = entries.find(({ summary }) => summary.includes("TopicRecord"))!;
  for (const topic of ["java-none", "java-gzip", "java-snappy", "java-lz4", "__consumer_offsets"])
    expect(searchText).toContain(`topicrecord ${topic}`);
});

async function listMetadata(name: string) {
  const bytes = readFileSync(new URL(`../cli/logdir/__cluster_metadata-0/${name}`, import.meta.url));
  return (await fileOf(bytes).list())!.entries;
}
