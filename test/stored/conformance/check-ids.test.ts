// Baselines and files of known failures name checks by their IDs. To list new checks, run this file with `--update`.
import { hash } from "node:crypto";
import { expect, test } from "vitest";
import { chooseVectorSets } from "../../../src/conformance/vectors/index.ts";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { kwire } from "../../cli/run.ts";
import { readText } from "../../source-file.ts";

const readLines = (kind: string): string[] =>
  readText(`test/stored/data/conformance/ids/${kind}.txt`).trimEnd().split("\n");

/** The vectors are too many for a line each. */
function summarizeSet(setId: string, ids: readonly string[]): string {
  return `${setId} ${ids.length} ${hash("sha1", ids.join()).slice(0, 8)}`;
}

test.each(["broker", "client", "cluster"])("no ID of test %s disappears", async (kind) => {
  const { stdout } = await kwire(["test", kind, "--list", "--json"]);
  const ids = new Set<string>(JSON.parse(stdout).map(({ id }: { id: string }) => id));
  const lostIds = readLines(kind).filter((id) => !ids.has(id));
  expect(lostIds, "Keep these IDs, or make kwire read them as the new ones").toEqual([]);
  await expect(`${[...ids].join("\n")}\n`).toMatchFileSnapshot(`../data/conformance/ids/${kind}.txt`);
});

test("new vectors are only appended to their set", async () => {
  const idsBySet = new Map(chooseVectorSets(defaultCatalog()).map((set) => [set.id, set.vectors.map(({ id }) => id)]));
  const changedLines = readLines("codec").filter((line) => {
    const [setId = "", count] = line.split(" ");
    const firstIds = idsBySet.get(setId)?.slice(0, Number(count)) ?? [];
    return summarizeSet(setId, firstIds) !== line;
  });
  expect(changedLines, "A baseline's `SET/* N` means the first N vectors, so put new ones last").toEqual([]);
  const lines = Array.from(idsBySet, ([setId, ids]) => `${summarizeSet(setId, ids)}\n`);
  await expect(lines.join("")).toMatchFileSnapshot("../data/conformance/ids/codec.txt");
});
