// Which tests run when. `npm test` has the fast tier, `npm run test:all` adds the slow one, and `.ci/run` adds the rest.
import { globSync, readFileSync } from "node:fs";
import { join, relative, resolve, sep } from "node:path";
import { ROOT } from "../scripts/lib/repository.mjs";

/** `all` is the fast and the slow tier together. */
export type Tier = "fast" | "slow" | "all";

/** The tier that is running. */
export const TIER = (process.env.KWIRE_TIER ?? "all") as Tier;

/** These folders need a build, or programs such as Java and Chromium. */
export const CI_FOLDERS: readonly string[] = ["e2e"];

/** The slow tier. Add a file if it takes more than about three seconds, or make it a sweep with `sweep.ts`. */
export const SLOW_FILES: readonly string[] = [
  "test/troubleshoot/advice/directions.test.ts",
  "test/cli/capture-damage.test.ts",
  "test/cli/capture-records.test.ts",
  "test/cli/capture-upgrade.test.ts",
  "test/cli/commands.test.ts",
  "test/cli/completion.test.ts",
  "test/cli/diagnose-pipe.test.ts",
  "test/cli/examples.test.ts",
  "test/cli/json.test.ts",
  "test/cli/places.test.ts",
  "test/cli/process.test.ts",
  "test/cli/wrap.test.ts",
  "test/conformance/client/explore-run.test.ts",
  "test/core/codec/compile.test.ts",
  "test/core/compression/damaged.test.ts",
  "test/core/compression/fast-blocks.test.ts",
  "test/core/compression/kafka-verdicts.test.ts",
  "test/core/compression/short.test.ts",
  "test/core/payload/guess.test.ts",
  "test/core/protocol/api-versions-response.test.ts",
  "test/core/records/lazy-records.test.ts",
  "test/core/schema/json-reader.test.ts",
  "test/core/vectors/message-json.test.ts",
  "test/fuzz/captures.test.ts",
  "test/fuzz/fuzz.test.ts",
  "test/fuzz/payloads.test.ts",
  "test/generate/conformance.test.ts",
  "test/inspect/edit/edit.test.ts",
  "test/inspect/edit/every-edit.test.ts",
  "test/inspect/edit/open-broken.test.ts",
  "test/inspect/edit/secrets.test.ts",
  "test/inspect/input/input.test.ts",
  "test/inspect/page/often-mistaken.test.ts",
  "test/inspect/recognize/limits.test.ts",
  "test/inspect/recognize/verdicts.test.ts",
  "test/inspect/render/align.test.ts",
  "test/inspect/render/byte-diff.test.ts",
  "test/inspect/render/every-diff.test.ts",
  "test/troubleshoot/error-texts/reading.test.ts",
  "test/troubleshoot/error-texts/recorded-logs.test.ts",
  "test/troubleshoot/error-texts/secrets.test.ts",
  "test/conformance/client/bad-adapters.test.ts",
  "test/conformance/client/debugging.test.ts",
  "test/conformance/client/faults.test.ts",
  "test/conformance/codec/command.test.ts",
  "test/conformance/cluster/conformance.test.ts",
  "test/live/client/bootstrap.test.ts",
  "test/live/client/memory.test.ts",
  "test/live/client/send.test.ts",
  "test/live/client/trust.test.ts",
  "test/conformance/broker/conformance.test.ts",
  "test/conformance/broker/endings.test.ts",
  "test/troubleshoot/reach/oauth.test.ts",
  "test/live/record/blanked-batches.test.ts",
  "test/live/record/recording.test.ts",
  "test/live/registry/contexts.test.ts",
  "test/live/registry/patience.test.ts",
  "test/live/registry/registry.test.ts",
  "test/troubleshoot/tap/control.test.ts",
  "test/troubleshoot/tap/link.test.ts",
  "test/troubleshoot/tap/program.test.ts",
  "test/troubleshoot/tap/recent-exchanges.test.ts",
  "test/troubleshoot/tap/tap.test.ts",
  "test/troubleshoot/tap/views.test.ts",
  "test/troubleshoot/verdict/agreement.test.ts",
  "test/troubleshoot/verdict/random-runs.test.ts",
  "test/troubleshoot/verdict/verdict.test.ts",
  "test/manual.test.ts",
  "test/regular-expressions.test.ts",
  "test/releases/library.test.ts",
  "test/releases/results.test.ts",
  "test/scripts/install.test.ts",
  "test/site/listed-file.test.ts",
  "test/site/record-search.test.ts",
  "test/site/search.test.ts",
  "test/site/troubleshoot.test.ts",
  "test/traffic/analysis/production.test.ts",
  "test/traffic/analysis/read-capture.test.ts",
  "test/traffic/capture/capture-reader.test.ts",
  "test/troubleshoot/diagnosis/extent.test.ts",
  "test/troubleshoot/diagnosis/late-names.test.ts",
  "test/troubleshoot/diagnosis/lent-groups.test.ts",
  "test/troubleshoot/diagnosis/limits.test.ts",
  "test/troubleshoot/diagnosis/profiles/events.test.ts",
  "test/troubleshoot/diagnosis/profiles/partial.test.ts",
  "test/troubleshoot/diagnosis/profiles/recorded.test.ts",
  "test/troubleshoot/diagnosis/profiles/time.test.ts",
  "test/troubleshoot/diagnosis/real-apps.test.ts",
  "test/traffic/dissect/dissect-capture.test.ts",
  "test/traffic/dissect/fast-readers.test.ts",
  "test/traffic/dissect/late-names.test.ts",
  "test/traffic/dissect/partial-capture.test.ts",
  "test/troubleshoot/ledger/simulation.test.ts",
  "test/traffic/log/bad-input.test.ts",
  "test/traffic/log/verdicts.test.ts",
  "test/troubleshoot/story/recorded.test.ts",
  "test/traffic/tls/tls.test.ts",
];

/** Whether a path is in one of the {@link CI_FOLDERS}. */
export function isCiPath(path: string): boolean {
  const [first, second = ""] = relative(ROOT, resolve(ROOT, path)).split(sep);
  return CI_FOLDERS.includes(first === "test" ? second : first!);
}

/** Lists the test files of a tier. */
export function listTestFiles(tier: Tier): string[] {
  const paths = globSync("test/**/*.test.ts", { cwd: ROOT }).map((path) => path.replaceAll("\\", "/"));
  const isInTier = (path: string): boolean => tier === (SLOW_FILES.includes(path) ? "slow" : "fast");
  return paths.filter((path) => !isCiPath(path) && (tier === "all" || isInTier(path) || hasSweep(path))).sort();
}

/** Whether a file shares its cases between the tiers. */
export function hasSweep(path: string): boolean {
  return /^import .*\/sweep\.ts";$/m.test(readFileSync(join(ROOT, path), "utf8"));
}

/**
 * Whether a file needs a process of its own. The others share one, because importing takes longer than most tests.
 * A slow file gets one, and so does a file that mocks modules, or has a line such as `// @isolated: REASON`.
 */
export function needsIsolation(path: string): boolean {
  if (SLOW_FILES.includes(path)) return true;
  return /\bvi\.(?:mock|doMock|resetModules)\(|^\/\/ @isolated: /m.test(readFileSync(join(ROOT, path), "utf8"));
}
