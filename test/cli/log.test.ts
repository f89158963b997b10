import { execFileSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { gunzipSync } from "node:zlib";
import { describe, expect, onTestFinished, test } from "vitest";
import { encodeBatch } from "../../src/core/records/index.ts";
import { crc32c, encodeUtf8 } from "../../src/core/wire/index.ts";
import { listFilesBelow } from "../../src/live/folders/index.ts";
import { posixTest } from "../posix.ts";
import { documentedColumns, readParquet } from "./parquet/read-parquet.ts";
import { kwire } from "./run.ts";

/** Files of a broker's log folder. Next to each is what Kafka's own dump tool prints for it. */
const LOGS = fileURLToPath(new URL("logdir/", import.meta.url));

const dumps = listFilesBelow(LOGS)
  .filter((name) => /\.dump\.txt(\.gz)?$/.test(name))
  .sort();

function readDump(name: string): string[] {
  const bytes = readFileSync(join(LOGS, name));
  const text = name.endsWith(".gz") ? gunzipSync(bytes).toString() : bytes.toString();
  return text.split("\n").filter((line) => /^\|? ?(baseOffset|offset|timestamp|version|producerId): /.test(line));
}

type Json = Record<string, unknown>;

/** The fields of a line: `offset: 5 position: 307`. */
function fieldsOf(line: string): Record<string, string> {
  return Object.fromEntries([...line.matchAll(/(\w+): (\S+)/g)].map(([, name, value]) => [name!, value!]));
}

/** Writes a batch of ours as the dump tool does. */
function batchLine(batch: Json): string {
  const { baseSequence, baseOffset, lastOffset, deleteHorizonMs: horizon } = batch as Record<string, number>;
  const last = baseSequence === -1 ? -1 : baseSequence! + lastOffset! - baseOffset!;
  const isValid = !(batch.problems as string[]).includes("wrong-crc");
  const end = `position: ${batch.position} ${batch.timestampType}: ${batch.maxTimestamp} size: ${batch.sizeInBytes} magic: ${batch.magic} compresscodec: ${batch.compression} crc: ${batch.crc} isvalid: ${isValid}`;
  if (batch.magic !== 2) return `offset: ${lastOffset} ${end}`;
  return `baseOffset: ${baseOffset} lastOffset: ${lastOffset} count: ${batch.count} baseSequence: ${baseSequence} lastSequence: ${last} producerId: ${batch.producerId} producerEpoch: ${batch.producerEpoch} partitionLeaderEpoch: ${batch.partitionLeaderEpoch} isTransactional: ${batch.transactional} isControl: ${batch.control} deleteHorizonMs: ${horizon === null ? "OptionalLong.empty" : `OptionalLong[${horizon}]`} ${end}`;
}

/** The data of a message in a dump: `{"version":"3","data":{…}}`. */
function dataIn(text: string | undefined): unknown {
  return text === undefined ? undefined : (JSON.parse(text) as { data: unknown }).data;
}

/** The dump tool names this number. */
function plain(json: unknown): string {
  return JSON.stringify(json, (key, value) => (key === "transactionStatus" ? undefined : value));
}

function expectRecord(dumped: string, record: Json, timestampType: string): void {
  // Messages of magic 0 and 1 have a CRC, but no sequence and no headers.
  const line = dumped.replace(/isValid: true crc: \d+/, "sequence: -1 headerKeys: []");
  const { offset, timestamp, sequence, headers, key, value, control } = record;
  const names = (headers as { key: string }[]).map((header) => header.key).join(",");
  const start = `| offset: ${offset} ${timestampType}: ${timestamp} `;
  expect(line).toContain(start);
  expect(line).toContain(` sequence: ${sequence} headerKeys: [${names}]`);
  const content = line.slice(line.indexOf("headerKeys: [") + `headerKeys: [${names}]`.length);
  if (control !== undefined) {
    const json = /\{.*\}$/.exec(content)?.[0];
    if (json === undefined)
      expect(content).toBe(` endTxnMarker: ${control} coordinatorEpoch: ${(value as Json).coordinatorEpoch}`);
    else expect(value).toEqual(JSON.parse(json));
    return;
  }
  const [, keyText, valueText] = /^(?: key: (.*?))?(?: payload: (.*))?$/.exec(content)!;
  if (typeof (value ?? key) === "string")
    return expect([key ?? undefined, value ?? undefined]).toEqual([keyText, valueText]);
  if (keyText !== undefined) expect(plain((key as Json).data)).toBe(plain(dataIn(keyText)));
  if (value !== null && valueText !== "<DELETE>") expect(plain((value as Json).data)).toBe(plain(dataIn(valueText)));
}

describe("agrees with Kafka's dump tool line by line", () => {
  test.each(dumps)("%s", async (name) => {
    const lines = readDump(name);
    const path = join(LOGS, name.replace(/\.dump\.txt(\.gz)?$/, ""));
    const { stdout } = await kwire(["log", path, "--records", "--ndjson", "--show-secrets"]);
    const own = stdout
      .trimEnd()
      .split("\n")
      .filter(Boolean)
      .map((line) => JSON.parse(line) as Json);
    if (!/\.(log|checkpoint)/.test(name)) {
      const entries = own.map(({ file, ...rest }) => rest);
      expect(entries).toHaveLength(lines.length);
      for (const [i, entry] of entries.entries()) expect(fieldsOf(lines[i]!)).toMatchObject(forTool(entry));
      return;
    }
    const rest = [...lines];
    for (const batch of own) {
      expect(rest.shift()).toBe(batchLine(batch));
      for (const record of batch.records as Json[]) expectRecord(rest.shift()!, record, batch.timestampType as string);
    }
    expect(rest).toEqual([]);
  });
});

/** Numbers as text. The tool shows only some fields of a producer that has no sequence numbers. */
function forTool(entry: Json): Record<string, string> {
  const { producerId, epoch, coordinatorEpoch, currentTxnFirstOffset: first, ...batch } = entry;
  const producer = {
    producerId,
    producerEpoch: epoch,
    coordinatorEpoch,
    currentTxnFirstOffset: first === -1 ? "OptionalLong.empty" : `OptionalLong[${first}]`,
    lastTimestamp: batch.timestamp,
    ...(batch.lastOffset !== -1 && batch),
  };
  return Object.fromEntries(
    Object.entries(first === undefined ? entry : producer).map(([name, value]) => [name, String(value)]),
  );
}

const segment = join(LOGS, "java-txn-0/00000000000000000002.log");

test("prints the batches of a segment", async () => {
  const { stdout, stderr, code } = await kwire(["log", segment]);
  expect(stdout).toBe(`  Position  Offsets               Records  Time                        Bytes  Format
         0  2-2                         1  2026-11-30T22:12:02.139Z       78  uncompressed, producer 8 epoch 1, transactional, control COMMIT
        78  3-4                         2  2023-11-14T22:13:20.002Z      229  uncompressed, producer 8 epoch 1, transactional, aborted
       307  5-5                         1  2026-11-30T22:12:02.198Z       78  uncompressed, producer 8 epoch 2, transactional, control ABORT
       385  6-7                         2  2026-11-30T22:12:02.356Z      183  uncompressed, producer 8 epoch 2, transactional
       568  8-8                         1  2026-11-30T22:12:02.487Z       78  uncompressed, producer 8 epoch 3, transactional, control COMMIT
`);
  expect(stderr).toBe(`${segment}: 5 batches, 7 records, offsets 2 to 8, 646 bytes, 1 aborted transaction\n`);
  expect(code).toBe(0);
});

function newFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), "kwire-log-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

