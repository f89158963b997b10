// The proxy of docs/library.md, in front of a real Kafka 4.4.
import { mkdirSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { kwire } from "../../cli/run.ts";
import { readText } from "../../source-file.ts";
import { freePort } from "../../troubleshoot/tap/sockets.ts";
import { GuideReader } from "../package/guides/follow-guide.ts";
import { outputOf, ROOT } from "../package/packed.ts";
import { Cluster } from "./cluster.ts";

const cluster = new Cluster();
const project = join(cluster.directory, "project");

beforeAll(async () => {
  mkdirSync(join(project, "node_modules"), { recursive: true });
  symlinkSync(ROOT, join(project, "node_modules/kafka-wire"));
  symlinkSync(join(ROOT, "node_modules/@types"), join(project, "node_modules/@types"));
  (await GuideReader.create(project)).saveFiles("docs/library.md");
  await cluster.start(1);
});
afterAll(() => cluster[Symbol.asyncDispose]());

test("the guide's programs compile, without any", async () => {
  const flags = "--noEmit --strict --module nodenext --target esnext --types node --allowImportingTsExtensions".split(
    " ",
  );
  const compiler = join(ROOT, "node_modules/.bin/tsc");
  expect(await outputOf(process.execPath, [compiler, ...flags, "topics.mts", "proxy.mts"], { cwd: project })).toBe("");
  expect(readText("docs/library.md")).not.toMatch(/(?::|\bas) any\b/);
});

test("the proxy renames the topics of all checks, and fails none", async () => {
  const port = await freePort();
  const proxy = [process.execPath, join(project, "proxy.mts"), `${port}`, cluster.address().split(":")[1]!];
  const flags = ["--allow-changes", "--keep", "--jobs", "4", "--skip", "durability/term,durability/kill", "--json"];
  const { checks, counts, prefix } = JSON.parse(
    (await kwire(["test", "broker", `127.0.0.1:${port}`, ...flags, "--", ...proxy])).stdout,
  );
  const failedIds = checks.flatMap(({ id, result }: { id: string; result: string }) => (result === "fail" ? id : []));
  expect(failedIds).toEqual([]);
  expect(counts.pass).toBeGreaterThan(1400);
  const { stdout } = await kwire(["send", "Metadata", "--set", "topics=null", "--to", cluster.address(), "--json"]);
  expect([stdout.includes(`"shop-${prefix}`), stdout.includes(`"${prefix}`)]).toEqual([true, false]);
}, 400_000);
