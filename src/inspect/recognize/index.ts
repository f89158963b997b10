/** Identifies unknown bytes, numbers and log lines, with what is wrong and how to correct it. @module */

export { explain } from "./explain.ts";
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
} from "./explanation.ts";
export { applyFix } from "./fix.ts";
export { explainLog, hasStamps, isLog, LONG_TEXT, MAX_LOG_WITH_BYTES } from "./text/explain-log.ts";
