import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test, vi } from "vitest";
import { kwire } from "../../cli/run.ts";

vi.setConfig({ testTimeout: 120_000 });
const ADAPTER = join(import.meta.dirname, "faulty-adapter.ts");
const folder = mkdtempSync(join(tmpdir(), "kwire-client-"));
afterAll(() => rmSync(folder, { recursive: true }));

function runWithBug(bug: string, id: string, flags: string[] = []) {
  return kwire(["test", "client", "--only", id, ...flags, "--", process.execPath, ADAPTER, bug]);
}

// biome-ignore format: a bug is a line
const PLANTED = [
  ["empty-as-null", "producer/records/null-and-empty", "tombstone", 'stored with the value null instead of ""'],
  ["wrong-crc", "producer/records/null-and-empty", "crc-range", "CRC"],
  ["negative-is-success", "producer/results/negative-error", "unknown-error-code", "it isn't in the log"],
  ["renumbered-retry", "producer/idempotence/stored-but-timed-out", "retry-unchanged", "is stored 2 times"],
  ["reused-sequence", "producer/idempotence/stored-but-timed-out", "sequence-not-reused", "it isn't in the log"],
  ["sequence-gap", "producer/idempotence/after-rejection", "sequence-after-rejection", "isn't the next one"],
  ["sends-twice", "producer/records/null-and-empty", "write-once", "is stored 2 times"],
  ["refetches", "consumer/compaction/only-an-empty-batch", "next-offset", "reported an error for valid batches"],
  ["skips", "consumer/records/plain", "deliver-in-order", "offset 0 was skipped"],
  ["repeats", "consumer/records/plain", "deliver-in-order", "again, without a rebalance"],
  ["create-time", "consumer/records/append-time", "append-time", "1700000000000 instead of 1700000009000"],
  ["delivers-markers", "consumer/transactions/commit-marker", "control-batch", "a transaction's marker"],
  ["stalls", "consumer/compaction/only-an-empty-batch", "next-offset", "the same Fetch request"],
  ["crash", "consumer/compaction/only-an-empty-batch", "next-offset", "exited with code 1"],
] as const;
/** This client can't pass these checks even without a planted bug. */
// biome-ignore format: a bug is a line
const MISSING = [
  ["no metadata", "producer/routing/leader-moves", "follow-leader", "tries at a wrong node"],
  ["no isolation", "consumer/transactions/aborted-interleaved", "skip-aborted", "isn't committed"],
] as const;

test.concurrent.each([...PLANTED, ...MISSING])("%s fails %s", async (bug, id, ruleId, reason) => {
  const { stdout, code } = await runWithBug(bug, id, ["--json"]);
  expect(JSON.parse(stdout).checks).toMatchObject([
    { id, result: "fail", ruleId, reason: expect.stringContaining(reason) },
  ]);
  expect(code).toBe(3);
});

test("a wrong offset in every result fails the check of offsets, and no other", async () => {
  const { stdout } = await runWithBug("wrong-offset", "producer/records/plain,producer/results/negative-error", [
    "--json",
  ]);
  const { checks, causes } = JSON.parse(stdout);
  expect(checks).toMatchObject([{ result: "fail" }, { result: "pass", excusedFlaws: [{ ruleId: "record-offset" }] }]);
  expect(causes.at(-1)).toMatchObject({
    ruleId: "record-offset",
    reason: expect.stringContaining("it is stored at offset 0"),
  });
});

test("without its bugs, the client passes the same checks", async () => {
  const ids = [...new Set(PLANTED.map(([, id]) => id))];
  const { stdout, code } = await runWithBug("none", ids.join());
  expect([stdout.split("\n\n")[0], code]).toEqual([`Your client has no failure.\n${ids.length} checks passed.`, 0]);
});

test("a failure has its exchanges, its rule's page, its command and a capture, and the library's text stays text", async () => {
  const id = "producer/idempotence/after-rejection";
  const junit = join(folder, "results.xml");
  const { stdout } = await runWithBug("sequence-gap", id, ["--save", folder, "--junit", junit]);
  expect(stdout).toMatch(/FAIL .*sequence 2 → OUT_OF_ORDER.*rules\/idempotence\/#sequence-after-rejection.*--only/s);
  expect(stdout).not.toContain("\u001b");
  expect(readFileSync(junit, "utf8")).toContain('tests="1" failures="1" errors="0"');
  const capture = await kwire(["capture", join(folder, "producer.idempotence.after-rejection.pcapng")]);
  expect(capture.stdout).toMatch(/INVALID_RECORD.*OUT_OF_ORDER/s);
  expect(capture.code).toBe(0);
});

test("a known failure doesn't fail the run, and one that passes gets a warning", async () => {
  const known = join(folder, "known.txt");
  const ids = ["consumer/compaction/empty-batches", "consumer/records/plain"];
  writeFileSync(known, ids.join("\r\n"));
  const { stdout, stderr, code } = await runWithBug("crash", ids.join(), ["--known-failures", known]);
  expect([stdout, code]).toEqual([expect.stringContaining("1 known failure"), 0]);
  expect(stderr).toMatch(/consumer\/records\/plain is in \S+, and passed this time/);
});

test("a silent client is a timeout, which isn't called a fault and doesn't pass", async () => {
  const { stdout, code } = await runWithBug("hangs", "consumer/records/plain", ["--timeout", "10"]);
  expect([stdout, code]).toEqual([expect.stringMatching(/TIMEOUT .*doesn't prove a fault/s), 3]);
});
