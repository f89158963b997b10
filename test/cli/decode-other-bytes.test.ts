import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { isLogSegment } from "../../src/cli/io/file-kind.ts";
import { shellWord } from "../../src/cli/io/shell-word.ts";
import { splitBatches } from "../../src/core/protocol/index.ts";
import { kwire } from "./run.ts";

const directory = mkdtempSync(join(tmpdir(), "kwire-other-bytes-"));
afterAll(() => rmSync(directory, { recursive: true, force: true }));

function fileOf(content: string | Uint8Array): string {
  const path = join(directory, "input.json");
  writeFileSync(path, content);
  return path;
}

/** From kafkajs: partitions 0 and 1 of `orders`. */
const ASSIGNMENT = Buffer.from("00000000000100066f726465727300000002000000000000000100000000", "hex");

test.each([
  ["an assignment", ASSIGNMENT.toString("hex")],
  ["an assignment whose fields end like a message", "0000 00000001 0006 6f7264657273 00000001 00000000 00000000"],
  ["an assignment that seems to have magic 2", "0000 00000001 0005 7573657273 00000002 00000000 00000001 00000000"],
  ["a subscription", "0000 00000001 0006 6f7264657273 00000000"],
  ["a SyncGroup body", "00000000 0000 0000001f 0000 00000001 000b 7061676576696577732d32 00000001 00000000 00000000"],
  ["a JoinGroup response without its size", "00000004 00000000 000f ffffffff 0000 0000 0000 00000000"],
  ["an OffsetCommit response without its size", "00000003 00 00000000 02 06 722d736172 02 00000002 0000 00 00 00"],
])("decode fails for %s, and names explain", async (_, hex) => {
  const file = fileOf(hex);
  const { stdout, stderr, code } = await kwire(["decode", file]);
  expect(stdout).not.toContain("batch");
  expect(stderr).toContain(`run kwire explain ${shellWord(file)}\n`);
  expect(code).toBe(1);
});

test("decode doesn't name explain for a segment, or for a message that the user has named", async () => {
  const segment = await kwire(["decode", "test/cli/logdir/old-formats-0/00000000000000000000.log"]);
  const named = await kwire(["decode", "Metadata", "1", "--response", fileOf(ASSIGNMENT)]);
  expect(named.code).toBe(1);
  expect(segment.stderr + named.stderr).not.toContain("to learn more");
});

test("a batch whose offset could be the size of a request isn't the start of a segment", () => {
  const segment = readFileSync("test/cli/logdir/old-formats-0/00000000000000000000.log");
  expect([7, 8].map((upperHalf) => isLogSegment(segment.fill(upperHalf, 3, 4)))).toEqual([true, false]);
});

describe("decode without a version", () => {
  const name = "ConsumerProtocolAssignment";

  test.each([
    ["binary", ASSIGNMENT],
    ["a list", JSON.stringify([...ASSIGNMENT])],
    ["a Buffer as JSON", JSON.stringify(ASSIGNMENT)],
    ["base64", ASSIGNMENT.toString("base64")],
  ])("suggests explain for %s", async (_, content) => {
    for (const input of typeof content === "string" ? [fileOf(content), content] : [fileOf(content)]) {
      const { stderr } = await kwire(["decode", name, input]);
      expect(stderr).toContain(`kwire explain --as ${name} ${shellWord(input)}`);
      expect(stderr).not.toContain("encode");
      expect((await kwire(["explain", "--as", name, input])).code).toBe(0);
    }
  });

  test("suggests encode for a message's value", async () => {
    const { stderr } = await kwire(["decode", name, fileOf('{"assignedPartitions":[]}')]);
    expect(stderr).toContain(`kwire encode ${name} 3`);
  });
});

describe.each([0, 1, 2])("a segment that begins with magic %i", (magic) => {
  const file = readFileSync("test/cli/logdir/old-formats-0/00000000000000000000.log");
  const batches = [...splitBatches(file)].filter((batch) => batch[16] === magic);
  const segment = Buffer.concat([batches[0]!, batches[0]!]);

  test("is recognized at every cut after the magic", () => {
    for (let end = 17; end <= segment.length; end++)
      expect(isLogSegment(segment.subarray(0, end)), `${end}`).toBe(true);
  });

  test("is recognized with a wrong byte in or after its length", () => {
    for (let at = 8; at < batches[0]!.length; at++) {
      const damaged = segment.map((byte, i) => (i === at ? byte ^ 0x40 : byte));
      const isStillLong = Buffer.from(damaged).readInt32BE(8) >= 14;
      if (at !== 16 && isStillLong) expect(isLogSegment(damaged), `${at}`).toBe(true);
    }
  });
});

test("a segment that ends in zeros after the start of a batch is still a truncated one", async () => {
  const torn = Buffer.concat([Buffer.from("000000000000000000004e5c0000000002", "hex"), Buffer.alloc(4000)]);
  const { code, stdout } = await kwire(["decode"], torn);
  expect(code).toBe(0);
  expect(stdout).toContain("truncated");
});
