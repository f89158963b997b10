import { expect, test } from "vitest";
import { Script, verdictOf } from "./script.ts";

/**
 * Tests a table. Each row has the values that differ from the usual ones, and the verdict on that traffic. It can also
 * have the text of the first finding: its summary, its details and its fix, or the first of these.
 */
export function verdicts<Values extends object>(
  usual: Values,
  play: (script: Script, values: Values) => unknown,
  rows: [changes: Partial<Values>, verdict: string, text?: string[]][],
): void {
  test.for(rows)("%j: %s", async ([changes, verdict, text = []]) => {
    const script = new Script();
    play(script, { ...usual, ...changes });
    const { findings } = await script.report();
    const lines = findings.slice(0, 1).flatMap(({ summary, details, fix }) => [summary, ...details, fix]);
    expect([verdictOf(findings), lines.slice(0, text.length)], lines.join("\n")).toEqual([verdict, text]);
    expect(JSON.stringify(lines)).not.toMatch(/undefined|NaN|Infinity/);
  });
}
