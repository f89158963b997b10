// The commands on the README's first screen, before and after the launch.
import { spawn } from "node:child_process";
import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, onTestFinished, test } from "vitest";
import { toPublishedReadme } from "../../../scripts/lib/release-documents.ts";
import { parseAddresses } from "../../../src/core/text/index.ts";
import { startExample } from "../../live/client/brokers.ts";
import { copyInstalledProject } from "./installed-project.ts";
import { createUserEnvironment, ROOT } from "./packed.ts";

const ANSWERS: Record<string, RegExp> = {
  show: /VoteRequest message v2/,
  explain: /The size is wrong: expected 10, got 11/,
  test: /^127\.0\.0\.1:\d+ wasn't checked completely\.$.*^\d+ checks passed, \d+ skipped/ms,
  diagnose: /Group `dispatch` rebalanced 14 times/,
};

const readme = readFileSync(join(ROOT, "README.md"), "utf8");
const launched = toPublishedReadme(readme, parseAddresses({ repository: "jo/kwire", homepage: "https://example.org" }));
const rows = `${readme}${launched}`.matchAll(/`((?:\.\/kwire|npx kafka-wire) (\w+) [^`]*)`/g);
const jobs = new Map(Array.from(rows, ([, command, name]) => [command!, name!]));
const project = copyInstalledProject();
afterAll(() => rmSync(project, { recursive: true, force: true }));

test.each([...jobs])("%s gives its answer", async (command, name) => {
  using broker = await startExample();
  const cwd = command.startsWith("npx") ? project : ROOT;
  const script = `${command.replace("localhost:9092", broker.to)} 2>&1`;
  const shell = spawn("sh", ["-c", script], { cwd, env: createUserEnvironment(), detached: true });
  // npx passes no signal on.
  onTestFinished(() => void (shell.exitCode === null && process.kill(-shell.pid!, "SIGKILL")));
  let output = "";
  for await (const chunk of shell.stdout) {
    output += chunk;
    if (ANSWERS[name]!.test(output)) break;
  }
  expect(output).toMatch(ANSWERS[name]!);
});
