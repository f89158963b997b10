import { nearestName } from "../../../core/error/index.ts";
import { quoted } from "../../../core/text/index.ts";

/** Whether a name fits one of the patterns. A `*` stands for any text. */
export function fitsAny(name: string, patterns: readonly string[]): boolean {
  return patterns.some((pattern) => fits(name, pattern));
}

function fits(name: string, pattern: string): boolean {
  const [first = "", ...middle] = pattern.split("*");
  const last = middle.pop();
  if (last === undefined) return name === pattern;
  let at = first.length;
  for (const part of middle) {
    at = name.indexOf(part, at);
    if (at < 0) return false;
    at += part.length;
  }
  return name.startsWith(first) && name.slice(at).endsWith(last);
}

/** Says which pattern fits none of the names that a run used, with the nearest name. Undefined if each fits one. */
export function unusedName(
  kind: "topic" | "group",
  patterns: readonly string[],
  used: readonly string[],
): string | undefined {
  const pattern = patterns.find((own) => !used.some((name) => fits(name, own)));
  if (pattern === undefined) return undefined;
  const nearest = used.length > 0 ? ` The nearest name is ${quoted(nearestName(pattern, used))}.` : "";
  return `The run used no ${kind} ${quoted(pattern)}.${nearest}`;
}
