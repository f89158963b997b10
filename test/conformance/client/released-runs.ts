// A released check must not change. The snapshots of these tests were recorded with the source of a release.
// If one differs, give the changed check a new ID and suite. Only update a snapshot for a new wording, or for a change of the model.
import { hash } from "node:crypto";
import { beforeAll, expect, test } from "vitest";
import { CLIENT_CHECKS } from "../../../src/conformance/client/cases/all.ts";
import type { ClientCheck } from "../../../src/conformance/client/check.ts";
import { CheckRun } from "../../../src/conformance/client/check-run.ts";
import { listLines } from "../../../src/conformance/client/transcript.ts";
import { loadCodecs } from "../../../src/core/compression/index.ts";
import { withModelAdapter } from "./model/model-adapter.ts";

/** The checks of release 0.6.0. */
export const RELEASED_CHECKS: ClientCheck[] = CLIENT_CHECKS.filter(({ suite = 1 }) => suite <= 2);

/** The checks that release 0.7.0 added. */
export const SUITE_3_CHECKS: ClientCheck[] = CLIENT_CHECKS.filter(({ suite }) => suite === 3);

/** Returns a short hash. The order of an object's keys doesn't count. */
export function digest(value: unknown): string {
  const normalize = (_: string, part: unknown): unknown => {
    if (typeof part === "bigint") return `${part}`;
    if (part instanceof Uint8Array) return [...part];
    return part?.constructor === Object
      ? Object.fromEntries(Object.entries(part).sort(([a], [b]) => (a < b ? -1 : 1)))
      : part;
  };
  return hash("sha1", JSON.stringify(value, normalize)).slice(0, 8);
}

/** Adds a test for each check, which compares the job, the exchanges and the result of the model client. */
export function testReleasedRuns(checks: readonly ClientCheck[]): void {
  beforeAll(() => loadCodecs());
  test.each(checks.map((check) => [check.id, check] as const))("%s", async (_, check) => {
    const { signal } = new AbortController();
    const run = new CheckRun(check, { command: [], timeoutMs: 5000, signal, keepsOutput: true });
    const { result, reason } = await withModelAdapter(() => run.run());
    const lines = listLines(run.transcript.calls);
    const exchanges = lines.map(({ time, text }) => `${time - lines[0]!.time} ${text}`);
    const { "job.json": job, "events.jsonl": events } = run.listFiles();
    const hashes = `job ${digest(JSON.parse(job!))}, exchanges ${digest(exchanges)}, events ${digest(events)}`;
    expect(`${hashes}: ${result}${reason ? `. ${reason}` : ""}`).toMatchSnapshot();
  });
}
