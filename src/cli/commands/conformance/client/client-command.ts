import { availableParallelism } from "node:os";
import {
  CLIENT_CHECKS,
  type ClientCheck,
  type ClientResult,
  LATEST_CLIENT_SUITE,
  runClientChecks,
} from "../../../../conformance/client/index.ts";
import { getRule } from "../../../../core/rules/index.ts";
import { interruptible } from "../../../io/interruptible.ts";
import type { Terminal } from "../../../io/terminal.ts";
import { prose } from "../../../io/wrap.ts";
import { DEFAULT_TIMEOUT_SECONDS, hasFailed, runAndReport, saveFile } from "../adapter-run.ts";
import { type ConformanceFlags, chooseSuite } from "../flags.ts";
import { matches, requireMatches } from "../patterns.ts";
import { printAdapter } from "../print-adapter.ts";
import { progressOf } from "../progress.ts";
import { commandLine } from "../repeat-command.ts";
import { type ClientRun, formatClientJson, toJunitCase } from "./client-run.ts";
import { formatClientReport } from "./client-text.ts";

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
  return runAndReport(terminal, flags, run, {
    flag: "--client",
    allChecks: CLIENT_CHECKS,
    runChecks: (known) => runChecks(terminal, run, flags, known),
    formatJson: () => formatClientJson(run),
    listJunitCases: () => run.checks.map(toJunitCase),
    formatReport: () => formatClientReport(run, terminal.columns),
  });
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

async function runChecks(
  terminal: Terminal,
  run: ClientRun,
  flags: ConformanceFlags,
  known: readonly string[],
): Promise<void> {
  const { wanted, skipped } = selectChecks(run.suite, flags);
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
        addResult(result, isSaved ? saveFile(flags.save!, `${result.check.id}.pcapng`, writeCapture()) : undefined);
        progress.add(run.checks.at(-1)!, wanted.length);
      },
    }),
  ).finally(progress.end);
  for (const check of skipped)
    addResult({ check, ruleId: check.rule, result: "skipped", reason: "You left it out with --skip." });
}
