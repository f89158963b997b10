import { vi } from "vitest";
import { AdapterReport } from "../../../src/conformance/shared/index.ts";
import { loadCodecs } from "../../../src/core/compression/index.ts";
import { withModelAdapter } from "../../conformance/client/model/model-adapter.ts";
import { kwire, type Run, type RunOptions } from "../run.ts";

const PROGRESS = /^\d+ of \d+ checks, .*\n/gm;

/** Runs `kwire test client` with the model client. The words after `--` are its quirks. */
export async function checkModel(words: string, options: RunOptions = {}): Promise<Run> {
  await loadCodecs();
  const { run } = AdapterReport.prototype;
  const spy = vi.spyOn(AdapterReport.prototype, "run").mockImplementation(function (
    this: AdapterReport<never>,
    signal,
  ) {
    return withModelAdapter(() => run.call(this, signal));
  });
  try {
    const { stderr, ...rest } = await kwire(["test", "client", ...words.split(" ")], "", options);
    return { ...rest, stderr: stderr.replaceAll(PROGRESS, "") };
  } finally {
    spy.mockRestore();
  }
}

/** Writes a run as a terminal shows it, with its exit code. */
export function formatRun({ stdout, stderr, code }: Run, folder = "FOLDER"): string {
  return `${stderr}${stdout}[exit code ${code}]\n`.replaceAll(folder, "FOLDER");
}
