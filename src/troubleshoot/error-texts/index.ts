/** Finds the situations in a pasted error or a log. @module */

export { explainLog, hasStamps, isLog, LONG_TEXT, logExplanation, MAX_LOG_WITH_BYTES } from "./explain-log.ts";
export { explainText } from "./explain-text.ts";
export { mentionsKafka } from "./facts.ts";
export type { LogResult } from "./log-reader.ts";
