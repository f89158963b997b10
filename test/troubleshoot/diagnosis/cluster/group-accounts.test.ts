import { describe, expect, test } from "vitest";
import { SEED } from "../../../random.ts";
import { Dice } from "../../ledger/simulation/dice.ts";
import { type Group, type Scope, watchGroups } from "./many-groups.ts";

const RUNS = 150;
const HEALTHY: Group = { id: "billing", type: "consumer", members: "assigned", topic: "orders", commits: ["orders"] };
const MOVED: Group = { ...HEALTHY, commits: ["orders", "refunds"] };

function generateGroup(id: string, dice: Dice): Group {
  const type = dice.pick(["classic", "consumer", "share", "streams", "connect"] as const);
  const members = dice.pick(["assigned", "assigned", "none", "idle", "rebalancing"] as const);
  const topic = dice.pick(["orders", "refunds"]);
  // kwire only asks for the offsets of a share group in its members' topics.
  const topics = { connect: [], share: members === "none" ? [] : [topic] }[type as string] ?? ["orders", "refunds"];
  const failures = ["description", "denial", "expiry", ...(type === "share" ? [] : ["offsets" as const])] as const;
  return {
    id,
    type,
    members,
    topic,
    commits: topics.filter(() => dice.chance(0.6)),
    failure: dice.chance(0.25) ? dice.pick(failures) : undefined,
    isLate: dice.chance(0.1),
  };
}

/** Whether the cluster's responses show that a group doesn't read topic `orders`. */
function isElsewhere({ type, members, topic, commits, failure }: Group): boolean {
  if (failure || commits.includes("orders")) return false;
  if (members === "none") return type !== "share";
  return topic !== "orders" && type !== "connect" && !(type === "classic" && members === "rebalancing");
}

/** Whether the responses show, for the whole watch, how a group keeps up in all its topics that are in scope. */
function isJudged({ members, topic, commits, failure, isLate }: Group, scope: Scope): boolean {
  if (failure || isLate || members === "rebalancing") return false;
  const inScope = commits.filter((name) => !scope.topic || name === scope.topic);
  return members === "none" ? inScope.length > 0 : inScope.join() === topic;
}

test.for<Scope>([{}, { topic: "orders" }])("with %j, each group is either judged or not checked", async (scope) => {
  for (let seed = SEED; seed < SEED + RUNS; seed++) {
    const dice = new Dice(seed);
    // A line names up to four groups.
    const groups = [HEALTHY, ...["a", "b", "c", "d"].map((id) => generateGroup(id, dice))];
    const { notChecked, flows, findings, result } = await watchGroups(groups, scope);
    for (const group of groups) {
      const place = `seed ${seed}: ${JSON.stringify(group)}`;
      const isPassed = isJudged(group, scope) || (scope.topic !== undefined && isElsewhere(group));
      const hasProblem = findings.some(
        ({ severity, subjects }) => severity === "problem" && subjects.includes(group.id),
      );
      // Only the partition of an idle member is a fault: nobody reads it.
      if (hasProblem) expect(group.members, place).toBe("idle");
      else expect(notChecked.join().includes(`\`${group.id}\``), place).toBe(!isPassed);
      if (isJudged(group, scope))
        expect(flows, place).toContainEqual(expect.objectContaining({ group: group.id, lag: expect.any(Number) }));
    }
    const hasFailed = groups.some(({ failure }) => failure === "description" || failure === "offsets");
    const hasProblems = findings.some(({ severity }) => severity === "problem");
    expect(result === "incomplete", `seed ${seed}`).toBe(hasFailed && !hasProblems);
  }
});

test.for<[Partial<Group>, string]>([
  [
    { type: "connect", commits: [] },
    "The lag of group `a`: the protocol is `connect`, and kwire only judges consumers.",
  ],
  [
    { type: "share", members: "none", commits: [] },
    "The lag of group `a`: no member shows which topics the group reads.",
  ],
  [{ type: "share", commits: [] }, "The lag of group `a`: no share coordinator returned an offset."],
  [{ members: "none", commits: [] }, "The lag of group `a`: no committed offsets are visible to this user."],
  [{ members: "none", commits: ["gone"] }, "The lag of group `a`: kwire has no end offset for any of its partitions."],
  [{ commits: [] }, "The lag of group `a`: nothing has been committed."],
  [{ type: "classic", members: "rebalancing", commits: [] }, "The lag of group `a`: a rebalance was in progress."],
  [{ members: "rebalancing" }, "Whether group `a` can keep up: a rebalance was in progress."],
  [{ isLate: true }, "Whether group `a` can keep up: kwire only got samples late in the watch."],
  [
    { failure: "expiry" },
    "The lag of group `a`: the coordinator responds with GROUP_ID_NOT_FOUND, as it does after a group has expired.",
  ],
])("a group with %j is a minor gap that says why", async ([traits, text]) => {
  const { notChecked, result } = await watchGroups([HEALTHY, { ...HEALTHY, id: "a", ...traits }]);
  expect(notChecked).toContainEqual(text);
  expect(result).not.toBe("incomplete");
});

