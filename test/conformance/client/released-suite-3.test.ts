import { expect, test } from "vitest";
import { digest, SUITE_3_CHECKS, testReleasedRuns } from "./released-runs.ts";

test("each check keeps its rule, story, features, cluster and case file", () => {
  expect(SUITE_3_CHECKS.map((check) => `${check.id}: ${digest(check)}`)).toMatchSnapshot();
});

// The model client takes no calls, so for those checks the snapshot only has the job and the first call.
testReleasedRuns(SUITE_3_CHECKS);
