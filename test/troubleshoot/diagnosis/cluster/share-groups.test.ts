import { describe, expect, test, vi } from "vitest";
import { ProbeFacts } from "../../../../src/troubleshoot/ledger/probe/probe-facts.ts";
import { type Group, type Scope, watchGroups } from "./many-groups.ts";

const JOBS: Group = { id: "jobs", type: "share", members: "assigned", topic: "orders", commits: ["orders"] };
const NAMED: Scope = { group: "jobs", topic: "orders" };
const TIMES = [0, 7.5, 15];
const LONG_TIMES = [0, 35, 70];

/** Adds what a probe reads at an offset of each partition: `next` is the first record from there on. */
function addRecords(
  offset: number,
  next: number,
  odd?: { offset: number; form: string; usual: string; usualCount: number },
): Disposable {
  const { add } = ProbeFacts.prototype;
  const forms = { topic: "orders", partition: 0, offset, next, timestamp: 700, time: 1000, exchange: 1, odd };
  return vi.spyOn(ProbeFacts.prototype, "add").mockImplementation(function (this: ProbeFacts, exchange) {
    add.call(this, exchange);
    for (const partition of this.groups.all.get("jobs")?.offsets.keys() ?? [])
      this.records.at(partition, offset, () => forms);
  });
}

describe("a partition without a stored offset", () => {
  const stopped: Group = {
    ...JOBS,
    members: "none",
    shares: [
      [0, 10],
      [10, 0],
      [-1, -1],
    ],
  };

  test.for<[Scope, string]>([
    [NAMED, "incomplete"],
    [{ topic: "orders" }, "unproven"],
    [{}, "unproven"],
  ])("isn't checked with %j", async ([scope, expected]) => {
    const { result, notChecked } = await watchGroups([stopped], scope, TIMES, { ends: [10, 10, 10] });
    expect(result).toBe(expected);
    expect(notChecked.join()).toContain("group `jobs`: in partition `orders-2`, the share group has stored no offset");
  });

  test("is in the table, and leaves the result clean if it's empty", async () => {
    const { result, groupTables } = await watchGroups([stopped], NAMED, TIMES, { ends: [10, 10, 0] });
    expect(result).toBe("clean");
    expect(groupTables![0]!.partitions.map(({ lag }) => lag)).toEqual([0, 0, undefined]);
  });

  test("isn't checked if its coordinator fails", async () => {
    const group: Group = { ...JOBS, shares: [[10, 0], null] };
    const { result, notChecked } = await watchGroups([group], NAMED, TIMES, { ends: [10, 10] });
    expect(result).toBe("incomplete");
    expect(notChecked.join()).toContain("in partition `orders-1`, no share coordinator returned an offset.");
  });

  test("of a new group points to where the group starts, and not to ACLs", async () => {
    const { result, notChecked } = await watchGroups([{ ...JOBS, shares: [[-1, -1]] }], NAMED, TIMES, { ends: [10] });
    expect(result).toBe("incomplete");
    expect(notChecked.join()).toMatch(/stored no offset yet.*starts at the end.*share\.auto\.offset\.reset/);
    expect(notChecked.join()).not.toContain("visible");
  });
});

describe("a lag of 1", () => {
  const watch = (traits: Partial<Group>) => watchGroups([{ ...JOBS, ...traits }], NAMED, LONG_TIMES, { ends: [10] });

  test("is a problem if the group has acknowledged later records", async () => {
    using _records = addRecords(9, 9);
    expect((await watch({ shares: [[3, 6]] })).findings).toMatchObject([{ id: "stale-commits", severity: "problem" }]);
  });

  test("gets the note of a group without members", async () => {
    const { findings } = await watch({ members: "none", shares: [[0, 9]] });
    expect(findings).toMatchObject([{ id: "no-members", severity: "note" }]);
  });

  test("stays open if the log ends with a marker, and an earlier record may wait", async () => {
    using _records = addRecords(9, 10);
    const { result, findings } = await watch({ shares: [[3, 6]] });
    expect(result).toBe("unproven");
    expect(findings[0]!.details.join()).toContain("It may only count transaction markers");
  });

  test("is taken for a marker if only the last offset is open", async () => {
    expect((await watch({ shares: [[9, 0]] })).result).toBe("clean");
  });
});

test.for([
  [[20, 0], "stuck-consumer"],
  [[10, 10], "stale-commits"],
] as const)("with the start and count %j, a broken record at offset 20 gives %s", async ([share, id]) => {
  using _records = addRecords(20, 20, { offset: 20, form: "binary", usual: "JSON", usualCount: 20 });
  const { findings } = await watchGroups([{ ...JOBS, shares: [[...share]] }], NAMED, LONG_TIMES, { ends: [60] });
  expect(findings[0]!.id).toBe(id);
});

test.for([TIMES, LONG_TIMES].map((times) => ({ times })))(
  "a hung group is described as a share group, after $times s",
  async ({ times }) => {
    using _records = addRecords(20, 20);
    const { findings, groupTables } = await watchGroups([{ ...JOBS, shares: [[10, 10]] }], NAMED, times, {
      ends: [60],
    });
    const { summary, details, fix } = findings[0]!;
    const text = [summary, ...details, fix].join(" ");
    expect(text).toMatch(/^Share group `jobs` .*acknowledg.* lock/);
    expect(text).toContain("between offset 10 and offset 20 of partition `orders-0`");
    expect(text).toContain("the record at offset 20 of partition `orders-0` is");
    expect(text).not.toContain("commit");
    expect(groupTables![0]!.partitions).toMatchObject([{ lag: 40, sharers: [0] }]);
  },
);
