import { expect, test } from "vitest";
import { replyWithVerdict } from "../../../src/cli/commands/tap/page-verdict.ts";

test("the page gets the warnings of a verdict that has passed", async () => {
  const judgement = { verdict: "passed", basis: "log", warnings: ["It is only met without them."], findings: [] };
  const verdicts = { latest: { number: 1, lastExchange: 0, report: { faults: [] }, judgement } };
  const source = { verdicts, tap: { rules: [], removedRules: [] }, recent: { last: 0 } } as never;
  const [, reply] = await replyWithVerdict(source, "GET", new URLSearchParams());
  expect(reply).toMatchObject({ shown: { warnings: ["Warning: It is only met without them."] } });
});
