import { toHex } from "../../../core/wire/index.ts";
import { effectOf, splitRequests } from "../../../live/client/index.ts";
import type { CheckResult, Failure, Report } from "../../../live/conformance/index.ts";

/** Reports have at most this much of a response. */
const SHOWN_BYTES = 4096;

/** A result with what the command adds. */
export interface Check extends CheckResult {
  /** Whether it is in the file of known failures. */
  isKnown: boolean;
  /** Repeats a failed request. */
  command: string | undefined;
}

/** A report, as all outputs need it. */
export interface Outcome extends Report {
  address: string;
  checks: Check[];
  /** Known failures whose checks all pass. */
  fixed: string[];
}

/** Whether an ID is this one or below it. `*` is any text. */
export function matches(pattern: string, id: string): boolean {
  const [first, ...others] = `${pattern.replace(/\/$/, "")}/`.toLowerCase().split("*");
  const text = `${id}/`.toLowerCase();
  let at = text.startsWith(first!) ? first!.length : -1;
  for (const part of others) {
    const found = at < 0 ? -1 : text.indexOf(part, at);
    at = found < 0 ? -1 : found + part.length;
  }
  return at >= 0;
}

/** Marks the known failures, and adds the commands. */
export function outcomeOf(
  report: Report,
  {
    address,
    known,
    connectionFlags,
  }: { address: string; known: readonly string[]; connectionFlags: readonly string[] },
): Outcome {
  const checks = report.checks.map((check) => ({
    ...check,
    isKnown: known.some((pattern) => matches(pattern, check.id)),
    command: check.failure && commandOf(check.failure, connectionFlags),
  }));
  const fixed = known.filter((pattern) => {
    const own = checks.filter(({ id }) => matches(pattern, id));
    return own.length > 0 && own.every(({ result }) => result === "pass");
  });
  return { ...report, address, checks, fixed };
}

function commandOf({ address, request, split }: Failure, connectionFlags: readonly string[]): string {
  const words = [
    ...["kwire", "send", "--to", address, ...connectionFlags],
    ...(splitRequests(request).some(effectOf) ? ["--write"] : []),
    ...(split ? ["--split", String(split)] : []),
    ...["--bytes", toHex(request)],
  ];
  // The address can come from the broker.
  return words.map((word) => (/^[\w./:=-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`)).join(" ");
}

/** Counts the checks by their result. */
export function countsOf(checks: readonly CheckResult[]): Record<CheckResult["result"], number> {
  const counts = { pass: 0, fail: 0, absent: 0, skipped: 0 };
  for (const { result } of checks) counts[result]++;
  return counts;
}

/** Returns the output of `--json`. */
export function jsonOf({ address, checks, prefix, leftovers, error }: Outcome): object {
  const detailsOf = ({ field, byteOffset, kafka, rows, response }: Failure): object => ({
    field: field ?? null,
    byteOffset: byteOffset ?? null,
    kafka: kafka ? { release: kafka.release, values: kafka.rows } : null,
    yours: { values: rows, hex: response ? toHex(response.subarray(0, SHOWN_BYTES)) : null },
  });
  return {
    broker: address,
    counts: countsOf(checks),
    checks: checks.map(({ id, result, api, version, reason, failure, isKnown, command }) => ({
      ...{ id, result, api, version, reason },
      ...(failure && { known: isKnown, ...detailsOf(failure), command }),
    })),
    prefix,
    leftovers,
    error: error?.message ?? null,
  };
}
