import { cpSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { formatCase, parseCase } from "../../../src/conformance/client/fault-cases/case-file.ts";
import { checkModel } from "../../cli/conformance/with-model.ts";
import { kwire } from "../../cli/run.ts";
import { temporaryFiles } from "../../live/client/temporary-files.ts";

const DATA = join(import.meta.dirname, "../data/conformance");
const { file, folder } = temporaryFiles();

/** Returns the text of each case file, by the ID of its check. */
const readCases = (commit: string): Record<string, string> =>
  JSON.parse(readFileSync(join(DATA, "cases", `${commit}.json`), "utf8"));

/** Leaves out each vector's sentence, which may change. */
const readVectors = (path: string): object[] =>
  readFileSync(path, "utf8")
    .trimEnd()
    .split("\n")
    .map((line) => ({ ...JSON.parse(line), about: undefined }));

test.each([
  ["fa3457a", 120],
  ["9bb9305", 27],
])("the case files of %s open whole", (commit, count) => {
  const cases = Object.entries(readCases(commit));
  expect(cases).toHaveLength(count);
  for (const [id, text] of cases) expect(formatCase(parseCase(text.split("\n"), id))).toBe(text);
});

test("a stored case file still finds its bug", async () => {
  const path = file(readCases("fa3457a")["producer/leader/plain/leader-moves"]!, "stored.case");
  expect((await checkModel(`--case ${path} -- model`)).code).toBe(0);
  expect((await checkModel(`--case ${path} -- model confirms-errors`)).code).toBe(3);
});

test("generate vectors replaces the files of 549f749, and keeps each of their vectors", async () => {
  const stored = join(DATA, "vectors/549f749");
  const out = join(folder, "vectors");
  cpSync(stored, out, { recursive: true });
  expect((await kwire(["generate", "vectors", "--out", out, "--messages", "Heartbeat"])).code).toBe(0);
  for (const name of ["HeartbeatRequest.jsonl", "HeartbeatResponse.jsonl"])
    expect(readVectors(join(out, name))).toEqual(expect.arrayContaining(readVectors(join(stored, name))));
});
