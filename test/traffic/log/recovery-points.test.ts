import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { encodeBatch } from "../../../src/core/records/index.ts";
import { folderWith, log } from "./folders.ts";

type Files = Record<string, string | Uint8Array>;

const CHECKPOINT = "recovery-point-offset-checkpoint";
const FIRST = `${"0".repeat(20)}.log`;
const SHORT = `expected the end offset 3 from ${CHECKPOINT}, got 2`;
const record = { key: null, value: Buffer.from("value"), timestamp: 1000n };
const batchesAt = (...offsets: number[]) =>
  Buffer.concat(offsets.map((offset) => encodeBatch({ baseOffset: BigInt(offset), records: [record] })));
const checkpoint = (...lines: string[]): Files => ({ [CHECKPOINT]: `0\n${lines.length}\n${lines.join("\n")}\n` });

/** A broker that has flushed `orders-0` up to offset 3. */
const RUNNING = checkpoint("orders 0 3");
const STOPPED = { ...RUNNING, ".kafka_cleanshutdown": '{"version":0,"brokerEpoch":7}' };

const below = (folder: string, files: Files): Files =>
  Object.fromEntries(Object.entries(files).map(([name, content]) => [`${folder}/${name}`, content]));

describe.each<[string, Files, string]>([
  ["its last batch", { 0: batchesAt(0, 1) }, "2"],
  ["all batches", { 0: "" }, "0"],
  ["the batches of its newest segment", { 0: batchesAt(0, 1), 2: "" }, "2"],
  ["its last batch to zeros", { 0: Buffer.concat([batchesAt(0, 1), Buffer.alloc(73)]) }, "2"],
  ["all segments", { "orders-0/leader-epoch-checkpoint": "" }, "no segments"],
])("a partition that has lost %s", (_, files, end) => {
  const reason = `expected the end offset 3 from ${CHECKPOINT}, got ${end}`;

  test.each(["", "orders-0"])("is an error after a clean shutdown, in `log DIR/%s`", async (path) => {
    const { text, code } = await log(join(folderWith({ ...STOPPED, ...files }), path));
    expect(text).toContain(`orders-0: ${reason}\n  records are missing`);
    expect(text).toContain(", 1 with errors");
    expect(code).toBe(1);
  });

  test("is a note without a clean shutdown", async () => {
    const text = expect.stringContaining(`orders-0: Records may be missing: ${reason}.`);
    expect(await log(folderWith({ ...RUNNING, ...files }))).toEqual({ code: 0, text });
  });
});

test.each<[string, Files]>([
  ["a partition that ends at its recovery point", { 0: batchesAt(0, 1, 2) }],
  ["records after the recovery point", { 0: batchesAt(0, 1, 2, 3) }],
  ["a last batch of several records", { 0: encodeBatch({ records: [record, record, record] }) }],
  ["an empty segment after a roll", { 0: batchesAt(0, 1, 2), 3: "" }],
  ["a partition that retention has emptied", { 3: "" }],
  ["a tail that compaction has removed", { 0: batchesAt(0), 3: "" }],
  ["a partition that the checkpoint doesn't list", { 3: "", [`__cluster_metadata-0/${FIRST}`]: "" }],
  ["the folder of a deleted topic with the same name", { 3: "", [`orders-0.0123abcd-delete/${FIRST}`]: "" }],
  ["a stray folder", { 3: "", [`orders-0.0123abcd-stray/${FIRST}`]: "" }],
  ["a replica that is moving here", { [`orders-0.0123abcd-future/${FIRST}`]: batchesAt(0, 1, 2) }],
  ["a copy in a deeper folder", { 3: "", [`backup/orders-0/${FIRST}`]: "" }],
])("no records are missing in %s", async (_, files) => {
  const { text, code } = await log(folderWith({ ...STOPPED, ...files }));
  expect(text).not.toContain(CHECKPOINT);
  expect(code).toBe(0);
});

test("a replica that is moving here is compared too", async () => {
  const folder = folderWith({ ...STOPPED, [`orders-0.0123abcd-future/${FIRST}`]: batchesAt(0, 1) });
  expect(await log(folder)).toEqual({ code: 1, text: expect.stringContaining(`-future: ${SHORT}`) });
});

