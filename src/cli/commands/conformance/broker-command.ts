import {
  type CheckResult,
  LATEST_BROKER_SUITE,
  listChecks,
  recordedExpectations,
  runConformance,
} from "../../../conformance/broker/index.ts";
import { KwireError } from "../../../core/error/index.ts";
import { type BrokerTarget, pinTarget } from "../../../live/client/index.ts";
import { ForcedStop, interruptible } from "../../io/interruptible.ts";
import { CHECK_FAILED } from "../../io/report.ts";
import type { Terminal } from "../../io/terminal.ts";
import { usage } from "../arguments.ts";
import { targetOfFlags } from "../send/flag-target.ts";
import { printChecks, rejectNewerChecks } from "./check-list.ts";
import { type ConformanceFlags, chooseSuite } from "./flags.ts";
import { junitOf } from "./junit.ts";
import { resetJunit, writeJunit } from "./junit-file.ts";
import { type Ending, jsonOf, outcomeOf, type RunOutcome, type Settings } from "./outcome.ts";
import { matches, noMatchError, patternsOf, readKnownFailures, requireMatches } from "./patterns.ts";
import { progressOf } from "./progress.ts";
import { reportText } from "./report-text.ts";

/** Runs `kwire conformance` on a broker. */
export async function testBroker(
  terminal: Terminal,
  argument: string | undefined,
  flags: ConformanceFlags,
  connectionFlags: readonly string[],
): Promise<void> {
  const suite = chooseSuite(flags, LATEST_BROKER_SUITE);
  if (flags.list) return printChecks(terminal, suite, flags.only && patternsOf(flags.only), flags.json === true);
  const outcome = await runToAnyEnd(terminal, argument, flags, connectionFlags, suite);
  const junitError = writeJunit(flags.junit, () => junitOf(outcome));
  const error = outcome.error ?? junitError;
  if (flags.json) await terminal.writeJson(jsonOf({ ...outcome, error }));
  else if (outcome.checks.length > 0) await terminal.write(reportText(outcome, terminal.columns));
  printNotes(terminal, outcome, flags);
  if (error instanceof ForcedStop) process.kill(process.pid, error.signal);
  if (error instanceof KwireError && outcome.crashCommand) {
    const { reason, code, location } = error;
    throw new KwireError(reason, {
      code,
      location,
      hint: `Restart it, then repeat the request: ${outcome.crashCommand}`,
    });
  }
  if (error) throw error;
  if (!flags.suite && !flags.json)
    terminal.note(`This was suite ${suite}. For more checks, add --suite ${LATEST_BROKER_SUITE}.`);
  if (outcome.checks.some(({ isProblem }) => isProblem)) terminal.exitCode = CHECK_FAILED;
}

/** Never throws: any error is a part of the outcome, with the results before it. */
async function runToAnyEnd(
  terminal: Terminal,
  argument: string | undefined,
  flags: ConformanceFlags,
  connectionFlags: readonly string[],
  suite: number,
): Promise<RunOutcome> {
  const to = flags.to ?? argument;
  const settings: Settings = {
    address: to,
    known: [],
    connectionFlags,
    write: flags.write === true,
    strict: flags.strict === true,
    suite,
  };
  const checks: CheckResult[] = [];
  const endedBy = (error: Error): RunOutcome =>
    outcomeOf({ checks, prefix: undefined, leftovers: [], error }, settings);
  const junitError = resetJunit(flags.junit, (error) => junitOf(endedBy(error)));
  if (junitError) return endedBy(junitError);
  try {
    if (argument !== undefined && flags.to !== undefined)
      throw usage("conformance", "name the broker only once: as an argument, or with --to");
    rejectNewerChecks(patternsOf(flags.only ?? []), suite);
    const target = await pinTarget(targetOfFlags(to, flags, terminal));
    settings.address = target.endpoint.text;
    settings.known = readKnownFailures(terminal, flags.knownFailures, listChecks());
    return outcomeOf(await runChecks(terminal, target, flags, suite, checks), settings);
  } catch (error) {
    return endedBy(error as Error);
  }
}

/** @param soFar gets each result as it comes */
async function runChecks(
  terminal: Terminal,
  target: BrokerTarget,
  flags: ConformanceFlags,
  suite: number,
  soFar: CheckResult[],
): Promise<Ending> {
  const only = flags.only && patternsOf(flags.only);
  // With a wrong ID, the check that crashes the broker would run.
  const skip = requireMatches("--skip", flags.skip ?? [], listChecks());
  const progress = progressOf(terminal);
  const report = await interruptible(async (signal) =>
    runConformance(target, {
      expectations: await recordedExpectations(),
      suite,
      isWanted: (id) => only?.some((pattern) => matches(pattern, id)) ?? true,
      isBanned: (id) => skip.some((pattern) => matches(pattern, id)),
      keep: flags.keep,
      signal,
      onResult(result, total) {
        soFar.push(result);
        progress.add(result, total);
      },
    }),
  ).finally(progress.end);
  const unused = only?.find((pattern) => !report.checks.some(({ id }) => matches(pattern, id)));
  return report.error || unused === undefined
    ? report
    : { ...report, error: noMatchError("--only", unused, listChecks()) };
}

function printNotes(terminal: Terminal, { fixed, leftovers, prefix }: RunOutcome, flags: ConformanceFlags): void {
  for (const pattern of fixed) terminal.warn(`${pattern} passes: remove it from ${flags.knownFailures}`);
  if (leftovers.length > 0)
    terminal.warn(`could not remove ${leftovers.length} of the topics and groups that start with ${prefix}`);
  if (prefix && flags.keep && flags.write) terminal.note(`Kept the topics and groups that start with ${prefix}.`);
}
