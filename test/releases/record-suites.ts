// What `kwire conformance` promises: the checks of each suite, their case files, the vectors, and the adapters that users have copied.
import { createHash } from "node:crypto";
import { existsSync, globSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { listFolder } from "../../src/live/folders/index.ts";
import type { Suites } from "./release.ts";
import type { Run } from "./result.ts";

interface ListedCheck {
  id: string;
  ruleId: string;
  suite: number;
  case?: string;
}

async function readList(run: Run, flags: string): Promise<ListedCheck[]> {
  return JSON.parse((await run(["conformance", "--json", ...flags.split(" ")], "")).stdout);
}

/** Lists the checks that some flags choose, as `ID: RULE`. */
export async function listChecks(run: Run, flags: string): Promise<string[]> {
  return (await readList(run, flags)).map(({ id, ruleId }) => `${id}: ${ruleId}`);
}

/** Lists the IDs of the checks of `test cluster`. */
export async function listClusterChecks(run: Run): Promise<string[]> {
  const { stdout } = await run(["test", "cluster", "--list", "--json"], "");
  const checks: { id: string }[] = JSON.parse(stdout);
  return checks.map(({ id }) => id);
}

/** Returns the case file of each client check that has one. */
export async function listCases(run: Run): Promise<Record<string, string>> {
  const checks = await readList(run, "--list --client --suite latest");
  return Object.fromEntries(checks.flatMap((check) => (check.case ? [[check.id, check.case]] : [])));
}

/** Returns a hash of the vectors of each `SCHEMA:VERSION`. It leaves out their sentences, which may change. */
export async function hashVectors(run: Run, flags: string[] = []): Promise<Suites["vectors"]> {
  const folder = mkdtempSync(join(tmpdir(), "kwire-vectors-"));
  try {
    await run(["generate", "vectors", "--out", folder, ...flags], "");
    const lines = listFolder(folder).flatMap((file) => readFileSync(join(folder, file), "utf8").trimEnd().split("\n"));
    const vectors = lines.map((line) => ({ ...JSON.parse(line), about: undefined }));
    const sets = Map.groupBy(vectors, ({ schema, version }) => `${schema}:${version}`);
    const hash = (set: object[]) => createHash("sha256").update(JSON.stringify(set)).digest("hex").slice(0, 16);
    return Object.fromEntries(Array.from(sets, ([name, set]) => [name, hash(set)]));
  } finally {
    rmSync(folder, { recursive: true });
  }
}

async function listSuites(run: Run, list: string): Promise<number[]> {
  return [...new Set((await readList(run, `${list} --suite latest`)).map(({ suite }) => suite))];
}

/** Returns the suites, case files, vectors and adapters of a checkout. */
export async function recordSuites(root: string, run: Run): Promise<Suites> {
  const checks: Suites["checks"] = {};
  for (const list of ["--list", "--list --client"]) {
    const suites = await listSuites(run, list);
    for (const flags of [list, ...suites.map((suite) => `${list} --suite ${suite}`)])
      checks[flags] = await listChecks(run, flags);
  }
  const laterVectors: Suites["laterVectors"] = {};
  for (const suite of await listSuites(run, "--list --codec"))
    if (suite > 1) laterVectors[suite] = await hashVectors(run, ["--suite", `${suite}`]);
  const adapters = globSync("adapters/*/*.*", { cwd: root }).map((path) => [
    path,
    readFileSync(join(root, path), "utf8"),
  ]);
  const [vectors, cases] = [await hashVectors(run), await listCases(run)];
  const hasCluster = existsSync(join(root, "docs/test-a-cluster.md"));
  const clusterChecks = hasCluster ? await listClusterChecks(run) : [];
  return { checks, vectors, laterVectors, cases, clusterChecks, adapters: Object.fromEntries(adapters) };
}
