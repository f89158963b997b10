import { expect, test } from "vitest";
import { Script } from "./script.ts";

/** Tests a table. Each row has the values that differ from the usual ones, and the verdict on that traffic. */
export function verdicts<Values extends object>(
  usual: Values,
  play: (script: Script, values: Values) => unknown,
  rows: [changes: Partial<Values>, verdict: string][],
): void {
  test.each(rows)("%j: %s", async (changes, verdict) => {
    const script = new Script();
    play(script, { ...usual, ...changes });
    expect(await script.verdict()).toBe(verdict);
  });
}
