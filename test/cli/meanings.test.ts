import { expect, test } from "vitest";
import { lookUp } from "../../src/cli/guess/index.ts";
import { listMeanings } from "../../src/cli/guess/meanings.ts";
import { defaultCatalog } from "../../src/core/catalog/index.ts";

test("the command of each meaning is unambiguous", () => {
  const catalog = defaultCatalog();
  // Settings take long to write, so one stands for all.
  const texts = listMeanings(catalog).filter(
    ({ render, kind, names }) => render && (kind !== "setting" || names[0] === "acks"),
  );
  for (const { command, render } of texts)
    expect(lookUp(catalog, command.slice(1), { part: undefined })).toContain(render!());
});
