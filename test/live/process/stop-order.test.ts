import { expect, test } from "vitest";
import type { RunningProcess } from "../../../src/live/process/descendants.ts";
import { StopOrder } from "../../../src/live/process/stop-order.ts";

const PATIENCE_MS = 100;

/** Returns processes from ID 1 on, each the parent of the next. */
function makeChain(...reactions: RunningProcess["sigterm"][]): RunningProcess[] {
  return reactions.map((sigterm, index) => ({ pid: index + 1, name: "", parent: index, group: 1, start: 0, sigterm }));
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

test("`timeout` gets no signal, and its child takes its turn", () => {
  const chain = makeChain("caught", "caught", "caught");
  chain[1]!.name = "timeout";
  const order = new StopOrder(chain, PATIENCE_MS);
  expect([0, 99, 100, 900].map((now) => order.takeDue(chain, now))).toEqual([[1], [], [3], []]);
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

/** Returns a wrapper, a shell, and the shell's two children 3 and 4. The first of them writes into the second. */
function makePipeline(writerReaction: RunningProcess["sigterm"], readerReaction: RunningProcess["sigterm"]) {
  const processes = makeChain("caught", "default", writerReaction, readerReaction);
  const [writer, reader] = [processes[2]!, processes[3]!];
  reader.parent = writer.parent;
  const order = new StopOrder(processes, 30_000, [{ writer, reader }]);
  order.takeDue(processes, 0);
  order.takeDue([writer, reader], 0);
  return { order, writer, reader };
}

test.each(["caught", "default"] as const)(
  "a writer (%s) and a reader with a handler get the signal together",
  (reaction) => {
    const { order, writer, reader } = makePipeline(reaction, "caught");
    expect([2999, 3000].map((now) => order.takeDue([writer, reader], now))).toEqual([[], [3, 4]]);
  },
);

test("a reader without a handler has time to pass on its writer's last lines", () => {
  const { order, writer, reader } = makePipeline("caught", "default");
  expect([2999, 3000, 9000].map((now) => order.takeDue([writer, reader], now))).toEqual([[], [3], []]);
  expect([9499, 9500].map((now) => order.takeDue([reader], now))).toEqual([[], [4]]);
});

test("a reader doesn't give its writer more time", () => {
  const { order, writer, reader } = makePipeline("caught", "default");
  expect(order.hasWaiting()).toBe(true);
  expect([3000, 33_000].map((now) => order.takeDue([writer, reader], now))).toEqual([[3], []]);
  expect(order.hasWaiting()).toBe(false);
});

test("a reader doesn't wait for a writer that ignores the signal", () => {
  const [writer, reader] = makeChain("ignored", "default") as [RunningProcess, RunningProcess];
  reader.parent = writer.parent;
  const order = new StopOrder([writer, reader], PATIENCE_MS, [{ writer, reader }]);
  expect(order.takeDue([writer, reader], 0)).toEqual([1, 2]);
});

test("a parent that reads from its child still comes first", () => {
  const chain = makeChain("caught", "caught");
  const order = new StopOrder(chain, PATIENCE_MS, [{ writer: chain[1]!, reader: chain[0]! }]);
  expect([0, 100].map((now) => order.takeDue(chain, now))).toEqual([[1], [2]]);
});

test("processes that read from each other both get the signal", () => {
  const [first, second] = makeChain("caught", "caught") as [RunningProcess, RunningProcess];
  second.parent = first.parent;
  const pipes = [
    { writer: second, reader: first },
    { writer: first, reader: second },
  ];
  const order = new StopOrder([first, second], PATIENCE_MS, pipes);
  expect([0, 1].flatMap((now) => order.takeDue([first, second], now))).toEqual([2, 1]);
});

test.each([
  { killedPid: 1, due: [2] },
  { killedPid: undefined, due: [] },
])("a child doesn't wait if the signal has killed the parent that read its log: %j", ({ killedPid, due }) => {
  const chain = makeChain("caught", "caught");
  const order = new StopOrder(chain, PATIENCE_MS, [{ writer: chain[1]!, reader: chain[0]! }]);
  order.takeDue(chain, 0);
  expect(order.takeDue(chain.slice(1), 1, killedPid)).toEqual(due);
});
