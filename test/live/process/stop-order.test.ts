import { expect, test } from "vitest";
import type { RunningProcess } from "../../../src/live/process/descendants.ts";
import { StopOrder } from "../../../src/live/process/stop-order.ts";

const PATIENCE_MS = 100;

/** Returns processes from ID 1 on, each the parent of the next. */
function makeChain(...reactions: RunningProcess["sigterm"][]): RunningProcess[] {
  return reactions.map((sigterm, index) => ({ pid: index + 1, parent: index, group: 1, start: 0, sigterm }));
}

test("each parent gets its time to stop its children, and no process gets two signals", () => {
  const chain = makeChain("caught", "caught", "caught");
  const order = new StopOrder(chain, PATIENCE_MS);
  expect([0, 99, 100, 199, 200, 900].map((now) => order.takeDue(chain, now))).toEqual([[1], [], [2], [], [3], []]);
});

test("a parent that ignores the signal gets no time", () => {
  const chain = makeChain("ignored", "caught");
  expect(new StopOrder(chain, PATIENCE_MS).takeDue(chain, 0)).toEqual([1, 2]);
});

test.each([
  { parent: "default", child: "caught", killedPid: undefined, due: [[2], [], []] },
  { parent: "caught", child: "default", killedPid: undefined, due: [[2], [], []] },
  { parent: "caught", child: "caught", killedPid: 1, due: [[], [2], []] },
  { parent: "caught", child: "caught", killedPid: undefined, due: [[], [], [2]] },
] as const)("an orphan only waits if it may be stopping: %j", ({ parent, child, killedPid, due }) => {
  const chain = makeChain(parent, child);
  const order = new StopOrder(chain, 30_000);
  order.takeDue(chain, 0);
  expect([1, 3000, 30_000].map((now) => order.takeDue(chain.slice(1), now, killedPid))).toEqual(due);
});

test("a child that has used up its handler gets no signal, and neither does a new process", () => {
  const chain = makeChain("caught", "caught");
  const order = new StopOrder(chain, PATIENCE_MS);
  order.takeDue(chain, 0);
  expect([500, 900].flatMap((now) => order.takeDue(makeChain("caught", "default", "default"), now))).toEqual([]);
});
