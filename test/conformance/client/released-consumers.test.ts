import { RELEASED_CHECKS, testReleasedRuns } from "./released-runs.ts";

testReleasedRuns(
  RELEASED_CHECKS.filter(({ action, caseFile, suite = 1 }) => action === "consume" && !caseFile && suite === 1),
);