describe("many groups", () => {
  const repeat = (length: number, traits: Partial<Group>): Group[] =>
    Array.from({ length }, (_, i) => ({ ...HEALTHY, id: `g${i}`, ...traits }));

  test("share a line for each reason", async () => {
    const { notChecked } = await watchGroups(repeat(200, { type: "share", members: "none", commits: [] }));
    expect(notChecked.filter((line) => line.includes("`g"))).toEqual([
      "The lag of groups `g0`, `g1`, `g2` and 197 more: no member shows which topics the group reads.",
    ]);
  });

  test("without members share a note for their offsets beyond the end", async () => {
    const { findings } = await watchGroups(repeat(30, { members: "none", offset: 5000 }), { topic: "orders" });
    expect(findings).toMatchObject([
      {
        severity: "note",
        summary: "Groups `g0`, `g1`, `g2` and 27 more have committed an offset beyond the end of partition `orders-0`",
        details: expect.arrayContaining(["Group `g0` is at offset 5,000 of partition `orders-0`, which ends at 600."]),
      },
    ]);
  });

  test("beyond the limit make the result incomplete", async () => {
    const groups = repeat(20_001, { failure: "silence" });
    const { notChecked, result } = await watchGroups(groups, {}, [0]);
    expect(notChecked.join()).toContain("There were too many groups to follow them all.");
    expect(result).toBe("incomplete");
  });
});

describe("a topic that no member subscribes to any more", () => {
  test.for<Scope>([{}, { group: "billing" }, { topic: "refunds" }])(
    "leaves the result clear with %j",
    async (scope) => {
      for (const type of ["classic", "consumer", "streams"] as const) {
        const { headline, findings, flows, notChecked } = await watchGroups([{ ...MOVED, type }], scope);
        expect(headline).toMatch(/^No problems found/);
        expect(findings).toEqual([]);
        expect(flows).toContainEqual(expect.objectContaining({ topic: "refunds", lag: 500, trend: null }));
        expect(notChecked.filter((line) => line.includes("`billing`"))).toEqual([
          "Whether group `billing` should still read topic `refunds`: offsets are committed there, but no member subscribes.",
        ]);
      }
    },
  );

  test("stays in the table of a named group, and an offset beyond its end is a note", async () => {
    const { findings, groupTables } = await watchGroups([{ ...MOVED, offset: 5000 }], { group: "billing" });
    expect(findings).toMatchObject([{ id: "wrong-commits", severity: "note" }]);
    expect(groupTables![0]!.partitions.map(({ name }) => name)).toEqual(["orders-0", "refunds-0"]);
  });

  test.for<[string, Partial<Group>]>([
    ["has no members", { members: "none" }],
    ["hides its subscriptions in a rebalance", { type: "classic", members: "rebalancing" }],
    ["still commits there", { speed: 1 }],
  ])("is judged if the group %s", async ([, traits]) => {
    const { headline, flows } = await watchGroups([{ ...MOVED, ...traits }]);
    expect(flows).toContainEqual(expect.objectContaining({ topic: "refunds", trend: "rising" }));
    expect(headline).not.toMatch(/^No problems found/);
  });

  test("leaves the result open if you name both it and the group", async () => {
    const resultFor = async (topic: string) => (await watchGroups([MOVED], { group: "billing", topic })).result;
    expect([await resultFor("orders"), await resultFor("refunds")]).toEqual(["clean", "unproven"]);
  });

  test("doesn't make a named group incomplete before its first commit in the new topic", async () => {
    const { notChecked, result } = await watchGroups([{ ...MOVED, commits: ["refunds"] }], { group: "billing" });
    expect(notChecked).toContain("The lag of group `billing`: nothing has been committed.");
    expect(result).not.toBe("incomplete");
  });
});
