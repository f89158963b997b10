import { spawnSync } from "node:child_process";
import { liveResults } from "./live-results.ts";
import { type Results, ZONE } from "./release.ts";
import { type Run, resultOf } from "./result.ts";
import { RESULT_LINES } from "./result-lines.ts";
import { verdictResults } from "./verdict-results.ts";

/** Returns what the command of a release gives. It leaves out stored lines, and those that the release can't run. */
export async function recordResults(main: string, stored: Results): Promise<Results> {
  let isOffered = true;
  const run: Run = async (args, input) => {
    const options = { input, encoding: "utf8", maxBuffer: 1e8, env: { ...process.env, TZ: ZONE } } as const;
    const { status, stdout, stderr } = spawnSync(process.execPath, [main, ...args], options);
    if (status === 2 && /unknown (?:option|command) '(?!no-such)/.test(stderr)) isOffered = false;
    return { code: status, stdout };
  };
  const lines: Results["lines"] = {};
  for (const line of RESULT_LINES) {
    if (line in stored.lines) continue;
    isOffered = true;
    const result = await resultOf(run, line);
    if (isOffered) lines[line] = result;
    else console.log(`Not in this release: ${line}`);
  }
  const tapHelp = (await run(["tap", "--help"], "")).stdout;
  const live = tapHelp.includes("--fault") ? await liveResults(main, run) : {};
  const verdicts = tapHelp.includes("--scenario") ? await verdictResults(main) : {};
  return { lines, live: { ...live, ...verdicts } };
}
