import { crc32 } from "node:zlib";
import { describe, expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { crc32c } from "../../../src/core/wire/index.ts";
import type { Expected } from "../../../src/inspect/recognize/index.ts";
import { locateBatches } from "../../../src/inspect/recognize/locate-batches.ts";
import { explain } from "../../../src/troubleshoot/explain/index.ts";
import { randomOf } from "../../random.ts";
import { int, writeProduce, zigzag } from "./batch-writer.ts";

const TIME = int(8)(1760000123456);
const NO_TIME = int(8)(-1);
const random = randomOf(1);

/** Pieces of values that some other message reads more cheaply than unexplained bytes. */
const CONTENTS: Record<string, () => string> = {
  words: () => "the order was paid and shipped to a customer ",
  JSON: () => '{"n":1},',
  capitals: () => String.fromCharCode(65 + Math.floor(26 * random())),
  numbers: () => `\0\0\0${String.fromCharCode(Math.floor(3 * random()))}`,
  "log lines": () => "[2026-01-01 10:00:00,123] ERROR Topic orders not present in metadata after 60000 ms.\n",
  "hex dumps": () => "00000000  00 00 00 0a 00 12 00 00  00 00 00 01 ff ff        |..............|\n",
};

function writeValue(content: string, size: number): string {
  let text = "";
  while (text.length < size) text += CONTENTS[content]!();
  return Buffer.from(text.slice(0, size)).toString("hex");
}

function writeBatchOf(value: string, time = TIME): string {
  const record = `00000001${zigzag(value.length / 2)}${value}00`;
  const covered = `0000${int(4)(0)}${time}${time}${"ff".repeat(14)}${int(4)(1)}${zigzag(record.length / 2)}${record}`;
  const rest = `${int(4)(0)}02${int(4)(crc32c(Buffer.from(covered, "hex")))}${covered}`;
  return int(8)(0) + int(4)(rest.length / 2) + rest;
}

function writeMessage(magic: number, value: string): string {
  const covered = `0${magic}00${magic === 1 ? TIME : ""}ffffffff${int(4)(value.length / 2)}${value}`;
  return int(8)(0) + int(4)(4 + covered.length / 2) + int(4)(crc32(Buffer.from(covered, "hex"))) + covered;
}

/** Writes a Fetch response v4. */
function writeFetch(records: string): string {
  const partition = `00000000 0000 ${int(8)(1)} ${int(8)(1)} ffffffff ${int(4)(records.length / 2)} ${records}`;
  const rest = `0000005a 00000000 00000001 0006 6f7264657273 00000001 ${partition}`.replaceAll(" ", "");
  return int(4)(rest.length / 2) + rest;
}

function explainHex(hex: string, as?: Expected) {
  return explain(defaultCatalog(), Buffer.from(hex, "hex"), { as }).verdicts[0]!;
}

function damage(batch: string): string {
  return `${batch.slice(0, -40)}21${batch.slice(-38)}`;
}

describe.each(Object.keys(CONTENTS))("with 3 KB of %s as a value", (content) => {
  const value = writeValue(content, 3000);
  // Without times, only the CRC shows the batch.
  const batch = writeBatchOf(value, NO_TIME);

  test.each([
    ["Record batch", batch],
    ["2 record batches", batch + batch],
    ["Message set of magic 0", writeMessage(0, value)],
    ["Message set of magic 1", writeMessage(1, value)],
    ["Fetch response v4", writeFetch(batch)],
    ["Fetch response v4", writeFetch(batch).slice(8)],
    ["Produce request v3", writeProduce(batch).slice(8)],
  ])("case %# is a valid %s", (title, hex) => {
    expect(explainHex(hex)).toMatchObject({ title, faults: [] });
  });

  test.each([
    ["Record batch", damage(writeBatchOf(value))],
    ["2 record batches", damage(batch) + batch],
    ["Fetch response v4", writeFetch(damage(writeBatchOf(value)))],
  ])("a wrong byte is found in a %s", (title, hex) => {
    expect(explainHex(hex)).toMatchObject({ title, faults: [expect.stringMatching(/CRC/i)] });
  });
});

test("a mistake in the message around a batch is still corrected", () => {
  const frame = writeFetch(writeBatchOf(writeValue("words", 3000)));
  const { title, faults } = explainHex(int(4)(frame.length / 2) + frame.slice(8));
  expect({ title, faults }).toEqual({ title: "Fetch response v4", faults: [expect.stringMatching(/^The size /)] });
});

test.each([
  ["its length", (batch: string) => int(4)(batch.length / 2)],
  ["the end of another batch", (batch: string) => batch.slice(-2000)],
])("a batch after %s is still a batch", (_, writeStart) => {
  const batch = writeBatchOf(writeValue("words", 3000));
  const start = writeStart(batch);
  expect(explainHex(start + batch)).toMatchObject({
    title: "Record batch",
    faults: [expect.stringContaining(`${start.length / 2} bytes before the first batch`)],
  });
});

test("a dump without its first row lacks its start, even if a batch follows", () => {
  const rows = writeFetch(writeBatchOf(writeValue("words", 300))).match(/.{1,32}/g)!;
  const lines = rows.map((row, i) => `${int(4)(16 * i)}  ${row.replace(/../g, "$& ")}`);
  const { faults } = explain(defaultCatalog(), lines.slice(1).join("\n")).verdicts[0]!;
  expect(faults).toEqual([expect.stringContaining("The first 16 bytes are missing")]);
});

test("a wrong magic is found if the next batch has the right CRC", () => {
  const batch = writeBatchOf(writeValue("words", 3000));
  const { kind, faults } = explainHex(`${batch.slice(0, 32)}07${batch.slice(34)}${batch}`);
  expect(kind).toBe("records");
  expect(faults[0]).toMatch(/magic/i);
});

test("a log with a run of zeros after its first word isn't a batch", () => {
  const log = `start\n${"\0".repeat(4096)}${CONTENTS["log lines"]!().repeat(20)}`;
  expect(explain(defaultCatalog(), Buffer.from(log)).verdicts[0]!.kind).toBe("log-line");
});

test("a message that the user names may have a batch in another field", () => {
  const batch = writeBatchOf(writeValue("words", 300));
  const body = `00000007 0000 ${int(4)(batch.length / 2)} ${batch}`.replaceAll(" ", "");
  const frame = int(4)(body.length / 2) + body;
  expect(explainHex(frame, { name: "SyncGroup" })).toMatchObject({ title: "SyncGroup response v0", faults: [] });
});

test("a CRC also proves a batch that is longer than the bytes that get a price", () => {
  const value = writeValue("numbers", 3_000_000);
  expect(explainHex(writeMessage(0, value))).toMatchObject({ title: "Message set of magic 0", faults: [] });
  const request = writeProduce(writeBatchOf(value, NO_TIME)).slice(8);
  expect(explainHex(request)).toMatchObject({ title: "Produce request v3", faults: [] });
});

test("a batch's place is all of it if its CRC is right, and otherwise the part that a wrong length leaves", () => {
  const batch = writeBatchOf(writeValue("words", 39));
  const size = batch.length / 2;
  const bytes = Buffer.from(`ff${batch}${damage(batch)}${damage(writeBatchOf("61".repeat(39), NO_TIME))}`, "hex");
  expect(locateBatches(bytes.subarray(0, size), size)).toEqual([{ start: 1 + 16, end: 1 + 43, hasRightCrc: false }]);
  expect(locateBatches(bytes, bytes.length)).toEqual([
    { start: 1, end: 1 + size, hasRightCrc: true },
    { start: 1 + size + 16, end: 1 + 2 * size - 12, hasRightCrc: false },
  ]);
});

test("after wrong CRCs over four times the bytes, no more are computed", () => {
  const batch = writeBatchOf(writeValue("words", 3000), NO_TIME);
  const falseHead = `${int(8)(0)}${int(4)(3000)}ffffffff02`;
  const countAfter = (heads: number) => locateBatches(Buffer.from(falseHead.repeat(heads) + batch, "hex"), 999).length;
  expect([countAfter(4), countAfter(5)]).toEqual([1, 0]);
});
