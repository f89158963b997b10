import { expect } from "vitest";
import type { Finding } from "../../../../src/public/traffic.ts";
import { textOf } from "./command.ts";
import type { Fault } from "./scenes.ts";

/** Expects the findings about a group to name its fault, and no other problem. */
export function expectFault(findings: readonly Finding[], { ids, severity, names = [] }: Fault): void {
  const right = findings.filter(({ id }) => ids.includes(id));
  expect(right, textOf(findings)).toMatchObject([{ severity: severity ?? "problem" }]);
  expect(findings.filter((finding) => finding.severity === "problem" && finding !== right[0])).toEqual([]);
  for (const name of names) expect(textOf(right)).toContain(name);
}
