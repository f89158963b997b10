import { nearestName } from "../../../core/error/index.ts";
import { compileWildcard, quoted } from "../../../core/text/index.ts";

/** Whether a name fits one of the patterns. A `*` stands for any text. */
export function fitsAny(name: string, patterns: readonly string[]): boolean {
  return patterns.some((pattern) => compileWildcard(pattern)(name));
}

/** Says which pattern fits none of the names that a run used, with the nearest name. Undefined if each fits one. */
export function unusedName(
  kind: "topic" | "group",
  patterns: readonly string[],
  used: readonly string[],
): string | undefined {
  const pattern = patterns.find((candidate) => !used.some(compileWildcard(candidate)));
  if (pattern === undefined) return undefined;
  const nearest = used.length > 0 ? ` The nearest name is ${quoted(nearestName(pattern, used))}.` : "";
  return `The run used no ${kind} ${quoted(pattern)}.${nearest}`;
}
