import { describe, expect, test } from "vitest";
import { type Group, type Scope, watchGroups } from "./many-groups.ts";

const JOBS: Group = { id: "jobs", type: "share", members: "assigned", topic: "orders", commits: ["orders"] };
const NAMED: Scope = { group: "jobs", topic: "orders" };
const TIMES = [0, 7.5, 15];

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
