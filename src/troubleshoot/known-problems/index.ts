/** The defaults of client libraries, and the problems that kwire has found in them, with their remedies. @module */

export type { ConfirmedProblemId } from "./advice-data.ts";
export { DEFAULT_LABELS, describeDefault, describeDefaultEvidence, summarizeDefaults } from "./default-text.ts";
export type { KnownLibrary, KnownProblem, LibraryDefault, UpstreamThread } from "./known-problem.ts";
export { findKnownLibrary, listKnownLibraries, listLibraryNames } from "./libraries.ts";
export { getProblemAdvice, pointToProblem } from "./problem-advice.ts";
export {
  CONDITIONS_NOTE,
  describeChecks,
  describeReleases,
  describeRemedies,
  describeWrapperFinding,
  describeWrappers,
  FAULTS_NOTE,
  findBestRemedy,
  labelThread,
  NO_WRAPPER_REMEDY,
  nameLibrary,
  REVIEW_NOTE,
} from "./problem-text.ts";
export { applyWrapper, listWrappers } from "./wrappers.ts";
