import { closeSync, openSync, writeFileSync } from "node:fs";
import type { Command } from "commander";
import { readText } from "../../../live/client/index.ts";
import { recordedExpectations, runConformance } from "../../../live/conformance/index.ts";
import { fileError } from "../../io/input.ts";
import { CHECK_FAILED } from "../../io/report.ts";
import type { Terminal } from "../../io/terminal.ts";
import { collect, usage } from "../arguments.ts";
import { addBrokerFlags, type BrokerFlags, givenBrokerFlags } from "../send/broker-flags.ts";
import { targetOfFlags } from "../send/flag-target.ts";
import { junitOf } from "./junit.ts";
import { jsonOf, matches, outcomeOf } from "./outcome.ts";
import { progressOf } from "./progress.ts";
import { reportText } from "./report-text.ts";

interface ConformanceFlags extends BrokerFlags {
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

Without --write, checks that can change the cluster are skipped. With it, kwire only uses topics and groups that start
with kwire-conformance-, and removes them. Exit code 3 means that a check failed.

Examples:
  kwire conformance localhost:9092
  kwire conformance localhost:9092 --write --junit results.xml --known-failures known.txt
  kwire conformance localhost:9092 --write --only behaviour/idempotence --only 'bytes/*/v0'`;

/** Adds `kwire conformance`. */
export function addConformance(program: Command, terminal: Terminal): void {
  const command = program
    .command("conformance")
    .description("Check whether a broker under test responds like Kafka.")
    .argument("[host:port]", "the broker; by default, the first one in --config")
    .option("--write", "also run the checks that create topics and groups")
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
  to: string | undefined,
  flags: ConformanceFlags,
  connectionFlags: readonly string[],
): Promise<void> {
  const target = targetOfFlags(to, flags);
  const known = flags.knownFailures === undefined ? [] : readKnown(flags.knownFailures);
  const [only, skip] = [flags.only, flags.skip].map((texts) => texts?.flatMap((text) => text.split(",")));
  // A path that can't be written should fail now, not after the run.
  if (flags.junit !== undefined) writing(flags.junit, (path) => closeSync(openSync(path, "a")));
  const interrupt = new AbortController();
  const stop = (): void => interrupt.abort();
  process.once("SIGINT", stop).once("SIGTERM", stop);
  const progress = progressOf(terminal);
  const report = await runConformance(target, {
    expectations: await recordedExpectations(),
    isWanted: (id) => only?.some((pattern) => matches(pattern, id)) ?? true,
    isBanned: (id) => skip?.some((pattern) => matches(pattern, id)) ?? false,
    keep: flags.keep,
    signal: interrupt.signal,
    onResult: progress.add,
  }).finally(() => {
    process.off("SIGINT", stop).off("SIGTERM", stop);
    progress.end();
  });
  const outcome = outcomeOf(report, { address: target.endpoint.text, known, connectionFlags });
  if (flags.junit !== undefined) writing(flags.junit, (path) => writeFileSync(path, junitOf(outcome)));
  if (flags.json) await terminal.writeJson(jsonOf(outcome));
  else await terminal.write(reportText(outcome, terminal.columns));
  for (const pattern of outcome.fixed) terminal.warn(`${pattern} passes: remove it from ${flags.knownFailures}`);
  if (report.leftovers.length > 0)
    terminal.warn(
      `could not remove ${report.leftovers.length} of the topics and groups that start with ${report.prefix}`,
    );
  if (flags.keep && target.write) terminal.note(`Kept the topics and groups that start with ${report.prefix}.`);
  if (report.error) throw report.error;
  const unused = only?.find((pattern) => !report.checks.some(({ id }) => matches(pattern, id)));
  if (unused !== undefined) throw usage("conformance", `--only: no check matches ${JSON.stringify(unused)}`);
  if (outcome.checks.some(({ result, isKnown }) => result === "fail" && !isKnown)) terminal.exitCode = CHECK_FAILED;
}

function readKnown(path: string): string[] {
  return readText(path)
    .split("\n")
    .map((line) => line.split("#")[0]!.trim())
    .filter(Boolean);
}

function writing(path: string, write: (path: string) => void): void {
  try {
    write(path);
  } catch (error) {
    throw fileError(path, error as Error);
  }
}
