import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { afterAll, expect, test, vi } from "vitest";
import { MAIN } from "../../built.ts";
import { kwire } from "../../cli/run.ts";

vi.setConfig({ testTimeout: 300_000 });
const ADAPTER = ["--", process.execPath, join(import.meta.dirname, "two-fault-adapter.mjs")];
/** The first case of this seed shows the bug, so the machine's speed doesn't matter. */
const SEEDED = "test client --only producer/idempotent --jobs 6 --seed 251".split(" ");
const ID = "explore/producer/duplicated/retry-unchanged";
const CASE_FILE = `${ID.replaceAll("/", ".")}.case`;
const folder = mkdtempSync(join(tmpdir(), "kwire-explore-"));
afterAll(() => rmSync(folder, { recursive: true }));

test.concurrent("a bug that needs two faults is found and shrunk, and its case is a regression test", async () => {
  writeFileSync(join(folder, CASE_FILE), "mine");
  const { stdout, code } = await kwire([...SEEDED, "--explore", "1s", "--json", "--save", folder, ...ADAPTER]);
  const failures = JSON.parse(stdout).checks.filter(({ harm }: { harm?: string }) => harm);
  expect([code, failures]).toMatchObject([3, [{ id: ID, replays: { failed: 5, total: 5 } }]]);
  expect(failures[0].case).toMatch(
    /release 4.4\n(?:leaders .*\n)?round \w-\d\nProduce .*\nthen Produce .* error=.*\n$/,
  );
  expect(readFileSync(failures[0].report, "utf8")).toContain("# The producer duplicates records");
  expect(readFileSync(join(folder, CASE_FILE), "utf8")).toBe("mine");
  rmSync(join(folder, CASE_FILE));
  const replay = ["test", "client", "--case", folder, ...ADAPTER];
  expect(await kwire(replay)).toMatchObject({ code: 3, stdout: expect.stringContaining(`FAIL ${ID}`) });
  expect((await kwire([...replay, "fixed"])).code).toBe(0);
});

test.concurrent("a known failure doesn't fail the run, which says what it tried", async () => {
  writeFileSync(join(folder, "known.txt"), `${ID}\nproducer/records/plain`);
  const { stdout, stderr, code } = await kwire([
    ...SEEDED,
    "--explore",
    "1s",
    "--known-failures",
    join(folder, "known.txt"),
    ...ADAPTER,
  ]);
  expect(stdout).toMatch(/^No new failure in \d+ random cases?, 1 known.*Faults that hit.*doesn't show/s);
  expect([code, stderr]).toEqual([0, expect.not.stringContaining("no check matches")]);
});

test.concurrent("Ctrl-C prints and saves what was found", async () => {
  const saved = join(folder, "interrupted");
  const child = spawn(process.execPath, [MAIN, ...SEEDED, "--explore", "3m", "--save", saved, ...ADAPTER]);
  child.stderr.on("data", (chunk) => `${chunk}`.includes(`Found ${ID}`) && child.kill("SIGINT"));
  const [stdout, [code]] = await Promise.all([text(child.stdout), once(child, "exit")]);
  expect([code, stdout]).toEqual([1, expect.stringContaining("The run ended early. 1 new failure")]);
  expect(readdirSync(saved)).toContain(CASE_FILE);
});
