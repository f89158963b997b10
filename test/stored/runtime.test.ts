// `test/e2e/package/generated-runtime.test.ts` updates the same folder with the installed command.
import { appendFileSync, cpSync, mkdtempSync } from "node:fs";
import { expect, test } from "vitest";
import { applyUpdate, planUpdate } from "../../src/cli/io/runtime-folder.ts";
import { listFilesBelow } from "../../src/live/folders/index.ts";
import { temporaryFiles } from "../live/client/temporary-files.ts";
import { locateStored } from "./stored-files.ts";

const NEW_RUNTIME: Record<string, string> = { "index.js": "new\n" };
const { folder } = temporaryFiles();

function copyRuntime(): string {
  const copy = mkdtempSync(`${folder}/`);
  cpSync(locateStored("runtime/6ce290e"), copy, { recursive: true });
  return copy;
}

test("an update replaces or removes each file of a stored runtime", () => {
  const runtime = copyRuntime();
  applyUpdate(runtime, planUpdate(runtime, NEW_RUNTIME));
  expect(listFilesBelow(runtime).sort()).toEqual(["index.js", "kwire-files.json"]);
  expect(planUpdate(runtime, NEW_RUNTIME).writes.size).toBe(0);
});

test("an update refuses a stored runtime that you changed", () => {
  const runtime = copyRuntime();
  appendFileSync(`${runtime}/index.js`, "// mine");
  expect(planUpdate(runtime, NEW_RUNTIME).refusal?.message).toContain("expected a file that kwire wrote");
});
