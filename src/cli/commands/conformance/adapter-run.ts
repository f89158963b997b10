/** What `--client` and `--codec` have in common. @module */

import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { AdapterError } from "../../../conformance/shared/index.ts";
import { KwireError } from "../../../core/error/index.ts";
import { fileError } from "../../io/input.ts";
import { ForcedStop } from "../../io/interruptible.ts";
import { type JunitCase, junitXml } from "../../io/junit-xml.ts";
import { CHECK_FAILED, report } from "../../io/report.ts";
import { oneLine } from "../../io/style.ts";
import type { Terminal } from "../../io/terminal.ts";
import { usage } from "../arguments.ts";
import type { ConformanceFlags } from "./flags.ts";
import { resetJunit, writeJunit } from "./junit-file.ts";
import { findFixed, readKnownFailures } from "./patterns.ts";

/** How long a check may go without progress. */
export const DEFAULT_TIMEOUT_SECONDS = 30;

/** A result with what the command adds. */
export interface AdapterCheck {
  id: string;
  result: "pass" | "note" | "fail" | "timeout" | "absent" | "skipped";
  /** Whether it is in the file of known failures. */
  isKnown: boolean;
  /** Whether it makes the command exit with 3. */
  isProblem: boolean;
}

/** The results of an adapter, and the error that ended its run early. */
export interface AdapterRun<Check extends AdapterCheck = AdapterCheck> {
  adapter: readonly string[];
  suite: number;
  checks: Check[];
  error: Error | undefined;
}

interface Subject {
  flag: string;
  /** Every check that exists, in the order of the reports. */
  allChecks: readonly { id: string }[];
  /** Adds each result to the run as it comes. */
  runChecks(knownFailures: readonly string[]): Promise<void>;
  /** The keys that `--json` has for this subject. */
  formatJson(): object;
  listJunitCases(): JunitCase[];
  formatReport(): string;
}

/** Runs the checks, writes the reports whatever ends the run, and sets the exit code. */
export async function runAndReport(
  terminal: Terminal,
  flags: ConformanceFlags,
  run: AdapterRun,
  subject: Subject,
): Promise<void> {
  const formatJunit = (cases: JunitCase[], error: Error | undefined): string => {
    if (error) cases.push({ classname: "run", name: "run", result: { kind: "error", message: error.message } });
    return junitXml(`kwire conformance ${subject.flag}`, cases);
  };
  run.error = resetJunit(flags.junit, (error) => formatJunit([], error));
  run.error ??= await runChecks(terminal, flags, run, subject).then(
    () => undefined,
    (error: Error) => error,
  );
  const positions = new Map(subject.allChecks.map(({ id }, position) => [id, position]));
  run.checks.sort((a, b) => positions.get(a.id)! - positions.get(b.id)!);
  const junitError = writeJunit(flags.junit, () => formatJunit(subject.listJunitCases(), run.error));
  run.error ??= junitError;
  const { adapter, suite, checks, error } = run;
  if (flags.json)
    await terminal.writeJson({
      adapter,
      suite,
      counts: countResults(checks),
      ...subject.formatJson(),
      error: error?.message ?? null,
    });
  else if (checks.length > 0) await terminal.write(subject.formatReport());
  if (error instanceof ForcedStop) process.kill(process.pid, error.signal);
  if (error instanceof AdapterError) return reportAdapterError(terminal, error);
  if (error) throw error;
  if (checks.some(({ isProblem }) => isProblem)) terminal.exitCode = CHECK_FAILED;
}

async function runChecks(
  terminal: Terminal,
  flags: ConformanceFlags,
  run: AdapterRun,
  subject: Subject,
): Promise<void> {
  if (run.adapter.length === 0)
    throw usage("conformance", "expected an adapter's command after --. To get an adapter, use --print-adapter");
  const known = readKnownFailures(terminal, flags.knownFailures, subject.allChecks);
  await subject.runChecks(known);
  for (const pattern of findFixed(known, run.checks))
    terminal.warn(`${pattern} passes: remove it from ${flags.knownFailures}`);
  if (run.checks.every(({ result }) => result === "absent" || result === "skipped"))
    throw new KwireError("nothing was checked, because each check is absent or skipped", { code: "invalid-value" });
}

function reportAdapterError(terminal: Terminal, error: AdapterError): void {
  report(terminal, error);
  terminal.note(error.stderr.length > 0 ? "Its standard error ends with:" : "Its standard error is empty.");
  for (const line of error.stderr) terminal.note(`  ${oneLine(line)}`);
}

/** Whether a result fails the run, unless it is a known failure. */
export function hasFailed({ result }: Pick<AdapterCheck, "result">): boolean {
  return result === "fail" || result === "timeout";
}

/** Counts the checks by their result. */
export function countResults(checks: readonly AdapterCheck[]): Record<AdapterCheck["result"], number> {
  const counts = { pass: 0, note: 0, fail: 0, timeout: 0, absent: 0, skipped: 0 };
  for (const { result } of checks) counts[result]++;
  return counts;
}

/** Writes a file for `--save`, and returns its path. */
export function saveFile(folder: string, name: string, content: Uint8Array | string): string {
  const path = join(folder, name.replaceAll("/", "."));
  try {
    mkdirSync(folder, { recursive: true });
    writeFileSync(path, content);
    return path;
  } catch (error) {
    throw fileError(path, error as Error);
  }
}
