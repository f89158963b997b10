import { readFileSync } from "node:fs";
import { beforeAll, expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { loadCodecs } from "../../../src/core/compression/index.ts";
import { renderTree } from "../../../src/inspect/render/index.ts";
import { explain } from "../../../src/troubleshoot/explain/index.ts";

const catalog = defaultCatalog();

beforeAll(() => loadCodecs());

/** Cases of `pasted.txt`: a title, what was pasted, the title of the first verdict, and more that must be told. */
const CASES = readFileSync(new URL("pasted.txt", import.meta.url), "utf8")
  .split(/^=== /m)
  .slice(1)
  .map((piece) => {
    const [, title, text, first, more] = /^(.*)\n([\s\S]*?)^--- (.*)\n([\s\S]*)$/m.exec(piece)!;
    return { title: title!, text: text!, first: first!, more: more!.split("\n").filter((line) => line !== "") };
  });

test.each(CASES)("$title", ({ text, first, more }) => {
  const { verdicts, notes } = explain(catalog, text);
  expect(verdicts[0]!.title).toBe(first);
  const words = [
    ...notes,
    ...verdicts.flatMap(({ title, faults, why, advice, situation }) => [
      title,
      ...faults,
      ...why,
      situation?.impact ?? "",
      ...advice,
    ]),
  ].join("\n");
  for (const line of more) expect(words).toContain(line);
});

test("the reads in strace's output are joined by file descriptor", () => {
  const lines = readFileSync(new URL("data/strace.txt", import.meta.url), "utf8").split("\n");
  const other = String.raw`27409 write(4, "\1", 1) = 1`;
  const { frames } = explain(catalog, lines.toSpliced(2, 0, other).join("\n"));
  expect(frames.map(({ verdicts: [first] }) => [first!.kind, first!.names![0], first!.faults])).toEqual(
    ["ApiVersions", "Metadata", "Produce"].flatMap((api) => [
      ["request", api, []],
      ["response", api, []],
    ]),
  );
});

test("a tree names the schema ID of a record's value", () => {
  const [first] = explain(catalog, readFileSync(new URL("data/schema-id.log", import.meta.url))).verdicts;
  expect(renderTree(first!.decoded!.root, { catalog }).match(/schema ID \d+/g)).toEqual([
    "schema ID 100042",
    "schema ID 7",
  ]);
});