describe("damage", () => {
  const bytes = readFileSync(segment);
  const withByte = (at: number, byte: number): Buffer => Buffer.from(bytes).fill(byte, at, at + 1);
  const WHOLE = "FILE: 5 batches, 7 records, offsets 2 to 8, 646 bytes, 1 aborted transaction";
  const WITHOUT_SECOND = "FILE: 4 batches, 5 records, offsets 2 to 8, 417 bytes, 1 aborted transaction";

  test.each([
    [
      "a torn tail",
      bytes.subarray(0, 600),
      1,
      [
        "FILE, byte 0x238: expected a batch of 78 bytes, but the file ends after 32",
        "FILE: 4 batches, 6 records, offsets 2 to 7, 568 bytes, 1 aborted transaction; 32 bytes not read",
      ],
    ],
    ["a wrong CRC", withByte(200, 0xff), 1, [`${WHOLE}; 1 wrong CRC at position 78 (offset 3)`]],
    [
      "a gap is normal",
      Buffer.concat([bytes.subarray(0, 78), bytes.subarray(307)]),
      0,
      [`${WITHOUT_SECOND}; 1 offset gap at position 78 (offset 5)`],
    ],
    [
      "an overlap",
      Buffer.concat([bytes, bytes.subarray(568)]),
      1,
      [
        "FILE: 6 batches, 8 records, offsets 2 to 8, 724 bytes, 1 aborted transaction; 1 offset overlap at position 646 (offset 8)",
      ],
    ],
    [
      "a preallocated file is normal",
      Buffer.concat([bytes, Buffer.alloc(600_000)]),
      0,
      [`${WHOLE}; 600000 zero bytes at the end`],
    ],
    [
      "batches after zeros are read",
      Buffer.concat([bytes.subarray(0, 78), Buffer.alloc(600_000), bytes.subarray(78)]),
      1,
      ["FILE, byte 0x4e: expected a batch length of 14 to 1073741824, got 0", `${WHOLE}; 600000 bytes not read`],
    ],
    [
      "batches after a wrong length are read",
      withByte(87, 1),
      1,
      [
        "FILE, byte 0x4e: expected a batch of 65765 bytes, but the file ends after 568",
        `${WITHOUT_SECOND}; 229 bytes not read; 1 offset gap at position 307 (offset 5)`,
      ],
    ],
  ])("%s", async (_, damaged, exitCode, lines) => {
    const path = join(newFolder(), "00000000000000000002.log");
    writeFileSync(path, damaged);
    const { stderr, code } = await kwire(["log", path]);
    expect(stderr.replaceAll(path, "FILE").trimEnd().split("\n")).toEqual(lines);
    expect(code).toBe(exitCode);
  });

  test("in a folder, all files are checked, and offsets go on from segment to segment", async () => {
    const folder = newFolder();
    cpSync(join(LOGS, "java-txn-0"), folder, { recursive: true });
    const snapshot = join(folder, "00000000000000000009.snapshot");
    writeFileSync(snapshot, readFileSync(snapshot).fill(1, 12, 13));
    writeFileSync(join(folder, "00000000000000000008.log"), bytes.subarray(568));
    writeFileSync(join(folder, "00000000000000000002.log.deleted"), bytes);
    writeFileSync(join(folder, "leader-epoch-checkpoint"), "0\n2\n0 0\n");
    const { stdout, stderr, code } = await kwire(["log", folder]);
    expect(stdout).toContain("8.log: 1 batch, 1 record, offsets 8 to 8, 78 bytes; 1 offset overlap at position 0");
    expect(stdout).not.toContain(".deleted");
    expect(stderr).toContain("9.snapshot, byte 0x2: expected the CRC");
    expect(stderr).toContain("leader-epoch-checkpoint, line 2: expected 2 entries, got 1");
    expect(stdout).toMatch(/^.* files, 3 with errors\n/);
    expect(code).toBe(1);
  });
});

