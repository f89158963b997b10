import { RELEASED_CHECKS, testReleasedRuns } from "./released-runs.ts";

testReleasedRuns(
  RELEASED_CHECKS.filter(({ action, caseFile, suite }) => action === "consume" && !caseFile && suite === 2),
);
