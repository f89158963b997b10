/** The protocol's rules: what a peer must do with the bytes, and which values break that. @module */

export { getRule, listApiRules, listNewRules, listRuleAreas, listRules } from "./all-rules.ts";
export { describeProof, findSourceUrl, getSourceRelease, isProvenOnKafka } from "./evidence.ts";
export { describeProtection, getProtections } from "./protections.ts";
export { formatApis, groupByRole, type ProtocolRule, type RuleArea, type RuleSummary, summarizeRule } from "./rule.ts";
export { groupByArea, groupByReader } from "./rule-groups.ts";
export { findRuleNotes, type RuleNote } from "./rule-notes.ts";
export { type AcknowledgementBatch, SHARE_CHECKS } from "./share-checks.ts";
export { TIMESTAMP_VERSIONS, TOPIC_NAME } from "./value-checks.ts";
