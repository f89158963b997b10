// Which test files run when. `npm test` has the fast tier, `npm run test:all` adds the slow one, and `.ci/run` adds `e2e/`.
import { globSync, readFileSync } from "node:fs";
import { join, relative, resolve, sep } from "node:path";
import { ROOT } from "../scripts/lib/repository.mjs";

/** `all` is the fast and the slow tier together, without samples. */
export type Tier = "fast" | "slow" | "all";

/** The tier that is running. */
export const TIER = (process.env.KWIRE_TIER ?? "all") as Tier;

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

/** Lists the test files of a tier. A fast file with a sample runs again in the slow tier, with more of its cases. */
export function listTestFiles(tier: Tier): string[] {
  const paths = globSync("test/**/*.test.ts", { cwd: ROOT }).map((path) => path.replaceAll("\\", "/"));
  const isInTier = (path: string): boolean =>
    tier === "fast" ? isFast(path) : !isFast(path) || /^import .*\.\/sample\.ts";$/m.test(readText(path));
  return paths.filter((path) => !isEndToEnd(path) && (tier === "all" || isInTier(path))).sort();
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
