import { expect, test } from "vitest";
import { listSeries } from "../../../src/conformance/broker/checks/all.ts";
import { planRun } from "../../../src/conformance/broker/model/plan.ts";
import { takeTurns } from "../../../src/conformance/broker/series/take-turns.ts";
import { compilePatterns } from "../../../src/conformance/shared/index.ts";

/** Returns the names of the steps that run. Those that aren't reported are in brackets. */
function listSteps(...only: string[]): string[] {
  return planRun(listSeries({ errorCode: 0, apiKeys: [] }), compilePatterns(only))
    .flat()
    .map(({ series, reported }) =>
      series.steps.map((step) => (reported.has(step) ? step.name : `(${step.name})`)).join(" "),
    );
}

test("invalid requests run last, after the steps that they need", () => {
  expect(listSteps("manners/unknown-api-key", "behaviour/settings", "*/request-before-handshake")).toEqual([
    "set describe",
    "request-before-handshake",
    "(set) (describe) invalid-value",
    "unknown-api-key",
  ]);
});

test("a series that waits begins first", () => {
  expect(listSteps("manners/pipelining", "behaviour/session-timeout-static")).toEqual([
    "join sync removed",
    "pipelining",
  ]);
});

test("others work during a pause, and the end of the run ends it", async () => {
  const events: string[] = [];
  async function* work(name: string, pauseMs: number) {
    events.push(`${name} starts`);
    yield pauseMs;
    events.push(`${name} ends`);
  }
  await takeTurns([work("slow", 1e9), work("quick", 1)], () => events.length === 3);
  expect(events).toEqual(["slow starts", "quick starts", "quick ends", "slow ends"]);
});
