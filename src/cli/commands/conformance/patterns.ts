import { closestNames } from "../../../core/catalog/index.ts";
import { compileWildcard } from "../../../core/text/index.ts";
import { readText } from "../../../live/client/index.ts";
import type { Terminal } from "../../io/terminal.ts";
import { usage } from "../arguments.ts";

type Checks = readonly { id: string }[];

/** Whether an ID is this one or below it. `*` is any text. */
export function matches(pattern: string, id: string): boolean {
  return compilePatterns([pattern])(id);
}

/** Returns a test for whether any of the patterns {@link matches} an ID. */
export function compilePatterns(patterns: readonly string[]): (id: string) => boolean {
  const tests = patterns.map((pattern) => compileWildcard(`${pattern.replace(/\/$/, "")}/*`.toLowerCase()));
  return (id) => tests.some((isMatch) => isMatch(`${id}/`.toLowerCase()));
}

/** Splits the values of a flag at commas. */
export function patternsOf(values: readonly string[]): string[] {
  return values.flatMap((value) => value.split(",")).map((pattern) => pattern.trim());
}

/** Reads a file with a pattern on each line, and warns of those that match no check. */
export function readKnownFailures(terminal: Terminal, path: string | undefined, checks: Checks): string[] {
  const lines = path === undefined ? [] : readText(path).split(/[\r\n]/);
  const patterns = lines.map((line) => line.split("#")[0]!.trim()).filter(Boolean);
  for (const pattern of findUnmatched(patterns, checks))
    terminal.warn(`${path}: no check matches ${JSON.stringify(pattern)}`);
  return patterns;
}

/** Returns the known failures whose checks all pass. */
export function findFixed(known: readonly string[], results: readonly { id: string; result: string }[]): string[] {
  return known.filter((pattern) => {
    const isMatch = compilePatterns([pattern]);
    const matching = results.filter(({ id }) => isMatch(id));
    return matching.length > 0 && matching.every(({ result }) => result === "pass");
  });
}

/** Returns the patterns of a flag, and throws if one matches no check. */
export function requireMatches(flag: string, values: readonly string[], checks: Checks): string[] {
  const patterns = patternsOf(values).filter(Boolean);
  const [unmatched] = findUnmatched(patterns, checks);
  if (unmatched !== undefined) throw noMatchError(flag, unmatched, checks);
  return patterns;
}

function findUnmatched(patterns: readonly string[], checks: Checks): string[] {
  return patterns.filter((pattern) => {
    const isMatch = compilePatterns([pattern]);
    return !checks.some(({ id }) => isMatch(id));
  });
}

/** Returns the error for a pattern that matches no check. */
export function noMatchError(flag: string, pattern: string, checks: Checks): Error {
  const others = checks.map(({ id }) => id).filter((id) => !matches(pattern, id));
  const [similar] = closestNames(pattern, others);
  const advice = similar ? `Did you mean ${similar}?` : "--list prints the IDs";
  return usage("conformance", `${flag}: no check matches ${JSON.stringify(pattern)}. ${advice}`);
}
