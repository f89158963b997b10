import { expect, test } from "vitest";
import { MAX_SEARCHES, SearchQuota } from "../../../src/inspect/malformed/index.ts";

test("thousands of failures get one search for each of the first causes", () => {
  const countSearches = (causeCount: number): number => {
    const quota = new SearchQuota();
    return Array.from({ length: 5000 }, (_, i) => `${i % causeCount}`).filter((cause) => quota.take(cause)).length;
  };
  expect([1, 3, 5000].map(countSearches)).toEqual([1, 3, MAX_SEARCHES]);
});
