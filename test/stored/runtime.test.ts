// `test/e2e/package/generated-runtime.test.ts` updates the same folder with the installed command.
import { appendFileSync, cpSync, mkdtempSync } from "node:fs";
import { expect, test } from "vitest";
import { applyUpdate, planUpdate } from "../../src/cli/io/runtime-folder.ts";
import { listFilesBelow } from "../../src/live/folders/index.ts";
import { temporaryFiles } from "../live/client/temporary-files.ts";
import { locateStored } from "./stored-files.ts";

const COMMITS = ["24dddce6", "6ce290e"];
const NEW_RUNTIME: Record<string, string> = { "index.js": "new\n" };
const { folder } = temporaryFiles();

function copyRuntime(commit: string): string {
  const copy = mkdtempSync(`${folder}/`);
  cpSync(locateStored(`runtime/${commit}`), copy, { recursive: true });
  return copy;
}

test.each(COMMITS)("an update replaces or removes each file of the runtime of %s", (commit) => {
  const runtime = copyRuntime(commit);
  applyUpdate(runtime, planUpdate(runtime, NEW_RUNTIME));
  expect(listFilesBelow(runtime).sort()).toEqual(["index.js", "kwire-files.json"]);
  expect(planUpdate(runtime, NEW_RUNTIME).writes.size).toBe(0);
});

test.each(COMMITS)("an update refuses the runtime of %s if you changed it", (commit) => {
  const runtime = copyRuntime(commit);
  appendFileSync(`${runtime}/index.js`, "// mine");
  expect(planUpdate(runtime, NEW_RUNTIME).refusal?.message).toContain("expected a file that kwire wrote");
});
