import type { Judgement, LogAccess, TapWatch, Trial } from "../../../troubleshoot/verdict/index.ts";
import { JUNIT } from "../../io/junit-xml.ts";
import { isStream, recognizeByStart, resetOutput, writeOutput } from "../../io/output-file.ts";
import { BAD_INPUT, CHECK_FAILED } from "../../io/report.ts";
import type { Terminal } from "../../io/terminal.ts";
import { usage } from "../arguments.ts";
import { addStopRemarks, type StopRemark } from "./stop-remarks.ts";
import type { TapFlags } from "./tap-flags.ts";
import type { Stop } from "./tap-stop.ts";
import { runCheck } from "./user-check.ts";
import { verdictJunit } from "./verdict-junit.ts";
import { verdictText, withProgram } from "./verdict-text.ts";

const REPORT = recognizeByStart("a report", /^\{\s*"verdict":\s*"\w+",\s*"reasons":\s*\[/);

const EXIT_CODES: Readonly<Record<Judgement["verdict"], number>> = {
  passed: 0,
  failed: CHECK_FAILED,
  unknown: BAD_INPUT,
};
const PROGRESS_MS = 1000;
/** More time for the program wouldn't undo these. */
const LASTING_HARMS = ["lost", "writtenTwice", "reordered"] as const;

/** A run of the tap that has ended. */
interface EndedRun {
  tap: Trial;
  watch: TapWatch;
  logAccess: LogAccess;
  stop: Stop;
  remarks: readonly StopRemark[];
}

/**
 * Empties the files of `--report` and `--junit`. So a wrong path fails early, and a run that fails leaves no old verdict.
 * @throws KwireError `file`
 */
export function resetReports({ report, junit }: TapFlags): void {
  try {
    if (report !== undefined) resetOutput(report, REPORT);
  } finally {
    if (junit !== undefined) resetOutput(junit, JUNIT);
  }
  if (report !== undefined && report === junit && !isStream(report))
    throw usage("tap", "--report and --junit need two files");
}

/** Reads the log, prints the verdict, writes its files, and sets the exit code. */
export async function giveVerdict(
  terminal: Terminal,
  flags: TapFlags,
  { tap, watch, logAccess, stop, remarks }: EndedRun,
): Promise<void> {
  const writeReport = (path: string, judgement?: Judgement): void =>
    writeOutput(path, REPORT, `${JSON.stringify(watch.report(tap, judgement), null, 2)}\n`);
  // After a signal, `docker stop` may kill the tap before the log is read.
  if (stop.signal && flags.report !== undefined && !isStream(flags.report)) writeReport(flags.report);
  const check = flags.check === undefined ? undefined : await runCheck(flags.check);
  watch.run.hasCheckResult = check?.[0] === "checked" || check?.[0] === "failure";
  const progress = setTimeout(() => terminal.note("Reading the log for the verdict …"), PROGRESS_MS);
  const concluded = withStop(await watch.conclude(tap, logAccess).finally(() => clearTimeout(progress)), stop);
  const hasLastingHarm = LASTING_HARMS.some(
    (harm) => concluded.records[harm] > 0 && !watch.run.criteria.allowed.has(harm),
  );
  const judgement = addStopRemarks(concluded, check ? [...remarks, check] : remarks, hasLastingHarm);
  terminal.note(verdictText(judgement, tap, flags.write));
  const hasCrashed = stop.programCode && !stop.signal && stop.exceededMs === undefined;
  if (hasCrashed && flags.restart === undefined && tap.rules.some(({ hits }) => hits > 0))
    terminal.note("If your service exits on purpose, so that a supervisor starts it again, add --restart.");
  if (flags.report !== undefined) writeReport(flags.report, judgement);
  if (flags.junit !== undefined)
    writeOutput(
      flags.junit,
      JUNIT,
      verdictJunit(watch.report(tap, judgement), flags.scenario?.join(", ") ?? "kwire tap"),
    );
  terminal.exitCode = stop.programCode || EXIT_CODES[judgement.verdict] || terminal.exitCode;
}

function withStop(judgement: Judgement, { programCode, exceededMs }: Stop): Judgement {
  if (exceededMs === undefined) return withProgram(judgement, programCode);
  const isDone = judgement.verdict === "passed" && judgement.expectations.length > 0;
  const hint = isDone
    ? " All expectations are met, so let it exit when its work is done, or add --stop-when-idle."
    : "";
  const reason = `The program didn't finish within the time limit of ${exceededMs / 1000} s, so the tap ended it.${hint}`;
  return { ...judgement, verdict: "failed", reasons: [reason, ...judgement.reasons] };
}
