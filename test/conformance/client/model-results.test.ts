import { expect, test } from "vitest";
import { CLIENT_CHECKS } from "../../../src/conformance/client/cases/all.ts";
import { CheckRun } from "../../../src/conformance/client/check-run.ts";
import { loadCodecs } from "../../../src/core/compression/index.ts";
import { withModelAdapter } from "./model/model-adapter.ts";

await loadCodecs();

// The model lacks some features and recoveries, so not every check passes.
test("each check plays its story to the end with the model client", async () => {
  const { signal } = new AbortController();
  const lines: string[] = [];
  for (const check of CLIENT_CHECKS) {
    const run = new CheckRun(check, { command: [], timeoutMs: 5000, signal });
    const { result, reason } = await withModelAdapter(() => run.run());
    lines.push(`${check.id}: ${result}${reason ? `. ${reason}` : ""}\n`);
  }
  await expect(lines.join("")).toMatchFileSnapshot("model-results.txt");
}, 60_000);
