// A share link hides compressed records. The workbench doesn't blame them, but it finds every other fault.
import { readFileSync } from "node:fs";
import { beforeAll, expect, test } from "vitest";
import { findRepair } from "../../site/src/workbench/find-repair.ts";
import { recognize } from "../../site/src/workbench/recognition.ts";
import { defaultCatalog } from "../../src/core/catalog/index.ts";
import { loadCodecs } from "../../src/core/compression/index.ts";
import { blankSecrets, type Doc, excuseHiddenRecords, openDoc } from "../../src/inspect/edit/index.ts";
import { renderTree } from "../../src/inspect/render/index.ts";

const catalog = defaultCatalog();
/** Kafka wrote it. Of its 16 batches, 9 are compressed: three each of magic 0, 1 and 2. */
const SEGMENT = readFileSync("test/cli/logdir/old-formats-0/00000000000000000000.log");
const LAST_CRC = 1408 + 17;
const PRODUCE = { name: "Produce", version: 3, direction: "request" } as const;
const toDoc = (bytes: Uint8Array): Doc => ({ subject: { kind: "records" }, bytes, locks: [] });
const share = (bytes: Uint8Array): Buffer =>
  Buffer.from(blankSecrets(catalog, openDoc(catalog, toDoc(bytes))).doc.bytes);
const openLink = (bytes: Uint8Array) => excuseHiddenRecords(openDoc(catalog, toDoc(bytes)));
beforeAll(() => loadCodecs());

/** A Produce request of v3 whose size is wrong by some bytes. */
function toRequest(records: Buffer, sizeError: number): Buffer {
  const head = "00000000 0000 0003 00000001 0001 63 ffff 0001 00007530 00000001 0001 74 00000001 00000000 00000000";
  const bytes = Buffer.concat([Buffer.from(head.replaceAll(" ", ""), "hex"), records]);
  bytes.writeInt32BE(bytes.length - 4 + sizeError);
  bytes.writeInt32BE(records.length, bytes.length - records.length - 4);
  return bytes;
}

test("hidden records of each magic have no error, and all batches are counted", () => {
  const { root, error, findings, hasHiddenRecords } = openLink(share(SEGMENT));
  expect({ error, findings, hasHiddenRecords }).toEqual({ error: undefined, findings: [], hasHiddenRecords: true });
  expect(renderTree(root).match(/hidden, not checked/g)).toHaveLength(9);
  expect(root.value).toBe(16);
});

test("a truncated last batch is no fault either", () => {
  expect(openLink(share(SEGMENT.subarray(0, -20)))).toMatchObject({ error: undefined, findings: [] });
});

test("a link with its secrets has nothing hidden", () => {
  expect(openLink(SEGMENT).hasHiddenRecords).toBe(false);
});

test("compressed bytes with one byte that isn't x are damaged", () => {
  const { findings } = openLink(share(SEGMENT).fill(0, SEGMENT.length - 1));
  expect(findings.map(({ path }) => path)).toEqual(["[15].crc", "[15].records"]);
});

test("sharing again changes no byte", () => {
  const shared = share(SEGMENT);
  expect(Buffer.from(blankSecrets(catalog, openLink(shared)).doc.bytes)).toEqual(shared);
});

test("an opinion says that records are hidden, and doesn't blame them", () => {
  expect(recognize(share(SEGMENT), {}).opinions[0]).toMatchObject({ hasHiddenRecords: true, faults: [] });
});

test("a wrong CRC after hidden records is the only fault, and can be repaired", () => {
  const shared = share(SEGMENT);
  const damaged = Buffer.from(shared).fill(0, LAST_CRC, LAST_CRC + 4);
  const { faults } = recognize(damaged, { framing: "records" }).opinions[0]!;
  expect(faults).toEqual([expect.stringMatching(/^\[15\]\.crc: the CRC is wrong/)]);
  expect(Buffer.from(findRepair(catalog, toDoc(damaged))!.bytes)).toEqual(shared);
});

test("a pasted request whose records were overwritten with x has only its wrong CRC", () => {
  const request = toRequest(Buffer.from(SEGMENT.subarray(1408)).fill(0, 0, 8).fill("x", 61), 0);
  const { faults, hasHiddenRecords } = recognize(request, {}).opinions[0]!;
  expect(faults).toEqual([expect.stringContaining("CRC")]);
  expect(hasHiddenRecords).toBe(true);
});

test("a mistake in the message around hidden records keeps its name and its fix", () => {
  const { faults, fix } = recognize(toRequest(share(SEGMENT.subarray(1157)), 4), PRODUCE).opinions[0]!;
  expect(faults).toEqual([expect.stringMatching(/size/)]);
  expect(fix).toBeDefined();
});
