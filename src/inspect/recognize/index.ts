/** Identifies unknown bytes, with what is wrong and how to correct it. Other text goes to `troubleshoot`. @module */

export type {
  Certainty,
  DecodedBytes,
  Expected,
  ExplainOptions,
  Explanation,
  Fix,
  Reading,
  Verdict,
  VerdictKind,
} from "../explanation/index.ts";
export { explain } from "./explain.ts";
export { applyFix } from "./fix.ts";
