import { AdapterError, type SuiteReport } from "../../../conformance/shared/index.ts";
import { decodeLeniently, readSmallFile } from "../../../live/client/index.ts";
import { ForcedStop, interruptible } from "../../io/interruptible.ts";
import { type JunitCase, junitXml } from "../../io/junit-xml.ts";
import { CHECK_FAILED, report as printError } from "../../io/report.ts";
import { oneLine } from "../../io/style.ts";
import type { Terminal } from "../../io/terminal.ts";
import type { ConformanceFlags } from "./flags.ts";
import { resetJunit, writeJunit } from "./junit-file.ts";
import { showProgress } from "./progress.ts";

/** How one kind of report is printed. */
interface ReportPrinter {
  formatText(): string;
  /** `subject` ends the name of the test suite. `details` belong to the error that ended the run. */
  describeJunit(): { subject: string; cases: JunitCase[]; details?: string };
}

/** Runs the checks, writes the reports whatever ends the run, and sets the exit code. */
export async function runAndReport(
  terminal: Terminal,
  flags: ConformanceFlags,
  report: SuiteReport,
  printer: ReportPrinter,
): Promise<void> {
  const formatJunit = (error = report.error): string => {
    const { subject, cases, ...details } = printer.describeJunit();
    if (error)
      cases.push({ classname: "run", name: "run", result: { kind: "error", message: error.message, ...details } });
    return junitXml(`kwire conformance ${subject}`, cases);
  };
  report.error = resetJunit(flags.junit, formatJunit);
  report.error ??= await runChecks(terminal, flags, report).catch((error) => error);
  const junitError = writeJunit(flags.junit, formatJunit);
  report.error ??= junitError;
  const { checks, error } = report;
  if (flags.json) await terminal.writeJson(report.toJson());
  else if (checks.length > 0) await terminal.write(printer.formatText());
  if (error instanceof ForcedStop) process.kill(process.pid, error.signal);
  if (error instanceof AdapterError) return printAdapterError(terminal, error);
  if (error) throw error;
  for (const pattern of report.findFixed()) terminal.warn(`${pattern} passes: remove it from ${flags.knownFailures}`);
  if (checks.some(({ isProblem }) => isProblem)) terminal.exitCode = CHECK_FAILED;
}

async function runChecks(terminal: Terminal, { knownFailures }: ConformanceFlags, report: SuiteReport): Promise<void> {
  // IDs are ASCII, so a comment may be in any code page.
  const text = knownFailures === undefined ? "" : decodeLeniently(readSmallFile(knownFailures));
  for (const pattern of report.setKnownFailures(text))
    terminal.warn(`${knownFailures}: no check matches ${JSON.stringify(pattern)}`);
  report.onProgress = showProgress(terminal);
  await interruptible((signal) => report.run(signal)).finally(() => terminal.showStatus(""));
}

function printAdapterError(terminal: Terminal, error: AdapterError): void {
  printError(terminal, error);
  terminal.note(error.stderr.length > 0 ? "Its standard error ends with:" : "Its standard error is empty.");
  for (const line of error.stderr) terminal.note(`  ${oneLine(line)}`);
}
