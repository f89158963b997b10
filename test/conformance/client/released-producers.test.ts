import { RELEASED_CHECKS, testReleasedRuns } from "./released-runs.ts";

testReleasedRuns(RELEASED_CHECKS.filter(({ action, caseFile }) => action === "produce" && !caseFile));
