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
  expect(chain.map((entry) => order.hasSignalled(entry))).toEqual([true, false, true]);
});

test("a program that is only called `timeout` gets the signal once it has no child", () => {
  const chain = makeChain("caught", "default");
  chain[0]!.name = "timeout";
  const alone = chain.slice(0, 1);
  expect(new StopOrder(alone, PATIENCE_MS).takeDue(alone, 0)).toEqual([1]);
  const order = new StopOrder(chain, 30_000);
  expect(order.takeDue(chain, 0)).toEqual([2]);
  expect([499, 500].map((now) => order.takeDue(alone, now))).toEqual([[], [1]]);
});

test("the last process of a long chain has as much time to close as the first", () => {
  const chain = makeChain("caught", "caught", "caught", "caught");
  const order = new StopOrder(chain, PATIENCE_MS);
  const steps = [0, 100, 200, 300, 399, 400].map((now) => [order.takeDue(chain, now), order.isOver(now)]);
  expect(steps.flat(2)).toEqual([1, false, 2, false, 3, false, 4, false, false, true]);
});

test("a child that exits doesn't give its parent more time, but its own child gets its turn", () => {
  const chain = makeChain("caught", "caught", "caught");
  const isOverAfter = (processes: RunningProcess[]): boolean => {
    const order = new StopOrder(processes, PATIENCE_MS);
    const others = processes.filter(({ pid }) => pid !== 2);
    order.takeDue(processes, 0);
    order.takeDue(others, 50);
    order.takeDue(others, 100);
    return order.isOver(100);
  };
  expect([chain.slice(0, 2), chain].map(isOverAfter)).toEqual([true, false]);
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
  const later = makeChain("caught", "default", "default");
  expect(later.map((entry) => order.hasSignalled(entry))).toEqual([true, true, false]);
  expect(order.hasSignalled({ ...later[1]!, name: "another program" })).toBe(false);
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
  expect([3000, 33_000].map((now) => order.takeDue([writer, reader], now))).toEqual([[3], []]);
  expect([32_999, 33_000].map((now) => order.isOver(now))).toEqual([false, true]);
  expect([writer, reader].map((entry) => order.hasSignalled(entry))).toEqual([true, false]);
});

test("a reader doesn't wait longer for its script than any other child, but does for a service", () => {
  const [script, reader, service] = makeChain("caught", "default", "default");
  service!.parent = script!.pid;
  const takeTurns = (processes: RunningProcess[]) => {
    const order = new StopOrder(processes, PATIENCE_MS, [{ writer: script!, reader: reader! }]);
    return [0, 99, 100].map((now) => order.takeDue([script!, reader!], now));
  };
  expect(takeTurns([script!, reader!, service!])).toEqual([[1], [], [2]]);
  expect(takeTurns([script!, reader!])).toEqual([[1], [], []]);
});

test("a process that loses its handler through exec still gets the signal", () => {
  const chain = makeChain("caught", "caught");
  const order = new StopOrder(chain, PATIENCE_MS);
  const later = [chain[0]!, { ...chain[1]!, name: "sleep", sigterm: "default" as const }];
  expect([0, 100].map((now) => order.takeDue(later, now))).toEqual([[1], [2]]);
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
