// `kwire explain` only shows the bytes of a message in JSON. It doesn't check them.
import { expect, test } from "vitest";
import { runPipeline } from "./pipeline.ts";
import { kwire } from "./run.ts";

test.each(["kwire encode Produce 9 --frame --print-json", "kwire show Produce 9 --preset recorded --json"])(
  "the output of %s isn't called a log, or valid",
  async (command) => {
    const { code, stdout } = await kwire(["explain", "--no-tree"], await runPipeline(command));
    expect([code, stdout]).toEqual([0, expect.stringMatching(/^Produce request v9, from JSON\n +kwire didn't check/)]);
    expect(stdout).not.toMatch(/Valid bytes|request log/);
  },
);

test("a line of a request log isn't called valid", async () => {
  const line = { requestHeader: { requestApiKey: 0, requestApiVersion: 9 }, request: { acks: 7 } };
  const { stdout } = await kwire(["explain", "--no-tree"], JSON.stringify(line));
  expect(stdout).toMatch(/^Produce request v9, from a request log\n.*doesn't include records/);
  expect(stdout).not.toContain("Valid bytes");
});
