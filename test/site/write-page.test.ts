// The manual's page on writing an implementation only names things that exist.
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { CLIENT_CHECKS } from "../../src/conformance/client/index.ts";
import { defaultCatalog } from "../../src/core/catalog/index.ts";
import { listRuleAreas } from "../../src/core/rules/index.ts";
import { kwire } from "../cli/run.ts";

const page = readFileSync(new URL("../../docs/write.md", import.meta.url), "utf8");
const steps = page.match(/^\| \d\. .+/gm)!.map((row) => row.split("|").map((cell) => cell.match(/[\w/-]+/g) ?? []));
const catalog = defaultCatalog();

test("each step names APIs, areas of rules and checks that exist", () => {
  expect(steps).toHaveLength(14);
  const areas = listRuleAreas().map(({ id }) => id);
  expect(steps.flatMap((cells) => cells[2]!).filter((name) => !catalog.findApi(name))).toEqual([]);
  expect(steps.flatMap((cells) => cells[3]!).filter((area) => !areas.includes(area))).toEqual([]);
  const folders = steps.slice(0, 7).flatMap((cells) => cells[4]!);
  expect(folders.filter((folder) => !CLIENT_CHECKS.some(({ id }) => id.startsWith(`${folder}/`)))).toEqual([]);
});

test("each search finds a line in the page's part of the specification", async () => {
  const { stdout } = await kwire(/kwire (catalog --text .+) >/.exec(page)![1]!.split(" "));
  const patterns = page.match(/(?<=grep ')[^']+/g)!;
  expect(patterns).toHaveLength(7);
  expect(patterns.filter((pattern) => !new RegExp(pattern, "m").test(stdout))).toEqual([]);
});

test("the suggested versions are in Kafka 2.3 and the newest release, and aren't flexible", () => {
  const suggested = [.../none is flexible: (.+)/.exec(page)![1]!.matchAll(/(\w+) (\d+)/g)];
  expect(suggested).toHaveLength(12);
  for (const [text, api, version] of suggested) {
    const { first, removedIn } = catalog.releasesOf(`${api}Request`, Number(version))!;
    const isInOldest = first.localeCompare("2.3", "en", { numeric: true }) <= 0;
    const { flexible } = catalog.layout(`${api}Request`, Number(version));
    expect([isInOldest, removedIn, flexible], text).toEqual([true, undefined, false]);
  }
});