test.each([
  ["replication-offset-checkpoint", { topic: "streams-out", partition: 0, offset: 15 }],
  ["java-txn-0/leader-epoch-checkpoint", { epoch: 0, startOffset: 0 }],
  ["meta.properties", { "node.id": "1" }],
])("%s has JSON too", async (name, first) => {
  const { stdout } = await kwire(["log", join(LOGS, name), "--ndjson"]);
  expect(JSON.parse(stdout.split("\n")[0]!)).toMatchObject(first);
});

test("SCRAM keys in the metadata log are hidden", async () => {
  const { stdout } = await kwire(["log", join(LOGS, "__cluster_metadata-0"), "--records"]);
  expect(new Set(stdout.match(/(?<="(?:salt|storedKey|serverKey)":")[^"]*/g))).toEqual(new Set(["[hidden]"]));
});

test("--parquet writes a row for each record, with the documented columns", async () => {
  const folder = newFolder();
  await kwire(["log", join(LOGS, "old-formats-0"), "--parquet", folder]);
  const rows = await readParquet(readFileSync(join(folder, "old-formats-0.00000000000000000000.log.parquet")));
  expect(rows).toHaveLength(36);
  expect(Object.keys(rows[0]!)).toEqual(documentedColumns("Records"));
  expect(rows[3]).toMatchObject({ offset: 3n, timestamp: null, key: "key-3", value: "value 3" });
  expect(rows[17]).toMatchObject({ timestamp: new Date(1_500_000_000_017), key: "key-17", value: null });
});

