import {
  type CheckFailure,
  type CheckResult,
  type ConformanceReport,
  CrashError,
  LATEST_BROKER_SUITE,
} from "../../../conformance/broker/index.ts";
import { toHex } from "../../../core/wire/index.ts";
import { findFixed, matches } from "./patterns.ts";
import { checkCommand, sendCommand } from "./repeat-command.ts";

/** Reports have at most this much of a response. */
const SHOWN_BYTES = 4096;

/** A result with what the command adds. */
export interface ShownCheck extends CheckResult {
  /** Whether it is in the file of known failures. */
  isKnown: boolean;
  /** Whether it makes the command exit with 3. */
  isProblem: boolean;
  /** Repeats a failed request. */
  command: string | undefined;
  /** Repeats a failed check. */
  checkCommand: string | undefined;
}

/** How a run ended. It may not have started. */
export interface Ending extends Omit<ConformanceReport, "error" | "prefix"> {
  prefix: string | undefined;
  error: Error | undefined;
}

/** What the command knows besides the results. */
export interface Settings {
  /** Undefined if the flags name no broker. */
  address: string | undefined;
  known: readonly string[];
  connectionFlags: readonly string[];
  write: boolean;
  strict: boolean;
  suite: number;
}

/** A report, as all outputs need it. */
export interface RunOutcome extends Ending {
  address: string | undefined;
  suite: number;
  checks: ShownCheck[];
  /** Known failures whose checks all pass. */
  fixed: string[];
  /** Repeats the request that crashed the broker, if it wasn't a check's. */
  crashCommand: string | undefined;
}

/** Marks the known failures, and adds the commands. */
export function outcomeOf(ending: Ending, settings: Settings): RunOutcome {
  const { address, known, connectionFlags, suite } = settings;
  const checks = ending.checks.map((check) => checkOf(check, settings));
  const fixed = findFixed(known, checks);
  const crashCommand = ending.error instanceof CrashError ? sendCommand(ending.error, connectionFlags) : undefined;
  return { ...ending, address, suite, checks, fixed, crashCommand };
}

function checkOf(check: CheckResult, { address, known, connectionFlags, write, strict, suite }: Settings): ShownCheck {
  const { id, result, failure, isIntended } = check;
  const isKnown = known.some((pattern) => matches(pattern, id));
  const isMissed = strict && result === "skipped" && !isIntended;
  const flags = [
    ...connectionFlags,
    ...(write ? ["--allow-changes"] : []),
    ...(suite > 1 ? ["--suite", `${suite}`] : []),
  ];
  return {
    ...check,
    isKnown,
    isProblem: !isKnown && (result === "fail" || isMissed),
    command: failure && sendCommand(failure, connectionFlags),
    checkCommand: failure && checkCommand(address!, id, flags),
  };
}

/** Counts the checks by their result. */
export function countsOf(checks: readonly CheckResult[]): Record<CheckResult["result"], number> {
  const counts = { pass: 0, fail: 0, absent: 0, skipped: 0 };
  for (const { result } of checks) counts[result]++;
  return counts;
}

/** Returns the output of `--json`. */
export function jsonOf({ address, suite, checks, prefix, leftovers, error, crashCommand }: RunOutcome): object {
  const detailsOf = ({ sent, rule, field, byteOffset, kafka, rows, response }: CheckFailure): object => ({
    sent,
    rule: rule.text,
    ruleId: rule.ruleId,
    page: rule.page,
    field: field ?? null,
    byteOffset: byteOffset ?? null,
    kafka: kafka ? { release: kafka.release, values: kafka.rows } : null,
    yours: { values: rows, hex: response ? toHex(response.subarray(0, SHOWN_BYTES)) : null },
  });
  return {
    broker: address ?? null,
    suite,
    latestSuite: LATEST_BROKER_SUITE,
    counts: countsOf(checks),
    checks: checks.map(({ id, result, api, version, reason, failure, isKnown, command }) => ({
      id,
      result,
      api,
      version,
      reason,
      ...(failure && { known: isKnown, ...detailsOf(failure), command }),
    })),
    prefix: prefix ?? null,
    leftovers,
    error: error?.message ?? null,
    command: crashCommand,
  };
}
