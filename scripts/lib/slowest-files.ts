import type { Reporter, TestModule } from "vitest/node";

const LISTED_FILES = 10;

type TimedFile = Pick<TestModule, "relativeModuleId" | "diagnostic">;

/** Lists the slowest files. Unlike in vitest's JSON report, a file's time includes its imports and hooks. */
export function formatSlowestFiles(files: readonly TimedFile[]): string {
  const rows = files
    .map((file) => ({
      path: file.relativeModuleId,
      ms: file.diagnostic().collectDuration + file.diagnostic().duration,
    }))
    .sort((a, b) => b.ms - a.ms)
    .slice(0, LISTED_FILES)
    .map(({ path, ms }) => `${(ms / 1000).toFixed(1).padStart(7)} s  ${path}`);
  return ["Slowest files:", ...rows].join("\n");
}

/** Prints the slowest files at the end of a run of vitest. */
export default class SlowestFiles implements Reporter {
  onTestRunEnd(files: readonly TestModule[]): void {
    if (files.length > 1) console.log(formatSlowestFiles(files));
  }
}
