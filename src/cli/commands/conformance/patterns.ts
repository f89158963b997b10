import { closestNames } from "../../../core/catalog/index.ts";
import { compileWildcard } from "../../../core/text/index.ts";
import { readText } from "../../../live/client/index.ts";
import { listChecks } from "../../../live/conformance/index.ts";
import { usage } from "../arguments.ts";

/** Whether an ID is this one or below it. `*` is any text. */
export function matches(pattern: string, id: string): boolean {
  const isMatch = compileWildcard(`${pattern.replace(/\/$/, "")}/*`.toLowerCase());
  return isMatch(`${id}/`.toLowerCase());
}

/** Splits the values of a flag at commas. */
export function patternsOf(values: readonly string[]): string[] {
  return values.flatMap((value) => value.split(",")).map((pattern) => pattern.trim());
}

/** Reads a file with a pattern on each line. */
export function readPatterns(path: string): string[] {
  return readText(path)
    .split(/[\r\n]/)
    .map((line) => line.split("#")[0]!.trim())
    .filter(Boolean);
}

/** Returns the patterns that match no check on any broker. */
export function unknownPatterns(patterns: readonly string[]): string[] {
  if (patterns.length === 0) return [];
  const ids = listChecks().map(({ id }) => id);
  return patterns.filter((pattern) => !ids.some((id) => matches(pattern, id)));
}

/** Returns the error for a pattern that matches no check. */
export function noMatchError(flag: string, pattern: string): Error {
  const others = listChecks()
    .map(({ id }) => id)
    .filter((id) => !matches(pattern, id));
  const [similar] = closestNames(pattern, others);
  const advice = similar ? `Did you mean ${similar}?` : "--list prints the IDs";
  return usage("conformance", `${flag}: no check matches ${JSON.stringify(pattern)}. ${advice}`);
}
