// A released scenario or ID never changes. Harsher rules get a new name, and a more exact situation becomes a variant.
import { describe, expect, test } from "vitest";
import * as library from "../../src/public/index.ts";
import { kwire } from "../cli/run.ts";
import { readText } from "../source-file.ts";
import { RELEASE_ORDER } from "./changes.ts";
import { ROOT } from "./library.ts";
import { identifySituation, listIds } from "./record-ids.ts";
import { type Ids, readRecording } from "./release.ts";

const RELEASES = RELEASE_ORDER.slice(RELEASE_ORDER.indexOf("0.3.0"), -1);
const listsToday = await listIds(ROOT, kwire);

/** Most errors are in every release. */
const situationsToday: Record<string, string[]> = Object.create(null);

function removeComments(scenario: string): string[] {
  return scenario.split("\n").filter((line) => line !== "" && !line.startsWith("#"));
}

/** The pairs of IDs in the table of docs/upgrading.md, as `OLD → NEW`. */
function readRenamedIds(): string[] {
  const rows = readText("docs/upgrading.md").matchAll(/^\| `([a-z-]+)` \| `?([a-z-]+)`? \|/gm);
  return Array.from(rows, ([, oldId, newId]) => `${oldId} → ${newId}`);
}

describe.each(RELEASES)("release %s", (release) => {
  const { scenarios, lists, situations } = readRecording<Ids>(`${release}/ids`);
  // 0.4.0 contradicts 0.3.0, and docs/upgrading.md says what to do.
  const isContradicted = release === "0.3.0";

  test.each(Object.entries(scenarios))("%s keeps its rules", (file, text) => {
    const fileToday = isContradicted ? file.replace(".rules", "@0.3.rules") : file;
    expect(removeComments(readText(`scenarios/${fileToday}`))).toEqual(removeComments(text));
  });

  test.each(Object.keys(lists) as (keyof typeof lists)[])("the IDs of its %s exist", (kind) => {
    expect(lists[kind].filter((id) => !listsToday[kind].includes(id))).toEqual([]);
  });

  test("each error keeps the ID and the variant of its situation", () => {
    const renamed = isContradicted ? readRenamedIds() : [];
    const changes = Object.entries(situations).flatMap(([text, ids]) => {
      situationsToday[text] ??= identifySituation(library, text);
      const idsToday = situationsToday[text].slice(0, ids.length).join() || "none";
      const change = `${ids.join()} → ${idsToday}`;
      return idsToday === ids.join() || renamed.includes(change) ? [] : `${text}: ${change}`;
    });
    expect(Object.keys(situations).length).toBeGreaterThan(1000);
    expect(changes).toEqual([]);
  });
});
