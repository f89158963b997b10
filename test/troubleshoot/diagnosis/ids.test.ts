import { resolve } from "node:path";
import { expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { CHECKS } from "../../../src/troubleshoot/diagnosis/checks/all.ts";
import { CLUSTER_CHECKS } from "../../../src/troubleshoot/diagnosis/checks/cluster/all.ts";
import { explain } from "../../../src/troubleshoot/explain/index.ts";
import { REACH_FINDINGS } from "../../../src/troubleshoot/reach/index.ts";
import { allSituations, principleTitles } from "../../../src/troubleshoot/situations/index.ts";
import { filesBelow, readText } from "../../source-file.ts";

const TAP_IDS = ["torn-transaction", "unconfirmed-writes"];
const ALL_CHECKS = [...CHECKS, ...CLUSTER_CHECKS];
const KINDS: object[] = ALL_CHECKS.flatMap(({ kinds }) => kinds);
const IDS = [...new Set([...ALL_CHECKS.flatMap(({ kinds }) => kinds.map(({ id }) => id)), ...REACH_FINDINGS])].sort();

test("each check and cause that a file exports is in an all.ts, and only once", async () => {
  const uses: Record<string, number> = {};
  for (const file of filesBelow("src/troubleshoot/diagnosis/checks", /\.ts$/))
    for (const [name, value] of Object.entries<object>(await import(resolve(file))))
      if (typeof value === "object" && "describe" in value) uses[name] = KINDS.filter((kind) => kind === value).length;
  expect(Object.entries(uses).filter(([, count]) => count !== 1)).toEqual([]);
  expect(Object.keys(uses)).toHaveLength(KINDS.length);
});

test("each finding of the catalogue has a check, except those that only the tap can see", () => {
  const findings = allSituations().flatMap(({ id, finding }) => (finding ? id : []));
  expect(findings.sort()).toEqual([...IDS, ...TAP_IDS].sort());
});

test("the manual lists the principles of the catalogue", () => {
  expect(readText("docs/diagnose.md").match(/(?<=^\d\. ).*(?=\.$)/gm)).toEqual(Object.values(principleTitles()));
});

test("explain finds each ID, and has its causes and steps", () => {
  for (const id of [...IDS, ...TAP_IDS]) {
    const { situation } = explain(defaultCatalog(), id).verdicts[0]!;
    expect([situation?.id, situation!.causes.length > 0, situation!.steps.length > 0]).toEqual([id, true, true]);
  }
});
