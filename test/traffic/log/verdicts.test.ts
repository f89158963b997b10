import * as fs from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { encodeBatch } from "../../../src/core/records/index.ts";
import { crc32c } from "../../../src/core/wire/index.ts";
import { LOGS } from "./damage.ts";
import { copyOf, folderWith, log } from "./folders.ts";

vi.mock("node:fs", { spy: true });
const real = await vi.importActual<typeof fs>("node:fs");

const DATA = fileURLToPath(new URL("data/", import.meta.url));
const TWO = "00000000000000000002";
const META = fs.readFileSync(join(LOGS, "meta.properties"));
const batchAt = (offset: number, timestamp = 1000n) =>
  encodeBatch({ baseOffset: BigInt(offset), records: [{ key: null, value: Buffer.from("value"), timestamp }] });

test.each([
  ["bad-indexes", 1, "0.index, entry for offset 900000: expected its batch at position 178"],
  ["bad-indexes", 1, "4 files, 3 with errors"],
  ["bad-timeindex", 1, "0.timeindex, entry for offset 9000: expected this offset in 0.log, but it ends at offset 39"],
  ["offset-bit", 1, "1 out-of-range offset at position 267 (offset 1099511627779)"],
  ["wrong-name", 1, "4 out-of-range offsets, the first at position 0 (offset 0)"],
  ["overflow", 1, "(offset 2147483653); offsets must be from the number in the file's name to 2^31-1 above it"],
  ["cut-snapshot", 1, "expected a SNAPSHOT_FOOTER record at the end"],
  ["inner-crc", 1, "0.log, message at offset 1: wrong CRC, inside a compressed message"],
  ["other-broker", 1, "0-1-v1.log is a segment of Redpanda"],
  ["other-broker/kafka/orders/0_13/0-1-v1.log", 1, "is a segment of Redpanda"],
  [
    "tiered",
    0,
    "Only its order was checked, because its segment is in tiered storage. The same goes for 2 other files.",
  ],
  ["tiered/remote-log-index-cache/50_qGWdj2WdS1qV3Xwn3O4bKA.index", 0, "offset 80, position 4200"],
  ["old-index", 0, "The entry for offset 3 doesn't name the end of its batch."],
  [
    "open-transaction",
    0,
    "Producer 0 has a transaction open since offset 4. Consumers with read_committed stop there.",
  ],
  [
    "open-transaction/payments-0/00000000000000000000.log",
    0,
    "from offset 4 doesn't end in what was read. Unless a later segment",
  ],
  ["microseconds", 0, "The timestamp at offset 1 is in the year 57425, so it is probably in microseconds."],
  ["damaged-microseconds", 1, "11 batches, 11 records, offsets 0 to 11"],
  ["schema-id --tree 0", 0, "schema_id int32 = 100042 [0x0044, 4B] looks like Schema Registry"],
  ["schema-id --tree 0", 0, "schema_id int32 = 7 [0x0058, 4B] looks like Schema Registry"],
  ["newer-records --deep", 1, "value at offset 1: expected OffsetCommitValue 0-4, got v5"],
  ["newer-records --deep", 1, "The record at offset 2 fits no known schema."],
  ["newer-records", 0, "Records were checked by their CRCs. --deep also decodes each one."],
])("log %s exits with %i: %s", async (line, code, text) => {
  const [path, ...args] = line.split(" ");
  expect(await log(DATA + path, ...args)).toEqual({ code, text: expect.stringContaining(text) });
});

test("--tree hides metadata that a wrong bit has made a control batch", async () => {
  const value = Buffer.from("\x01\x04\0\x04\x021\x11ssl.key.password\x08hunter2\0");
  const batch = encodeBatch({ baseTimestamp: -1, records: [{ key: null, value }] }).with(22, 0x20);
  const { text } = await log(folderWith({ [`__cluster_metadata-0/${"0".repeat(20)}.log`]: batch }), "--tree", "0");
  expect(text).toContain("This batch may contain secrets.");
});

test("a Redpanda folder has no damaged files", async () => {
  expect((await log(`${DATA}other-broker`)).text).not.toContain("tx.snapshot");
});

test("the files of a real broker have no damage, and nothing to point out", async () => {
  const { text, code } = await log(LOGS, "--deep");
  expect(text.split("\n").filter((line) => !/ batch(es)?, /.test(line))).toEqual([
    expect.stringContaining("66 files, 0 with errors"),
    "",
    expect.stringContaining("dump.txt.gz: Skipped, because it isn't part of a log."),
    "",
  ]);
  expect(code).toBe(0);
});

test("a value that doesn't fit keeps its decoded key and its bytes", async () => {
  const { records } = JSON.parse((await log(`${DATA}newer-records`, "--records", "--ndjson")).text.split("\n")[0]!);
  expect([records[1].key.name, records[5].key.name]).toEqual(["OffsetCommitKey", "OffsetCommitKey"]);
  expect(records[5].value).toEqual({
    error: "expected a whole OffsetCommitValue, got 9 bytes that don't fit",
    base64: "AAQAAAAAAAAA",
  });
});

