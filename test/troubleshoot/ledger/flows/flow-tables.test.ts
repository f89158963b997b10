import { describe, expect, test } from "vitest";
import type { CommandFilter } from "../../../../src/traffic/analysis/index.ts";
import type { Amount, PartitionFlow, ReaderFlow } from "../../../../src/troubleshoot/ledger/flows/flows.ts";
import {
  flowDelayText,
  flowRowsOf,
  legendOf,
  type SeenClient,
  selectFlows,
  topicFlowsOf,
} from "../../../../src/troubleshoot/ledger/index.ts";

const exact = (value: number): Amount => ({ value, isExact: true });
const partial = (value: number): Amount => ({ value, isExact: false });
const clients = (...names: string[]): SeenClient[] => names.map((name) => ({ name }) as SeenClient);

function reader(group: string | undefined, more: Partial<ReaderFlow> = {}): ReaderFlow {
  return {
    group,
    clients: clients("c"),
    fetched: exact(4),
    committed: undefined,
    lag: exact(1),
    delays: [],
    share: undefined,
    ...more,
  };
}

function flow(more: Partial<PartitionFlow> = {}): PartitionFlow {
  const counts = { confirmed: exact(1000), unconfirmed: exact(1), lost: exact(0), end: exact(5), bytes: 9 };
  return {
    topic: "orders",
    partition: 0,
    hasUnseenPeers: false,
    writers: clients("p"),
    ...counts,
    readers: [],
    followers: [],
    ...more,
  };
}

describe("the table of flows", () => {
  const group = [reader("g")];

  test.each<[string, PartitionFlow[], string[]]>([
    [
      "adds up the partitions of a topic",
      [flow({ readers: group }), flow({ readers: group })],
      ["orders|2,002|g|8|2|-"],
    ],
    ["has dashes without a reader", [flow()], ["orders|1,001|-|-|-|-"]],
    [
      "has a row for each group, and for each client without one",
      [flow({ readers: [reader("g"), reader(undefined), reader(undefined, { clients: clients("d") })] })],
      ["orders|1,001|g|4|1|-", "||(client c)|4|1|-", "||(client d)|4|1|-"],
    ],
    [
      "has a column for losses if there are any",
      [flow({ lost: exact(2), readers: [reader("g"), reader("h")] }), flow({ topic: "b" })],
      ["orders|1,001|2|g|4|1|-", "|||h|4|1|-", "b|1,001|0|-|-|-|-"],
    ],
    ["has a column for partial losses", [flow({ lost: partial(2) })], ["orders|1,001|2?|-|-|-|-"]],
    ["marks a sum with a partial number", [flow({ confirmed: partial(3) })], ["orders|4?|-|-|-|-"]],
    ["marks a sum that lacks a number", [flow({ confirmed: undefined })], ["orders|1?|-|-|-|-"]],
    [
      "has a dash if the rest is 0",
      [flow({ confirmed: undefined, unconfirmed: exact(0), lost: undefined })],
      ["orders|-|-|-|-|-"],
    ],
    [
      "marks all sums if the capture lacks a leader",
      [flow({ hasUnseenPeers: true, lost: exact(2), readers: group })],
      ["orders|1,001?|2?|g|4?|1?|-"],
    ],
    [
      "marks a group that lacks a partition with records",
      [flow({ readers: group }), flow({ readers: [reader("h")] })],
      ["orders|2,002|g|4?|1?|-", "||h|4?|1?|-"],
    ],
    [
      "doesn't mark a group that lacks an empty partition",
      [flow({ readers: group }), flow({ bytes: 0 })],
      ["orders|2,002|g|4|1|-"],
    ],
    [
      "doesn't mark a client without a group",
      [flow({ readers: [reader(undefined)] }), flow()],
      ["orders|2,002|(client c)|4|1|-"],
    ],
    [
      "leaves out a topic that only has offsets",
      [
        flow({
          writers: [],
          readers: [
            reader("g", { fetched: undefined, lag: exact(0) }),
            reader("h", { fetched: undefined, lag: undefined }),
          ],
        }),
      ],
      [],
    ],
    [
      "has a topic with only a lag",
      [flow({ writers: [], readers: [reader("g", { fetched: undefined })] })],
      ["orders|1,001|g|-|1|-"],
    ],
    ["has a topic of which one partition is in use", [flow({ writers: [] }), flow()], ["orders|2,002|-|-|-|-"]],
  ])("%s", (_, flows, rows) => {
    expect(flowRowsOf(topicFlowsOf(flows)).map((row) => Object.values(row).join("|"))).toEqual(rows);
  });

  test("has a dash for a lag that may be higher than 0, and JSON keeps the part that was seen", () => {
    const flows = topicFlowsOf([flow({ readers: [reader("g", { lag: partial(0) })] })]);
    expect(flowRowsOf(flows)).toMatchObject([{ lag: "-" }]);
    expect(legendOf(flows)).toBeUndefined();
    expect(flows).toMatchObject([{ lag: null, seen: { lag: 0 } }]);
  });

  test("explains a question mark in a number, but not one in a name", () => {
    const legend = (...flows: PartitionFlow[]): string | undefined => legendOf(topicFlowsOf(flows));
    expect(legend(flow(), flow({ topic: "b", confirmed: partial(3) }))).toBe(
      "? means that the capture, or your filter, leaves out a part of this number.",
    );
    expect(legend(flow({ topic: "a?", readers: [reader("g?")] }))).toBeUndefined();
  });
});

test.each([
  [999, "999 ms"],
  [1000, "1.0 s"],
])("a delay of %i ms is %s", (delayMs, text) => {
  expect(flowDelayText({ delayMs })).toBe(text);
});

test.each<[CommandFilter, string[]]>([
  [{}, ["orders-0 g,h,", "orders-1 ", "clicks-0 "]],
  [{ topic: ["clicks"] }, ["clicks-0 "]],
  [{ group: ["h"] }, ["orders-0 h", "orders-1 "]],
  [{ clientId: ["d"] }, ["orders-0 h", "orders-1 "]],
  [{ clientId: ["p"] }, ["orders-0 g,h,", "orders-1 "]],
  [{ clientId: ["q"] }, ["clicks-0 "]],
  [{ clientId: ["d"], group: ["g"] }, []],
])("the filter %j keeps %j", (filter, expected) => {
  const flows = [
    flow({ readers: [reader("g"), reader("h", { clients: clients("c", "d") }), reader(undefined)] }),
    flow({ partition: 1 }),
    flow({ topic: "clicks", writers: clients("q") }),
  ];
  const textOf = ({ topic, partition, readers }: PartitionFlow): string =>
    `${topic}-${partition} ${readers.map(({ group }) => group)}`;
  expect(selectFlows(flows, filter).map(textOf)).toEqual(expected);
});

test("only a row with a partial number has `seen`", () => {
  const rows = topicFlowsOf([flow(), flow({ topic: "b", lost: partial(2) })]);
  expect(rows.map(({ seen }) => seen)).toEqual([undefined, { lost: 2 }]);
});
