import { existsSync, statSync, writeFileSync } from "node:fs";
import type { Command } from "commander";
import { KwireError } from "../../../core/error/index.ts";
import { type BrokerTarget, pinTarget } from "../../../live/client/index.ts";
import { type CheckResult, recordedExpectations, runConformance } from "../../../live/conformance/index.ts";
import { fileError } from "../../io/input.ts";
import { ForcedStop, interruptible } from "../../io/interruptible.ts";
import { CHECK_FAILED } from "../../io/report.ts";
import type { Terminal } from "../../io/terminal.ts";
import { collect, usage } from "../arguments.ts";
import { addBrokerFlags, type BrokerFlags, givenBrokerFlags } from "../send/broker-flags.ts";
import { targetOfFlags } from "../send/flag-target.ts";
import { printChecks } from "./check-list.ts";
import { junitOf } from "./junit.ts";
import { type Ending, jsonOf, outcomeOf, type RunOutcome, type Settings } from "./outcome.ts";
import { matches, noMatchError, patternsOf, readPatterns, unknownPatterns } from "./patterns.ts";
import { progressOf } from "./progress.ts";
import { reportText } from "./report-text.ts";

interface ConformanceFlags extends BrokerFlags {
  to?: string;
  list?: boolean;
  strict?: boolean;
  only?: string[];
  skip?: string[];
  knownFailures?: string;
  keep?: boolean;
  json?: boolean;
  junit?: string;
}

const EXAMPLES = `
This is for brokers, proxies and mocks under test. It sends unusual requests, which can crash them. Don't run it against
a cluster that matters.

bytes       Each advertised version responds, and the response decodes to its last byte.
manners     Unknown API keys, versions and tags, null client IDs, pipelining, split frames and acks=0.
behaviour   Records, offsets, idempotence, transactions, groups and topics, compared with Kafka 3.9 and 4.4.

Without --allow-changes, checks that can change the cluster are skipped. With it, kwire only uses topics and groups that start
with kwire-conformance-, and removes them. Exit code 3 means that a check failed.

Examples:
  kwire conformance --list --only manners
  kwire conformance localhost:9092
  kwire conformance localhost:9092 --allow-changes --strict --junit results.xml --known-failures known.txt
  kwire conformance localhost:9092 --allow-changes --only behaviour/idempotence --only 'bytes/*/v0'`;

/** Adds `kwire conformance`. */
export function addConformance(program: Command, terminal: Terminal): void {
  const command = program
    .command("conformance")
    .description("Check whether a broker under test responds like Kafka.")
    .argument("[host:port]", "the broker; the same as --to")
    .option("--to <host:port,…>", "the broker, or a list to try in turn; by default, those in --config")
    .option("--list", "print the checks and their rules, without a broker")
    .option("--strict", "also fail if checks were skipped, for example for lack of a permission")
    .option("--allow-changes, --write", "also run the checks that create topics and groups")
    .option("--only <id>", "only this check, or those below it; * is any text; can be repeated", collect)
    .option("--skip <id>", "leave out these checks, in the same form", collect)
    .option("--known-failures <file>", "IDs of checks that may fail, one on each line")
    .option("--keep", "don't remove the topics and groups, so that you can repeat a request")
    .option("--json", "print JSON")
    .option("--junit <file>", "also write the results as JUnit XML");
  addBrokerFlags(command)
    .addHelpText("after", EXAMPLES)
    .action((to, flags) => conformanceCommand(terminal, to, flags, givenBrokerFlags(command)));
}

async function conformanceCommand(
  terminal: Terminal,
  argument: string | undefined,
  flags: ConformanceFlags,
  connectionFlags: readonly string[],
): Promise<void> {
  if (flags.list) return printChecks(terminal, flags.only && patternsOf(flags.only), flags.json === true);
  const outcome = await runToAnyEnd(terminal, argument, flags, connectionFlags);
  const junitError = flags.junit === undefined ? undefined : writeJunit(flags.junit, outcome);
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
  if (outcome.checks.some(({ isProblem }) => isProblem)) terminal.exitCode = CHECK_FAILED;
}

/** Never throws: any error is a part of the outcome, with the results before it. */
async function runToAnyEnd(
  terminal: Terminal,
  argument: string | undefined,
  flags: ConformanceFlags,
  connectionFlags: readonly string[],
): Promise<RunOutcome> {
  const to = flags.to ?? argument;
  const settings: Settings = {
    address: to,
    known: [],
    connectionFlags,
    write: flags.write === true,
    strict: flags.strict === true,
  };
  const checks: CheckResult[] = [];
  const endedBy = (error: Error): RunOutcome =>
    outcomeOf({ checks, prefix: undefined, leftovers: [], error }, settings);
  // If the process is killed, the file mustn't keep the results of an earlier run.
  const junitError = isReplaceable(flags.junit) && writeJunit(flags.junit, endedBy(new Error("the run didn't finish")));
  if (junitError) return endedBy(junitError);
  try {
    if (argument !== undefined && flags.to !== undefined)
      throw usage("conformance", "name the broker only once: as an argument, or with --to");
    const target = await pinTarget(targetOfFlags(to, flags));
    settings.address = target.endpoint.text;
    if (flags.knownFailures !== undefined) settings.known = readPatterns(flags.knownFailures);
    for (const pattern of unknownPatterns(settings.known))
      terminal.warn(`${flags.knownFailures}: no check matches ${JSON.stringify(pattern)}`);
    return outcomeOf(await runChecks(terminal, target, flags, checks), settings);
  } catch (error) {
    return endedBy(error as Error);
  }
}

/** @param soFar gets each result as it comes */
async function runChecks(
  terminal: Terminal,
  target: BrokerTarget,
  flags: ConformanceFlags,
  soFar: CheckResult[],
): Promise<Ending> {
  const only = flags.only && patternsOf(flags.only);
  const skip = patternsOf(flags.skip ?? []).filter(Boolean);
  // With a wrong ID, the check that crashes the broker would run.
  const [unknown] = unknownPatterns(skip);
  if (unknown !== undefined) throw noMatchError("--skip", unknown);
  const progress = progressOf(terminal);
  const report = await interruptible(async (signal) =>
    runConformance(target, {
      expectations: await recordedExpectations(),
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
  return report.error || unused === undefined ? report : { ...report, error: noMatchError("--only", unused) };
}

function printNotes(terminal: Terminal, { fixed, leftovers, prefix }: RunOutcome, flags: ConformanceFlags): void {
  for (const pattern of fixed) terminal.warn(`${pattern} passes: remove it from ${flags.knownFailures}`);
  if (leftovers.length > 0)
    terminal.warn(`could not remove ${leftovers.length} of the topics and groups that start with ${prefix}`);
  if (prefix && flags.keep && flags.write) terminal.note(`Kept the topics and groups that start with ${prefix}.`);
}

/** A pipe or a terminal would get two documents. */
function isReplaceable(path: string | undefined): path is string {
  if (path === undefined) return false;
  if (!existsSync(path)) return true;
  const file = statSync(path);
  return file.isFile() || file.isDirectory();
}

/** Returns the error if the file can't be written. */
function writeJunit(path: string, outcome: RunOutcome): KwireError | undefined {
  try {
    writeFileSync(path, junitOf(outcome));
    return undefined;
  } catch (error) {
    return fileError(path, error as Error);
  }
}
