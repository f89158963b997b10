import { readFileSync } from "node:fs";
import { beforeAll, expect, test } from "vitest";
import { defaultCatalog } from "../../src/core/catalog/index.ts";
import { loadCodecs } from "../../src/core/compression/index.ts";
import { explain } from "../../src/inspect/recognize/index.ts";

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
    ...verdicts.flatMap(({ title, faults, why, advice }) => [title, ...faults, ...why, ...advice]),
  ].join("\n");
  for (const line of more) expect(words).toContain(line);
});
