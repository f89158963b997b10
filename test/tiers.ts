// Which test files run when. A file is fast, unless it's in `slow-files.txt` or in `e2e/`. `long.ts` marks what is long.
import { globSync, readFileSync } from "node:fs";
import { join, relative, resolve, sep } from "node:path";
import { ROOT } from "../scripts/lib/repository.mjs";

/** `long` runs the same files as `slow`, and also their long tests. */
export type Tier = "fast" | "slow" | "long";

/** The tier that is running. If it's undefined, all tests run. */
export const TIER = process.env.KWIRE_TIER as Tier | undefined;

/** The files and folders that `npm test` leaves out. */
export const SLOW_FILES: readonly string[] = readText("test/slow-files.txt").match(/^[^#\s].*/gm) ?? [];

/** Whether a path is in `test/e2e/`, whose tests need a build, or programs such as Java and Chromium. */
export function isEndToEnd(path: string): boolean {
  return relative(ROOT, resolve(ROOT, path)).split(sep).slice(0, 2).includes("e2e");
}

/** Whether `npm test` runs a file. */
export function isFast(path: string): boolean {
  return !SLOW_FILES.some((entry) => path.startsWith(entry));
}

/** Lists the test files of a tier, or of all tiers. It leaves out `test/e2e/`. */
export function listTestFiles(tier?: Tier): string[] {
  const paths = globSync("test/**/*.test.ts", { cwd: ROOT }).map((path) => path.replaceAll("\\", "/"));
  const files = paths.filter((path) => !isEndToEnd(path)).sort();
  if (tier === undefined) return files;
  return files.filter(tier === "fast" ? isFast : (path) => !isFast(path));
}

/** Whether a file needs a process of its own: it mocks modules, or has a line such as `// @isolated: REASON`. */
export function needsIsolation(path: string): boolean {
  return mocksModules(path) || /^\/\/ @isolated: /m.test(readText(path));
}

/** Whether a file replaces modules, or loads them again. That only works on modules that Vite loads. */
export function mocksModules(path: string): boolean {
  return /\bvi\.(?:mock|doMock|resetModules)\(/.test(readText(path));
}

function readText(path: string): string {
  return readFileSync(join(ROOT, path), "utf8");
}