test.each<[string, Files]>([
  ["is truncated", { 0: batchesAt(0, 1, 2).subarray(0, -5) }],
  ["has a wrong CRC", { 0: batchesAt(0, 1).fill(7, 140, 141) }],
  ["is compressed", { 0: batchesAt(0, 1), [`orders-0/${"2".padStart(20, "0")}.log.gz`]: "" }],
  ["has left only its index", { 0: batchesAt(0, 1), "2.index": "" }],
])("a newest segment that %s is the only error", async (_, files) => {
  const { text, code } = await log(folderWith({ ...STOPPED, ...files }));
  expect(text).toContain(", 1 with errors");
  expect(text).not.toContain(CHECKPOINT);
  expect(code).toBe(1);
});

test("damage in an older segment doesn't hide a loss at the end", async () => {
  const folder = folderWith({ ...STOPPED, 0: batchesAt(0).subarray(0, -5), 1: batchesAt(1) });
  expect((await log(folder)).text).toContain(SHORT);
});

test("each log directory has its own checkpoint and its own shutdown", async () => {
  const partition = { [`orders-0/${FIRST}`]: batchesAt(0, 1) };
  const { text } = await log(
    folderWith({
      ...below("a", { ...STOPPED, ...partition }),
      ...below("b", partition),
      ...below("c", { ...RUNNING, ...partition }),
      ...below("d", { ...STOPPED, ...checkpoint("orders 0 2"), ...partition }),
    }),
  );
  expect(text.match(/\w\/orders-0: \w+/g)).toEqual(["a/orders-0: expected", "c/orders-0: Records"]);
});

test.each([
  [["orders 0 3", "pay 1 0"], "No folder for `pay-1` that this file lists."],
  [["pay 1 5", "orders 0 3", "orders 1 5"], "No folder for `orders-1` and 1 other partition that this file lists."],
])("missing folders get one note: %j", async (lines, note) => {
  const folder = folderWith({ ...STOPPED, ...checkpoint(...lines), 3: "" });
  expect(await log(folder)).toEqual({ code: 0, text: expect.stringContaining(`${CHECKPOINT}: ${note}`) });
  expect((await log(join(folder, "orders-0"))).text).not.toContain("No folder");
});

test.each([
  ["", 1],
  ["orders-0", 0],
])("no entry of a damaged checkpoint is used, and `log DIR/%s` says so once", async (path, expected) => {
  const folder = folderWith({ ...STOPPED, [CHECKPOINT]: "0\n3\norders 0 3\npay 0 1\n", 0: batchesAt(0, 1) });
  const { text, code } = await log(join(folder, path));
  expect(text.match(/Can't be read|end offset|No folder/g)).toEqual(["Can't be read"]);
  expect(code).toBe(expected);
});

test.skipIf(process.platform === "win32")("a named pipe isn't opened as the checkpoint", async () => {
  const folder = folderWith({ 0: batchesAt(0) });
  execFileSync("mkfifo", [join(folder, CHECKPOINT)]);
  expect(await log(folder)).toEqual({ code: 0, text: expect.not.stringContaining(CHECKPOINT) });
});

test("a filter compares nothing", async () => {
  const folder = folderWith({ ...STOPPED, ...checkpoint("orders 0 3", "pay 0 1"), 0: batchesAt(0, 1) });
  expect(await log(folder, "--offset", "0")).toEqual({ code: 0, text: expect.not.stringContaining(CHECKPOINT) });
});

test.each([
  ["0.timeindex", "00000000000003e800000002", "Keep its indexes"],
  ["0.index", "0000000200000092", "Keep its indexes"],
  ["0.index", "0000000200000091", "delete the segment's .index"],
])("only an index that points past the end is evidence: %s with %s", async (name, entry, advice) => {
  const { text, code } = await log(folderWith({ 0: batchesAt(0, 1), [name]: Buffer.from(entry, "hex") }));
  expect(text.match(/Keep its indexes|delete the segment's \.index/g)).toEqual([advice]);
  expect(code).toBe(1);
});
