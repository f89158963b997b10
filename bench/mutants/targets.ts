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
    sources: ["src/troubleshoot/ledger", "src/troubleshoot/verdict"],
    tests: [
      "test/troubleshoot/ledger",
      "test/troubleshoot/story",
      "test/troubleshoot/verdict",
      "test/troubleshoot/diagnosis/checks",
      "test/troubleshoot/diagnosis",
    ],
    // These read the captures of `golden.test.ts` many more times.
    leftOut: ["test/troubleshoot/diagnosis/{healthy,incidents}.test.ts"],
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
