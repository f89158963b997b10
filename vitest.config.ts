import { defineConfig } from "vitest/config";
import { INTERNAL_ALIASES } from "./scripts/lib/entry-points.ts";
import { listTestFiles, needsIsolation, TIER } from "./test/tiers.ts";

const files = listTestFiles(TIER);

function project(name: string, isolate: boolean) {
  return {
    resolve: { alias: INTERNAL_ALIASES },
    test: {
      name,
      isolate,
      include: files.filter((file) => needsIsolation(file) === isolate),
      // A busy machine takes its time.
      testTimeout: 180_000,
      hookTimeout: 180_000,
      // Many tests start the command from its source. This saves compiling it each time.
      env: { NODE_COMPILE_CACHE: `${import.meta.dirname}/.cache/compiled` },
    },
  };
}

// The fast and the slow tier, which need nothing but what is installed. The rest is in test/e2e/.
export default defineConfig({
  test: {
    // By default, one core would stay idle: on CI, that is half of them.
    maxWorkers: "100%",
    projects: [project("unit", false), project("isolated", true)],
  },
});
