import { SLOW_FILES, type Tier } from "../../test/tiers.ts";

/** Source that gets mutants, and the tests that should catch them. Paths start at the root, and may be globs. */
export interface Target {
  sources: string[];
  /** The tests that catch the most in the least time come first. */
  tests: string[];
  /** Test files that the run skips. */
  leftOut: readonly string[];
  /** Chooses the cases of a sweep. */
  tier: Tier;
}

/** The choices of `--target`. */
export const TARGETS: Readonly<Record<string, Target>> = {
  ledger: {
    sources: ["src/traffic/ledger", "src/live/verdict"],
    tests: [
      "test/traffic/ledger",
      "test/traffic/story",
      "test/live/verdict",
      "test/traffic/diagnosis/checks",
      "test/traffic/diagnosis",
    ],
    // These read the captures of `golden.test.ts` many more times.
    leftOut: ["test/traffic/diagnosis/{healthy,incidents}.test.ts"],
    tier: "all",
  },
  conformance: {
    sources: [
      "src/conformance/client/{check-run,check-state,consumer-*,contract,deliveries,job-records,judge-*}.ts",
      "src/conformance/client/{producer-check,record-content,request-flaws,transcript}.ts",
      "src/conformance/codec/{differences,foreign-value,reply-judge,weigh-difference}.ts",
      "src/conformance/broker/{judge.ts,relations}",
      "src/conformance/cluster",
    ],
    tests: ["test/conformance/cluster", "test/conformance/client", "test/conformance/codec", "test/conformance/broker"],
    leftOut: SLOW_FILES,
    tier: "fast",
  },
};
