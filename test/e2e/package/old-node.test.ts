import { spawnSync } from "node:child_process";
import { rmSync, writeFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { longTest } from "../../long.ts";
import { copyInstalledProject } from "./installed-project.ts";
import { outputOf, ROOT } from "./packed.ts";

const project = copyInstalledProject();
const COMMAND = join(project, "node_modules/kafka-wire/dist/bin/kwire.cjs");
afterAll(() => rmSync(project, { recursive: true, force: true }));

const refusalOf = (version: string) => ({
  status: 1,
  stdout: "",
  stderr: `kwire: expected Node 26 or later, got ${version}.\n`,
});

test("the installed command says which Node it needs", () => {
  const preload = join(project, "old.cjs");
  writeFileSync(preload, 'Object.defineProperty(process.versions, "node", { value: "25.9.0" });');
  const result = spawnSync(process.execPath, ["-r", preload, COMMAND, "show", "Vote"], { encoding: "utf8" });
  expect(result).toMatchObject(refusalOf("25.9.0"));
});

longTest.each(["18.20.4", "22.12.0"])("on the real Node %s, each way to start says so in one line", async (version) => {
  const folder = join(project, version);
  await outputOf("npm", ["install", "--prefix", folder, `node-${process.platform}-${process.arch}@${version}`], {
    cwd: project,
  });
  const PATH = join(folder, `node_modules/node-${process.platform}-${process.arch}/bin`) + delimiter + process.env.PATH;
  const options = { cwd: ROOT, env: { ...process.env, PATH }, encoding: "utf8" } as const;
  // Today's npm needs a newer Node, but it runs a script with the Node on the path.
  const npm = [process.execPath, (await outputOf("sh", ["-c", "command -v npm"], { cwd: ROOT })).trim(), "--silent"];
  for (const [program, ...args] of [
    [COMMAND, "show", "Vote"],
    ["./kwire", "show", "Vote"],
    [...npm, "start"],
    [...npm, "test"],
  ])
    expect(spawnSync(program!, args, options), args.join(" ")).toMatchObject(refusalOf(version));
});