test("--schemas decodes a value of a newer version", async () => {
  const schema = (name: string, type: string, validVersions: string, flexibleVersions: string, fields: string) => {
    const list = fields
      .split(" ")
      .map((field) => ({ name: field.split(":")[0], type: field.split(":")[1], versions: "0+" }));
    return JSON.stringify({ apiKey: 1, name, type, validVersions, flexibleVersions, fields: list });
  };
  const schemas = folderWith({
    "group-coordinator/src/main/resources/common/message/OffsetCommitKey.json": schema(
      "OffsetCommitKey",
      "coordinator-key",
      "0",
      "none",
      "Group:string Topic:string Partition:int32",
    ),
    "group-coordinator/src/main/resources/common/message/OffsetCommitValue.json": schema(
      "OffsetCommitValue",
      "coordinator-value",
      "5",
      "5+",
      "Offset:int64 LeaderEpoch:int32 Metadata:string CommitTimestamp:int64",
    ),
  });
  const { text, code } = await log(`${DATA}newer-records`, "--records", "--offset", "1", "--schemas", schemas);
  expect(text).toContain(
    '"value":{"version":5,"data":{"offset":5,"leaderEpoch":-1,"metadata":"","commitTimestamp":1}}',
  );
  expect(code).toBe(0);
});

