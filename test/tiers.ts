// Which test files run when. `npm test` has the fast tier, `npm run test:all` adds the slow one, and `.ci/run` adds `e2e/`.
import { globSync, readFileSync } from "node:fs";
import { join, relative, resolve, sep } from "node:path";
import { ROOT } from "../scripts/lib/repository.mjs";

/** `all` is the fast and the slow tier together, without samples. */
export type Tier = "fast" | "slow" | "all";

/** The tier that is running. */
export const TIER = (process.env.KWIRE_TIER ?? "all") as Tier;

/** The measured time of each file, in ms. `npm run script -- record/durations` writes it. */
export const DURATIONS: Readonly<Record<string, number>> = JSON.parse(readText("test/durations.json"));

/** A file that takes longer is slow. */
const MAX_FAST_MS = 1250;
/** Importing takes longer than most tests, so only a file that takes longer gets a process of its own. */
const MAX_SHARED_MS = 4000;

/** These are fast whatever they take: the user's Vote page, and Java's bytes for every version. */
export const ALWAYS_FAST: readonly string[] = [
  "test/inspect/page/vote.test.ts",
  "test/core/vectors/conformance.test.ts",
];

/** Whether a path is in `test/e2e/`, whose tests need a build, or programs such as Java and Chromium. */
export function isEndToEnd(path: string): boolean {
  return relative(ROOT, resolve(ROOT, path)).split(sep).slice(0, 2).includes("e2e");
}

/** Whether `npm test` runs a file. One that hasn't been measured counts as fast. */
export function isFast(path: string): boolean {
  return ALWAYS_FAST.includes(path) || (DURATIONS[path] ?? 0) <= MAX_FAST_MS;
}

/** Lists the test files of a tier. A fast file with a sample runs again in the slow tier, with more of its cases. */
export function listTestFiles(tier: Tier): string[] {
  const paths = globSync("test/**/*.test.ts", { cwd: ROOT }).map((path) => path.replaceAll("\\", "/"));
  const isInTier = (path: string): boolean =>
    tier === "fast" ? isFast(path) : !isFast(path) || /^import .*\.\/sample\.ts";$/m.test(readText(path));
  return paths.filter((path) => !isEndToEnd(path) && (tier === "all" || isInTier(path))).sort();
}

/** Whether a file needs a process of its own: it is long, mocks modules, or has a line such as `// @isolated: REASON`. */
export function needsIsolation(path: string): boolean {
  if (!isFast(path) && DURATIONS[path]! > MAX_SHARED_MS) return true;
  return mocksModules(path) || /^\/\/ @isolated: /m.test(readText(path));
}

/** Whether a file replaces modules, or loads them again. That only works on modules that Vite loads. */
export function mocksModules(path: string): boolean {
  return /\bvi\.(?:mock|doMock|resetModules)\(/.test(readText(path));
}

function readText(path: string): string {
  return readFileSync(join(ROOT, path), "utf8");
}
