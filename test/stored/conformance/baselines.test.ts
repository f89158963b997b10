// The CI of a user whose broker, client or codec still has bugs. It must stay green, and turn red for one more bug.
import { execFile } from "node:child_process";
import { globSync, readFileSync } from "node:fs";
import { join, parse } from "node:path";
import { test } from "vitest";
import { MAIN } from "../../built.ts";
import { startExample } from "../../live/client/brokers.ts";

interface StoredFile {
  /** From `DATA`. Its folder names the commit that wrote it, and its name begins with the kind of test. */
  path: string;
  kind: string;
  flag: string;
}

interface Report {
  checks: { id: string; result: string; known?: boolean }[];
  baseline?: { lost: { id: string }[]; failedOutside: string[] };
}

const DATA = join(import.meta.dirname, "../data/conformance");
const CLIENT = join(import.meta.dirname, "../../conformance/client/faulty-adapter.ts");
const CODEC = join(import.meta.dirname, "faulty-codec.ts");
/** The faulty client only knows one partition, so most other checks would wait for their timeout. */
const CLIENT_CHECKS = [
  "producer/records/null-and-empty",
  "producer/results/negative-error",
  "producer/idempotence/stored-but-timed-out",
  "producer/idempotence/after-rejection",
  "producer/routing/leader-moves",
  "consumer/records/plain",
  "consumer/transactions/commit-marker",
  "consumer/transactions/aborted-interleaved",
];
/** These show the broker's new bug, and are much faster than all checks. */
const FEW_BROKER_CHECKS = ["--only", "behaviour/records,behaviour/idempotence"];
const RUN_TIMEOUT_MS = 300_000;

function listFiles(pattern: string): StoredFile[] {
  return globSync(pattern, { cwd: DATA })
    .map((path) => ({
      path,
      kind: parse(path).name.split("-")[0]!,
      flag: `--${/^baseline|^known-failures/.exec(path)}`,
    }))
    .sort((a, b) => a.path.localeCompare(b.path));
}

function runKwire(words: readonly string[]): Promise<Report & { code: number; stderr: string }> {
  return new Promise((resolve) =>
    execFile(process.execPath, [MAIN, ...words], { maxBuffer: 2 ** 26 }, (error, stdout, stderr) =>
      resolve({ ...JSON.parse(stdout || "{}"), code: error?.code ?? 0, stderr }),
    ),
  );
}

async function runWithFile({ path, kind, flag }: StoredFile, hasNewBug: boolean, brokerFlags: string[] = []) {
  const words = ["test", kind, "--json", flag, join(DATA, path)];
  if (kind === "client") {
    const bug = hasNewBug ? "skips" : "empty-as-null";
    return runKwire([...words, "--only", CLIENT_CHECKS.join(), "--", process.execPath, CLIENT, bug]);
  }
  if (kind === "codec") {
    const bugs = hasNewBug ? ["utf8"] : [];
    return runKwire([...words, "--only", "ApiVersions,Heartbeat,LeaveGroup", "--", process.execPath, CODEC, ...bugs]);
  }
  const plantBug = (source: string): string => source.replace("return { baseOffset };", "return { baseOffset: -7n };");
  using broker = await startExample("mock-broker", hasNewBug ? plantBug : undefined);
  return await runKwire([...words, broker.to, "--allow-changes", ...brokerFlags]);
}

const listFailures = ({ checks }: Report): string[] =>
  checks.filter(({ result }) => result === "fail" || result === "timeout").map(({ id }) => id);

const baselines = listFiles("baselines/*/*");
const knownFailures = listFiles("known-failures/639189f/*");

test.concurrent.for(baselines)(
  "$path loses nothing, and each failure is named",
  { timeout: RUN_TIMEOUT_MS },
  async (file, { expect }) => {
    const run = await runWithFile(file, false);
    expect(listFailures(run)).not.toEqual([]);
    expect(run.stderr).not.toContain(DATA);
    expect(run).toMatchObject({ code: 0, baseline: { lost: [], failedOutside: listFailures(run) } });
  },
);

test.concurrent.for(knownFailures)("$path has each failure", { timeout: RUN_TIMEOUT_MS }, async (file, { expect }) => {
  const run = await runWithFile(file, false);
  const listedIds = readFileSync(join(DATA, file.path), "utf8").trimEnd().split("\n");
  expect(new Set(listFailures(run))).toEqual(new Set(listedIds));
  expect(run.code).toBe(0);
});

test.concurrent.for([...baselines, ...knownFailures])("with $path, one more bug fails", async (file, { expect }) => {
  if (file.kind === "broker") expect((await runWithFile(file, false, FEW_BROKER_CHECKS)).code).toBe(0);
  expect((await runWithFile(file, true, FEW_BROKER_CHECKS)).code).toBe(3);
});

test("the known failures of ec49830 have comments, patterns and the start of an ID", async ({ expect }) => {
  const [file] = listFiles("known-failures/ec49830/*");
  const run = await runWithFile(file!, true, ["--only", "behaviour/idempotence"]);
  expect(listFailures(run)).toContain("behaviour/idempotence/first-batch");
  expect([run.code, run.stderr]).toEqual([0, expect.not.stringContaining("no check matches")]);
});
