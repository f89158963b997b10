import { readFileSync } from "node:fs";
import { relative } from "node:path";
import { ROOT } from "./repository.mjs";

/** Number of tests by result. */
export interface Tally {
  passed: number;
  failed: number;
  skipped: number;
}

/** Adds tallies. */
export function sumTallies(tallies: readonly Tally[]): Tally {
  const sum = { passed: 0, failed: 0, skipped: 0 };
  for (const tally of tallies) {
    sum.passed += tally.passed;
    sum.failed += tally.failed;
    sum.skipped += tally.skipped;
  }
  return sum;
}

/** Counts a step without tests of its own, such as the type check, as one test. */
export function tallyStep(succeeded: boolean): Tally {
  return { passed: succeeded ? 1 : 0, failed: succeeded ? 0 : 1, skipped: 0 };
}

/** Writes `tests: N passed, N failed, N skipped`. */
export function formatTally({ passed, failed, skipped }: Tally): string {
  return `tests: ${passed} passed, ${failed} failed, ${skipped} skipped`;
}

/** The result of a vitest run. */
export interface VitestReport {
  tally: Tally;
  /** Full titles of the skipped tests. */
  skipped: string[];
  /** The file and the title of each failed test, and the start of its message. */
  failed: string[];
}

const MAX_MESSAGE_LENGTH = 1000;

interface ReportFile {
  testResults: {
    name: string;
    status: string;
    assertionResults: { fullName: string; status: string; failureMessages?: string[] | null }[];
  }[];
}

/**
 * Reads vitest's JSON report. A file that couldn't be loaded counts as one failed test, so that its tests aren't
 * missing unnoticed.
 */
export function readVitestReport(file: string): VitestReport {
  const { testResults } = JSON.parse(readFileSync(file, "utf8")) as ReportFile;
  let passed = 0;
  const skipped: string[] = [];
  const failed: string[] = [];
  for (const { name, status: fileStatus, assertionResults } of testResults) {
    const path = relative(ROOT, name);
    const failedBefore = failed.length;
    for (const { status, fullName, failureMessages } of assertionResults) {
      if (status === "passed") passed++;
      else if (status === "failed") failed.push(`${path}: ${fullName}${summarize(failureMessages?.[0])}`);
      else skipped.push(fullName);
    }
    if (fileStatus === "failed" && failed.length === failedBefore) failed.push(path);
  }
  return { tally: { passed, failed: failed.length, skipped: skipped.length }, skipped, failed };
}

/** Puts a message on one line, without its stack. */
function summarize(message: string | undefined): string {
  if (!message) return "";
  return ` (${message
    .split(/\n\s+at /)[0]!
    .replace(/\s+/g, " ")
    .slice(0, MAX_MESSAGE_LENGTH)})`;
}
