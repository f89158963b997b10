import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { readParquet } from "../../cli/parquet/read-parquet.ts";
import { kwire } from "../../cli/run.ts";
import { batchOf, PASSWORD_RECORD } from "./metadata-values.ts";

/** The key of a GroupMetadata record, and a value that is too short for it. */
const GROUP_RECORD = ["\0\x02\0\x07billing", "\0"] as const;

function writeSegment(partition: string, batches: readonly Uint8Array[]): string {
  const root = mkdtempSync(join(tmpdir(), "kwire-secrets-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const folder = join(root, partition);
  mkdirSync(folder);
  writeFileSync(join(folder, "00000000000000000000.log"), Buffer.concat(batches));
  return folder;
}

describe.each([
  ["a damaged record", "copy", "\x02\x04\0\0"],
  ["a user's record", "orders-0", ["key", "text"]],
  ["a group's record", "__consumer_offsets-0", GROUP_RECORD],
  ["a damaged record", "__remote_log_metadata-0", "\x02\x04\0\0"],
] as const)("a password after %s in the folder %s", (_, partition, first) => {
  const write = (): string => writeSegment(partition, [batchOf([first]), batchOf([first, PASSWORD_RECORD], 1)]);

  test.each(["", " --ndjson", " --offset 1-2", " --contains e"])("is hidden with --records%s", async (flags) => {
    const args = ["log", write(), ...`--records${flags}`.split(" ")];
    const { stdout, stderr } = await kwire(args);
    expect(stdout).toContain('"value":"[hidden]"');
    expect(stdout + stderr).not.toContain("hunter2");
    expect((await kwire([...args, "--show-secrets"])).stdout).toContain('"value":"hunter2"');
  });

  test("can't be confirmed with --contains", async () => {
    const args = ["log", write(), "--contains"];
    const right = await kwire([...args, "hunter2"]);
    expect(right).toEqual(await kwire([...args, "hunter3"]));
    expect(right.stdout).toBe("");
    expect(right.stderr).toContain("are hidden, and aren't searched");
    const shown = await kwire([...args, "hunter2", "--show-secrets"]);
    expect(shown.stderr).toContain("1 batch matches");
    expect(shown.stderr).not.toContain("aren't searched");
  });

  test("is hidden with --tree", async () => {
    const args = ["log", write(), "--tree", "2"];
    expect((await kwire(args)).stdout).toMatch(/^.*\nThis batch may contain secrets.*\n$/);
    expect((await kwire([...args, "--show-secrets"])).stdout).toContain("Record[1]");
  });

  test("is hidden in a table", async () => {
    const folder = write();
    const tables = join(folder, "../tables");
    await kwire(["log", folder, "--parquet", tables]);
    const rows = await readParquet(readFileSync(join(tables, readdirSync(tables)[0]!)));
    expect(JSON.parse(rows[2]!.value as string).data).toMatchObject({ name: "ssl.key.password", value: "[hidden]" });
  });
});

test("a user's records stay as they are, even next to metadata", async () => {
  const values = ["text", "\x01\x14\0\0", "\x01\x04\0binary", `${PASSWORD_RECORD}more`];
  const batch = batchOf([...values, PASSWORD_RECORD, ...values, ["key", PASSWORD_RECORD]]);
  const { stdout, stderr, code } = await kwire(["log", writeSegment("orders-0", [batch]), "--records", "--ndjson"]);
  const shown = JSON.parse(stdout).records.map(({ value }: { value: unknown }) => value);
  expect(shown).toEqual([...values, expect.objectContaining({ name: "ConfigRecord" }), ...values, PASSWORD_RECORD]);
  expect([code, stderr]).toEqual([0, expect.not.stringMatching(/schema|Decoded as/)]);
});

test.each([
  ["--contains", "hunter2", "\x02hunter2"],
  ["--key", "hunter2", ["hunter2", "\x02"]],
] as const)("%s doesn't find %s in metadata that can't be decoded", async (flag, text, record) => {
  const args = ["log", writeSegment("__cluster_metadata-0", [batchOf([record])]), flag];
  const right = await kwire([...args, text]);
  expect(right).toEqual(await kwire([...args, "hunter3"]));
  expect(right.stderr).toContain("No batch matches");
  expect((await kwire([...args, text, "--show-secrets"])).stderr).toContain("1 batch matches");
});

test.each(["ssl.key.password", "ConfigRecord"])("--contains finds %s next to a hidden value", async (text) => {
  const { stderr } = await kwire(["log", writeSegment("copy", [batchOf([PASSWORD_RECORD])]), "--contains", text]);
  expect(stderr).toContain("1 batch matches");
});
