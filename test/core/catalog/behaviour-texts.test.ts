// Texts for which the obvious wording, or the one in Kafka's schema, differs from what Kafka does.
import { expect, test } from "vitest";
import { kwire } from "../../cli/run.ts";

test.each([
  // Rule next-offset
  ["show Fetch 18", /last complete batch: its base offset plus its last offset delta plus 1/],
  // ClientMetricsConfigs.ALL_SUBSCRIBED_METRICS
  ["show GetTelemetrySubscriptions 0 --response --tree", /A single `?\*`? means all/],
  // FetchCollector
  ["errors UNKNOWN_SERVER_ERROR", /consumer logs a warning and fetches again/],
  // The recorded check behaviour/classic-group-errors/commit-from-outside
  ["errors UNKNOWN_MEMBER_ID", /without joining/],
])("`kwire %s` says what Kafka does", async (command, statement) => {
  const { stdout } = await kwire(command.split(" "));
  expect(stdout.replace(/\s+/g, " ")).toMatch(statement);
});