test.each(["__consumer_offsets-0", "__transaction_state-1"])(
  "a segment that is copied out of %s is decoded",
  async (name) => {
    const path = join(LOGS, name, "00000000000000000000.log");
    const { text } = await log(join(folderWith({ "copy.log": fs.readFileSync(path) }), "copy.log"), "--records");
    const recordsIn = (own: string) => own.match(/\{"offset".*/g);
    expect(recordsIn(text)).toEqual(recordsIn((await log(path, "--records")).text));
    expect(text).toContain(`Decoded as ${name.slice(0, -2)}, because its first record fits that topic.`);
  },
);

test.each<[string, Record<string, string | Uint8Array>, number, string]>([
  [
    "lost+found next to meta.properties",
    { "meta.properties": META, "lost+found/a": "" },
    1,
    "lost+found: expected only folders named TOPIC-PARTITION",
  ],
  [
    "the folders that a broker makes",
    { "meta.properties": META, "remote-log-index-cache/a": "", "a.b-1.0123abcd-delete/a": "" },
    0,
    "0 with errors",
  ],
  [
    "a copy next to the segments",
    { 0: batchAt(0), "orders-0/copy.log": batchAt(0) },
    1,
    "copy.log: expected the name of a segment to be an offset",
  ],
  [
    "the mark of a clean shutdown",
    { ".kafka_cleanshutdown": '{"version":0,"brokerEpoch":7}' },
    0,
    "1 file, 0 with errors",
  ],
  [
    "zeros in a segment that isn't the newest",
    { 0: Buffer.concat([batchAt(0), Buffer.alloc(99)]), 1: "" },
    1,
    "got 99 zero bytes",
  ],
  ["a segment that reaches into the next", { 0: batchAt(5), 3: "" }, 1, "3.log: expected a name of 6 or more"],
  ["the highest offset that an index can hold", { 1: batchAt(2 ** 31) }, 0, "0 with errors"],
  ["an offset that no index can hold", { 1: batchAt(2 ** 31 + 1) }, 1, "1 out-of-range offset"],
  ["a preallocated index", { 0: batchAt(0), "0.index": Buffer.alloc(800) }, 0, "0.index: Ends with zeros."],
  [
    "an index of zeros that should be complete",
    { 0: batchAt(0), "0.index": Buffer.alloc(800), 1: "" },
    1,
    "0.index, entry",
  ],
  [
    "an entry for a write of two batches",
    { 0: Buffer.concat([0, 1, 2].map((n) => batchAt(n))), "0.index": Buffer.from("0000000200000049", "hex") },
    0,
    "doesn't name the end",
  ],
  [
    "an entry with another time",
    { 0: batchAt(0), "0.timeindex": Buffer.from("00000000000003e900000000", "hex") },
    1,
    "expected the timestamp 1000 of its batch, got 1001",
  ],
  ["nanoseconds", { 0: batchAt(0, 1_750_000_000_000_000_000n) }, 0, "probably in nanoseconds"],
  [
    "a topic ID of zero",
    { "a-0/partition.metadata": `version: 0\ntopic_id: ${"A".repeat(22)}` },
    1,
    "expected an ID of 22 characters as topic_id",
  ],
  [
    "the files of a ZooKeeper cluster",
    { "meta.properties": "#\r\nbroker.id=3\r\nversion=0\r\n", "cleaner-offset-checkpoint": "0\r\n1\r\na 0 7\r\n" },
    0,
    "2 files, 0 with",
  ],
])("%s", async (_, files, code, text) => {
  expect(await log(folderWith(files))).toEqual({ code, text: expect.stringContaining(text) });
});

test(".kafka_cleanshutdown is JSON", async () => {
  const path = join(folderWith({ ".kafka_cleanshutdown": '{"version":0,"brokerEpoch":7}' }), ".kafka_cleanshutdown");
  expect(await log(path)).toEqual({ code: 0, text: expect.stringContaining("  version 0, brokerEpoch 7\n") });
});

test("a star is expanded", async () => {
  expect((await log(join(LOGS, "java-txn-0/*.log"))).text.match(/\d\.log: /g)).toEqual(["0.log: ", "2.log: "]);
});

test("an aborted transaction must be in its index", async () => {
  const folder = copyOf("java-txn-0");
  fs.rmSync(join(folder, `${TWO}.txnindex`));
  const text = expect.stringContaining(
    "2.txnindex, entry for offset 5: expected the aborted transaction of producer 8, got no entry",
  );
  expect(await log(folder)).toEqual({ code: 1, text });
});

test.each([
  ["length", 61],
  ["timestamp", 63],
  ["offset", 64],
])("only --deep finds a record's wrong %s under a correct CRC", async (_, at) => {
  const batch = Buffer.from(batchAt(0)).fill(0x7e, at, at + 1);
  batch.writeUInt32BE(crc32c(batch.subarray(21)), 17);
  const folder = folderWith({ 0: batch });
  expect([(await log(folder)).code, (await log(folder, "--deep")).code]).toEqual([0, 1]);
});

test("a folder that can't be listed is named, and the others are read", async () => {
  const folder = folderWith({ 0: batchAt(0), "lost+found/a": "" });
  vi.mocked(fs.readdirSync).mockImplementation(((path: string, options: never) => {
    if (path.endsWith("lost+found")) throw Object.assign(new Error("permission denied"), { code: "EACCES" });
    return real.readdirSync(path, options);
  }) as never);
  onTestFinished(() => void vi.mocked(fs.readdirSync).mockReset());
  const { text, code } = await log(folder);
  expect(text).toMatch(/0\.log: 1 batch[\s\S]*lost\+found: permission denied/);
  expect(code).toBe(1);
});

describe("next to a running broker", () => {
  /** Changes files at the moment before one of them is first opened. */
  function beforeOpening(name: string, change: () => void): void {
    vi.mocked(fs.openSync).mockImplementation((path, ...rest) => {
      if (String(path).endsWith(name)) {
        vi.mocked(fs.openSync).mockReset();
        change();
      }
      return real.openSync(path, ...rest);
    });
    onTestFinished(() => void vi.mocked(fs.openSync).mockReset());
  }

  test.each(["0.index", "0.log", "2.index", "2.log", "2.snapshot"])(
    "files go away before %s is opened",
    async (name) => {
      const folder = copyOf("java-txn-0");
      beforeOpening(name, () => {
        for (const own of fs.readdirSync(folder))
          if (/^\d/.test(own)) fs.renameSync(join(folder, own), join(folder, `${own}.deleted`));
      });
      expect(await log(folder)).toEqual({ code: 0, text: expect.stringContaining("Went away before it was read") });
    },
  );

  const flushed = { "recovery-point-offset-checkpoint": "0\n1\norders 0 3\n", 0: batchAt(0) };

  test("missing records are only a note if the broker starts during the check", async () => {
    const folder = folderWith({ ...flushed, ".kafka_cleanshutdown": "" });
    beforeOpening("0.log", () => fs.rmSync(join(folder, ".kafka_cleanshutdown")));
    expect(await log(folder)).toEqual({ code: 0, text: expect.stringContaining("Records may be missing") });
  });

  test("a newest segment that changes in the middle of a batch has no known end", async () => {
    const folder = folderWith(flushed);
    const path = join(folder, "orders-0", `${"0".repeat(20)}.log`);
    beforeOpening("0.log", () => fs.appendFileSync(path, batchAt(1).subarray(0, 40)));
    expect(await log(folder)).toEqual({ code: 0, text: expect.not.stringContaining("Records may be missing") });
  });

  test("compaction replaces a segment after its indexes were read", async () => {
    const path = join(copyOf("java-txn-0"), `${TWO}.log`);
    beforeOpening("2.log", () => fs.writeFileSync(path, fs.readFileSync(path).subarray(0, 78)));
    expect(await log(join(path, ".."))).toEqual({
      code: 0,
      text: expect.stringContaining("2.index: Changed while it was read"),
    });
  });

  test.each([
    ["half a batch is no damage", 0, (bytes: Buffer) => bytes],
    ["a wrong CRC before it is", 1, (bytes: Buffer) => bytes.fill(7, 200, 201)],
  ])("in a segment that grows, %s", async (_, code, change) => {
    const path = join(copyOf("java-txn-0"), `${TWO}.log`);
    beforeOpening("2.log", () =>
      fs.writeFileSync(path, Buffer.concat([change(fs.readFileSync(path)), batchAt(9).subarray(0, 40)])),
    );
    expect(await log(join(path, ".."))).toEqual({ code, text: expect.stringContaining("Changed while it was read") });
  });
});
