/** Identifies unknown bytes, with what is wrong and how to correct it. @module */

export type * from "../explanation/index.ts";
export { findFraming } from "./compare-framings.ts";
export { decodingFaults } from "./decode-reading.ts";
export { beginsOwnJson, explainJson, JSON_FORMAT } from "./explain-json.ts";
export { explainPieces } from "./explain-pieces.ts";
export { countMistakes, numberFaults } from "./fault-lines.ts";
export { isFromNewerKafka } from "./faults.ts";
export { findMistakes, type MistakeReport } from "./find-mistakes.ts";
export { applyFix } from "./fix.ts";
export { foreignVerdict } from "./foreign.ts";
export { recognizeScramText } from "./format-answers.ts";
export { describeFraming, nameAssumedFraming } from "./framing.ts";
export { describeUncheckedMember } from "./member-mistakes.ts";
export { type MistakeAnswer, toMistakeAnswer } from "./mistake-answer.ts";
export { addPayloads } from "./payloads.ts";
export { findRecordedVersion } from "./recorded-versions.ts";
export {
  areMessagesIntact,
  areMessagesValid,
  describeGuess,
  describeRemoval,
  describeRemovedVersion,
  listMessageVerdicts,
} from "./validity.ts";
