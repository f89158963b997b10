import { mkdirSync, writeFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import { join } from "node:path";
import { KwireError } from "../../../../core/error/index.ts";
import { getRule } from "../../../../core/rules/index.ts";
import {
  CLIENT_CHECKS,
  type ClientCheck,
  type ClientResult,
  LATEST_CLIENT_SUITE,
  runClientChecks,
} from "../../../../live/client-checks/index.ts";
import { AdapterError } from "../../../../live/process/index.ts";
import { fileError } from "../../../io/input.ts";
import { ForcedStop, interruptible } from "../../../io/interruptible.ts";
import { CHECK_FAILED, report } from "../../../io/report.ts";
import { oneLine } from "../../../io/style.ts";
import type { Terminal } from "../../../io/terminal.ts";
import { prose } from "../../../io/wrap.ts";
import { usage } from "../../arguments.ts";
import { type ConformanceFlags, chooseSuite } from "../flags.ts";
import { resetJunit, writeJunit } from "../junit-file.ts";
import { findFixed, matches, readKnownFailures, requireMatches } from "../patterns.ts";
import { printAdapter } from "../print-adapter.ts";
import { progressOf } from "../progress.ts";
import { commandLine } from "../repeat-command.ts";
import { type ClientRun, formatClientJson, formatClientJunit, hasFailed } from "./client-run.ts";
import { formatClientReport } from "./client-text.ts";

const DEFAULT_TIMEOUT_SECONDS = 30;

/** Runs `kwire conformance --client`. */
export async function testClient(
  terminal: Terminal,
  adapter: readonly string[],
  flags: ConformanceFlags,
): Promise<void> {
  if (flags.printAdapter !== undefined) return printAdapter(terminal, "client", flags.printAdapter);
  const suite = chooseSuite(flags, LATEST_CLIENT_SUITE);
  if (flags.list) return listChecks(terminal, selectChecks(suite, flags).wanted, flags);
  const run: ClientRun = { adapter, suite, checks: [], error: undefined };
  run.error = resetJunit(flags.junit, (error) => formatClientJunit({ ...run, error }));
  run.error ??= await runChecks(terminal, run, flags).then(
    () => undefined,
    (error: Error) => error,
  );
  run.checks.sort((a, b) => CLIENT_CHECKS.indexOf(a.check) - CLIENT_CHECKS.indexOf(b.check));
  const junitError = writeJunit(flags.junit, () => formatClientJunit(run));
  run.error ??= junitError;
  if (flags.json) await terminal.writeJson(formatClientJson(run));
  else if (run.checks.length > 0) await terminal.write(formatClientReport(run, terminal.columns));
  if (run.error instanceof ForcedStop) process.kill(process.pid, run.error.signal);
  if (run.error instanceof AdapterError) return reportAdapterError(terminal, run.error);
  if (run.error) throw run.error;
  if (run.checks.some(({ isProblem }) => isProblem)) terminal.exitCode = CHECK_FAILED;
}

function selectChecks(suite: number, flags: ConformanceFlags): { wanted: ClientCheck[]; skipped: ClientCheck[] } {
  const checks = CLIENT_CHECKS.filter((check) => (check.suite ?? 1) <= suite);
  const only = flags.only && requireMatches("--only", flags.only, checks);
  const skip = requireMatches("--skip", flags.skip ?? [], CLIENT_CHECKS);
  const chosen = checks.filter(({ id }) => only?.some((pattern) => matches(pattern, id)) ?? true);
  const skipped = chosen.filter(({ id }) => skip.some((pattern) => matches(pattern, id)));
  return { wanted: chosen.filter((check) => !skipped.includes(check)), skipped };
}

function listChecks(terminal: Terminal, checks: readonly ClientCheck[], { json }: ConformanceFlags): Promise<void> {
  const entries = checks.map(({ id, story, rule: ruleId, needs, suite = 1, isLatent = false }) => {
    const { text, page } = getRule(ruleId);
    return { id, story, rule: text, ruleId, page, needs, suite, latent: isLatent };
  });
  if (json) return terminal.writeJson(entries);
  const lines = entries.map(({ id, story, rule, latent }) => {
    const text = `${story}${latent ? " No Kafka does this today." : ""} ${rule}`;
    return terminal.columns ? `${id}\n  ${prose(text)}\n` : `${id}  ${text}\n`;
  });
  return terminal.print(lines.join(""));
}

/** Adds each result to the run as it comes. */
async function runChecks(terminal: Terminal, run: ClientRun, flags: ConformanceFlags): Promise<void> {
  if (run.adapter.length === 0)
    throw usage("conformance", "expected an adapter's command after --. To get an adapter, use --print-adapter");
  const { wanted, skipped } = selectChecks(run.suite, flags);
  const known = readKnownFailures(terminal, flags.knownFailures, CLIENT_CHECKS);
  const addResult = (result: ClientResult, capture?: string): void => {
    const { id } = result.check;
    const isKnown = known.some((pattern) => matches(pattern, id));
    const isMissed = flags.strict === true && result.result === "skipped" && !skipped.includes(result.check);
    const suiteFlag = run.suite > 1 ? ["--suite", `${run.suite}`] : [];
    const command = commandLine(["conformance", "--client", ...suiteFlag, "--only", id, "--", ...run.adapter]);
    run.checks.push({
      ...result,
      id,
      isKnown,
      isProblem: !isKnown && (hasFailed(result) || isMissed),
      command,
      capture,
    });
  };
  const progress = progressOf(terminal);
  await interruptible((signal) =>
    runClientChecks(wanted, {
      command: run.adapter,
      timeoutMs: 1000 * (flags.timeout ?? DEFAULT_TIMEOUT_SECONDS),
      jobs: flags.jobs ?? Math.min(16, 4 * availableParallelism()),
      signal,
      onResult(result, writeCapture) {
        const isSaved = flags.save !== undefined && result.exchanges !== undefined;
        addResult(result, isSaved ? saveCapture(flags.save!, result.check.id, writeCapture()) : undefined);
        progress.add(run.checks.at(-1)!, wanted.length);
      },
    }),
  ).finally(progress.end);
  for (const check of skipped)
    addResult({ check, ruleId: check.rule, result: "skipped", reason: "You left it out with --skip." });
  for (const pattern of findFixed(known, run.checks))
    terminal.warn(`${pattern} passes: remove it from ${flags.knownFailures}`);
  if (run.checks.every(({ result }) => result === "absent" || result === "skipped"))
    throw new KwireError("nothing was checked, because each check is absent or skipped", { code: "invalid-value" });
}

function saveCapture(folder: string, id: string, capture: Uint8Array): string {
  const path = join(folder, `${id.replaceAll("/", ".")}.pcapng`);
  try {
    mkdirSync(folder, { recursive: true });
    writeFileSync(path, capture);
    return path;
  } catch (error) {
    throw fileError(path, error as Error);
  }
}

function reportAdapterError(terminal: Terminal, error: AdapterError): void {
  report(terminal, error);
  terminal.note(error.stderr.length > 0 ? "Its standard error ends with:" : "Its standard error is empty.");
  for (const line of error.stderr) terminal.note(`  ${oneLine(line)}`);
}
