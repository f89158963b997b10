/** The problems that kwire has found in client libraries, with their conditions and remedies. @module */

export type { ConfirmedProblemId } from "./advice-data.ts";
export type { KnownLibrary, KnownProblem, UpstreamThread } from "./known-problem.ts";
export { findKnownLibrary, listKnownLibraries, listLibraryNames } from "./libraries.ts";
export { getProblemAdvice, pointToProblem } from "./problem-advice.ts";
export { describeChecks, describeReleases, describeRemedies, describeWrappers, labelThread } from "./problem-text.ts";
