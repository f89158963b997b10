import { join } from "node:path";
import { split } from "shlex";
import { expect, test } from "vitest";
import { PRODUCER, runBehindTap } from "./run-behind-tap.ts";

const PROGRAMS: Record<string, readonly string[]> = {
  producer: PRODUCER,
  admin: [join(import.meta.dirname, "admin.ts")],
  idle: ["-e", ""],
  failing: ["-e", "process.exit(9)"],
};

test.each([
  ["producer", "", "untested", 0],
  ["producer", "--scenario lost-responses", "failed", 3],
  ["producer", "--scenario leader-change", "unknown", 1],
  ["producer", "--scenario leader-change --expect 'count orders = 1'", "passed", 0],
  ["producer", "--scenario leader-change --trust orders", "passed", 0],
  ["producer", "--scenario lost-responses --trust orders", "failed", 3],
  ["producer", "--check true", "unknown", 1],
  ["producer", "--fault 'Produce error=MESSAGE_TOO_LARGE'", "failed", 3],
  ["producer", "--fault 'Produce error=REQUEST_TIMED_OUT times=1'", "failed", 3],
  ["producer", "--expect 'count orders >= 2' --expect 'each orders -> invoices by key'", "failed", 3],
  ["idle", "--scenario broker-restart --scenario flaky-network --scenario moved-coordinator", "failed", 3],
  ["failing", "--scenario leader-change", "failed", 9],
  ["admin", "--fault 'Metadata delay=1ms times=1'", "passed", 0],
  ["admin", "", "unknown", 1],
])("the program %s with the flags %j has the verdict %s, and exits with %i", async (program, flags, verdict, code) => {
  const run = await runBehindTap(split(flags), PROGRAMS[program]!);
  expect([run.report.verdict, run.code]).toEqual([verdict, code]);
});
