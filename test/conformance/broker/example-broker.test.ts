import { expect, test } from "vitest";
import { kwire } from "../../cli/run.ts";
import { startExample } from "../../live/client/brokers.ts";

/** If a broker gets these wrong, a timer decides when it responds, or with what. Then its results vary. */
const TIMED_CHECKS = [
  "classic-group-errors/stranger-joins",
  "rebalance-follower/follower-joins",
  "rebalance-timeout/ends-without-member",
  "waking/at-min-bytes",
  "new-subscription/sync-without-leader",
].map((id) => `behaviour/${id}`);

test("the example broker passes the checks whose failure would depend on timing", async () => {
  using broker = await startExample();
  const flags = ["--allow-changes", "--json", "--only", TIMED_CHECKS.join(",")];
  const { checks } = JSON.parse((await kwire(["test", "broker", broker.to, ...flags])).stdout);
  expect(checks).toMatchObject(TIMED_CHECKS.map((id) => ({ id, result: "pass" })));
});
