import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, beforeAll, expect, test } from "vitest";
import { commitAll, outputOf, ROOT } from "./packed.ts";

// The real npm runs our `prepare` in a package of the same shape, whose build only counts its runs.
const directory = mkdtempSync(join(tmpdir(), "kwire-prepare-"));
const checkout = join(directory, "checkout");
const log = join(directory, "builds");
const url = `git+${pathToFileURL(checkout)}`;
const globally = ["install", "-g", "--prefix", join(directory, "global")];

const BUILD = `import { appendFileSync, mkdirSync } from "node:fs";
mkdirSync("dist", { recursive: true });
for (const path of ["dist/site.bin", ${JSON.stringify(log)}]) appendFileSync(path, "x");`;

async function buildCount(args: string[], cwd = mkdtempSync(join(directory, "project-"))): Promise<number> {
  writeFileSync(log, "");
  rmSync(join(checkout, "dist"), { recursive: true, force: true });
  if (cwd !== checkout) writeFileSync(join(cwd, "package.json"), "{}");
  await outputOf("npm", [...args, "--no-audit", "--allow-git=root"], { cwd });
  return readFileSync(log).length;
}

beforeAll(async () => {
  const { name, version, type, scripts, workspaces } = JSON.parse(readFileSync(join(ROOT, "package.json"), "utf8"));
  for (const path of [
    "scripts/prepare.ts",
    "scripts/check-packing.ts",
    "scripts/require-node.cjs",
    "scripts/lib/repository.mjs",
  ])
    cpSync(join(ROOT, path), join(checkout, path));
  mkdirSync(join(checkout, "site"));
  writeFileSync(join(checkout, "scripts/prepack.ts"), BUILD);
  writeFileSync(
    join(checkout, "package.json"),
    JSON.stringify({ name, version, type, scripts, workspaces, dependencies: { mrmime: "2" } }),
  );
  writeFileSync(join(checkout, "site/package.json"), "{}");
  await buildCount(["install", "--package-lock-only", "--ignore-scripts"], checkout);
  await commitAll(checkout);
});
afterAll(() => rmSync(directory, { recursive: true, force: true }));

test("npm ci in a checkout builds nothing", async () => {
  expect(await buildCount(["ci"], checkout)).toBe(0);
});

test("npm pack builds once", async () => {
  expect(await buildCount(["pack", "--dry-run"], checkout)).toBe(1);
});

test.each([
  ["from a git URL", ["install", url]],
  ["from a folder", ["install", checkout]],
])("installing %s builds once", async (_, args) => {
  expect(await buildCount(args)).toBe(1);
});

test("a global install from a git URL builds once, and has the build and the dependencies", async () => {
  expect(await buildCount([...globally, "--install-links", url])).toBe(1);
  for (const path of ["dist/site.bin", "node_modules/mrmime/package.json"])
    expect(existsSync(join(directory, "global/lib/node_modules/kafka-wire", path)), path).toBe(true);
});

test("a global install that would leave a dead link fails with the command that works", async () => {
  await expect(buildCount([...globally, url])).rejects.toThrow("npm install -g --install-links git+file:");
});
