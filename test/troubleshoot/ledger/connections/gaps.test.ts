import { expect, test } from "vitest";
import { type GapScope, Gaps, type MessageGap } from "../../../../src/troubleshoot/ledger/connections/gaps.ts";
import type { SeenClient } from "../../../../src/troubleshoot/ledger/index.ts";
import { range } from "../../diagnosis/script.ts";

const clientOf = (host: string, name: string): SeenClient => ({ key: `${host} ${name}`, host, name }) as SeenClient;
const [APP, NEIGHBOUR, STRANGER] = [clientOf("h", "app"), clientOf("h", "other"), clientOf("k", "app")];

function gapsOf(...changes: Partial<MessageGap>[]): Gaps {
  const gaps = new Gaps();
  for (const own of changes)
    gaps.add({ host: "h", client: APP, broker: "b", apis: ["Metadata", "Fetch"], from: 10, to: 12, ...own }, 100);
  return gaps;
}

test.for<[Partial<MessageGap>, GapScope, boolean]>([
  [{}, {}, true],
  [{}, { client: APP, broker: "b", work: "reads", from: 12, to: 20 }, true],
  [{}, { client: NEIGHBOUR }, false],
  [{}, { broker: "c" }, false],
  [{}, { work: "group" }, false],
  [{}, { from: 12.1 }, false],
  [{}, { to: 9.9 }, false],
  [{ apis: ["Metadata"] }, { work: "group" }, true],
  [{ apis: ["Heartbeat"] }, { work: "group" }, true],
  [{ apis: ["Produce"] }, { work: "writes" }, true],
  [{ client: undefined }, { client: NEIGHBOUR }, true],
  [{ client: undefined }, { client: STRANGER }, false],
])("a gap with %j is in the scope %j: %s", ([gap, scope, isIn]) => {
  expect(gapsOf(gap).has(scope)).toBe(isIn);
});

test("a time counts once, and only inside the scope", () => {
  const gaps = gapsOf({ from: 20, to: 25 }, {}, { from: 11, to: 14 }, { client: undefined, from: 13, to: 15 });
  expect([gaps.secondsIn({ client: APP }), gaps.secondsIn({ from: 14, to: 21 }), gaps.lastIn({})]).toEqual([10, 2, 25]);
});

test("too many gaps cover more time, and never less", () => {
  const gaps = gapsOf(...range(100).map((i) => ({ from: i * i, to: i * i + 0.5 })));
  expect(range(100).every((i) => gaps.has({ from: i * i, to: i * i }))).toBe(true);
  expect([gaps.has({ from: 2, to: 3 }), gaps.has({ from: 9700, to: 9800 })]).toEqual([true, false]);
});

test("with too many clients, a gap can be anywhere", () => {
  const gaps = gapsOf(...range(6000).map((i) => ({ client: clientOf("h", `c${i}`) })));
  expect(gaps.has({ client: STRANGER, broker: "c" })).toBe(true);
});
