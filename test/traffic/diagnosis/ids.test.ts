import { resolve } from "node:path";
import { expect, test } from "vitest";
import { CHECKS } from "../../../src/traffic/diagnosis/checks/all.ts";
import { filesBelow, readText } from "../../source-file.ts";

const KINDS: object[] = CHECKS.flatMap(({ kinds }) => kinds);
const IDS = [...new Set(CHECKS.flatMap(({ kinds }) => kinds.map(({ id }) => id)))].sort();

test("each rule and cause that a file exports is in rules/all.ts, and only once", async () => {
  const uses: Record<string, number> = {};
  for (const file of filesBelow("src/traffic/diagnosis/checks", /\.ts$/))
    for (const [name, value] of Object.entries<object>(await import(resolve(file))))
      if (typeof value === "object" && "describe" in value) uses[name] = KINDS.filter((kind) => kind === value).length;
  expect(Object.entries(uses).filter(([, count]) => count !== 1)).toEqual([]);
  expect(Object.keys(uses)).toHaveLength(KINDS.length);
});

test("the manual has a row for each ID, and no other", () => {
  const section = readText("docs/diagnose.md")
    .split(/^## /m)
    .find((text) => text.startsWith("The rules\n"));
  expect([...new Set(section?.match(/(?<=^\| `)[\w-]+(?=` \|)/gm))].sort()).toEqual(IDS);
});