describe("an error of the export isn't damage in the log", () => {
  test("if the folder can't be created", async () => {
    const [partition, tables] = [join(LOGS, "old-formats-0"), join(newFolder(), "tables")];
    writeFileSync(tables, "");
    const { stderr, code } = await kwire(["log", partition, "--parquet", tables]);
    expect(stderr.split("\n").filter((line) => line.includes(tables))).toEqual([
      `${join(partition, "00000000000000000000.log")}, ${tables}: a file already has this name`,
    ]);
    expect([code, stderr]).toEqual([1, expect.stringMatching(/ 0 with errors\n.*1 table couldn't be written\.\n$/)]);
  });

  test("if two brokers have the same segment", async () => {
    const [brokers, tables] = [newFolder(), newFolder()];
    for (const broker of ["1", "2"])
      cpSync(join(LOGS, "old-formats-0"), join(brokers, broker, "old-formats-0"), { recursive: true });
    const { stderr, code } = await kwire(["log", brokers, "--parquet", tables]);
    const table = "old-formats-0.00000000000000000000.log.parquet";
    const second = join(brokers, "2/old-formats-0/00000000000000000000.log");
    expect(stderr).toContain(`${second}: another segment was already written to ${table}\n`);
    expect([code, stderr]).toEqual([1, expect.stringMatching(/ 0 with errors\n.*1 table couldn't be written\.\n$/)]);
    expect(await readParquet(readFileSync(join(tables, table)))).toHaveLength(36);
  });
});

test("a batch with a broken record is named, because a table can't hold it", async () => {
  const records = ["first", "second"].map((text) => ({ timestamp: 0n, key: null, value: encodeUtf8(text) }));
  const batch = encodeBatch({ records });
  // The length of the second record, after a batch header of 61 bytes and a record of 12.
  batch[73] = 0x7e;
  new DataView(batch.buffer, batch.byteOffset).setUint32(17, crc32c(batch.subarray(21)));
  const folder = mkdtempSync(join(tmpdir(), "kwire-log-"));
  try {
    const segment = join(folder, "00000000000000000000.log");
    writeFileSync(segment, batch);
    const { stderr, code } = await kwire(["log", segment, "--parquet", join(folder, "tables")]);
    expect(stderr).toMatch(/batch at position 0: .*\n {2}its remaining records weren't read/);
    expect(code).toBe(1);
  } finally {
    rmSync(folder, { recursive: true });
  }
});

test("--tree prints the batch with an offset", async () => {
  const { stdout } = await kwire(["log", segment, "--tree", "4"]);
  expect(stdout.match(/batch at position \d+/g)).toEqual(["batch at position 78"]);
  expect(stdout).toContain("last_offset_delta");
  expect(await kwire(["log", segment, "--tree", "9"])).toMatchObject({ stdout: "", code: 1 });
});

test("--tree hides secrets in the metadata log", async () => {
  const args = ["log", join(LOGS, "__cluster_metadata-0"), "--tree", "9"];
  expect((await kwire(args)).stdout).not.toContain("alice");
  expect((await kwire([...args, "--show-secrets"])).stdout).toContain("alice");
});

test.each(
  ["copies", "backup-1", "__consumer_offsets-0"].flatMap((folder) => [
    [folder, "--records"],
    [folder, "--tree=9"],
  ]),
)("a metadata segment in the folder %s hides secrets with %s", async (folder, ...options) => {
  const path = join(LOGS, "__cluster_metadata-0/00000000000000000000.log");
  const copy = join(mkdirSync(join(newFolder(), folder), { recursive: true })!, "copy.log");
  writeFileSync(copy, readFileSync(path));
  const { stdout } = await kwire(["log", copy, ...options]);
  expect(stdout.replace(copy, path)).toBe((await kwire(["log", path, ...options])).stdout);
});

posixTest("a folder with a named pipe and a loop of links is read once", async () => {
  const folder = newFolder();
  writeFileSync(join(folder, "00000000000000000002.log"), readFileSync(segment));
  execFileSync("mkfifo", [join(folder, "00000000000000000009.log")]);
  symlinkSync(".", join(folder, "loop"));
  expect(await kwire(["log", folder])).toMatchObject({
    stdout: expect.stringContaining(`${folder}: 1 file, 0 with errors\n`),
    stderr: "Records were checked by their CRCs. --deep also decodes each one.\n",
    code: 0,
  });
});

test("a folder's result comes first, and its empty segments are only counted", async () => {
  const folder = newFolder();
  writeFileSync(join(folder, "00000000000000000002.log"), readFileSync(segment));
  for (const name of ["a-0", "a-1"])
    writeFileSync(join(mkdirSync(join(folder, name), { recursive: true })!, "00000000000000000000.log"), "");
  const { stdout, stderr } = await kwire(["log", folder]);
  expect(stdout.split("\n")).toEqual([
    `${folder}: 3 files, 0 with errors`,
    "",
    expect.stringContaining("2.log: 5 batches"),
    "",
  ]);
  expect(stderr).toContain("Not listed: 2 empty segments.");
});

test("damage in standard input says that the rest wasn't read", async () => {
  const { stderr } = await kwire(["log", "-"], readFileSync(segment).fill(9, 16, 17));
  expect(stderr).toContain("The rest of standard input wasn't read.");
});

test.each([
  ["missing", (path: string) => rmSync(path), "2.log: no such file"],
  ["empty", (path: string) => writeFileSync(path, ""), "2.log, but it has 0 bytes"],
  [
    "shifted",
    (path: string) => writeFileSync(path, readFileSync(path).subarray(78)),
    "2.log, got one with other offsets",
  ],
])("the index shows that its segment is %s", async (_, damage, reason) => {
  const folder = newFolder();
  cpSync(join(LOGS, "java-txn-0"), folder, { recursive: true });
  damage(join(folder, "00000000000000000002.log"));
  expect(await kwire(["log", folder])).toMatchObject({ stderr: expect.stringContaining(reason), code: 1 });
});

test.each([
  ["a later value that looks like a NoOpRecord stays as it is", ["text", "\x01\x14\0\0"], "\x01\x14\0\0"],
  ["after a NoOpRecord at the start, a damaged value is hidden", ["\x01\x14\0\0", "password"], "[hidden]"],
])("%s", async (_, values, expected) => {
  const batch = encodeBatch({
    baseTimestamp: -1,
    records: values.map((text) => ({ key: null, value: encodeUtf8(text) })),
  });
  const { stdout } = await kwire(["log", "-", "--records", "--ndjson"], batch);
  expect(JSON.parse(stdout).records[1].value).toBe(expected);
});

test.each(["--offset", "--producer"])("the error for a wrong value of %s names that flag", async (flag) => {
  const { code, stderr } = await kwire(["log", "examples/kafka-logs", flag, "x"]);
  expect([code, stderr]).toEqual([2, expect.stringMatching(`option '${flag} .*expected `)]);
});
