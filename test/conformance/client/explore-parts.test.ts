import { hash } from "node:crypto";
import { expect, test } from "vitest";
import type { CaseTrial } from "../../../src/conformance/client/explore/case-runner.ts";
import { Dice } from "../../../src/conformance/client/explore/dice.ts";
import { listIngredients, nameFinding } from "../../../src/conformance/client/explore/findings.ts";
import { generateCase } from "../../../src/conformance/client/explore/generate-case.ts";
import { shrinkCase } from "../../../src/conformance/client/explore/shrink-case.ts";
import { toTapRules } from "../../../src/conformance/client/explore/tap-rules.ts";
import { toCheck } from "../../../src/conformance/client/fault-cases/case-check.ts";
import { formatCase } from "../../../src/conformance/client/fault-cases/case-file.ts";
import { completeCase, WORKLOADS, type Workload } from "../../../src/conformance/client/fault-cases/fault-case.ts";

/** Returns a short hash. The order of an object's keys doesn't count. */
function digest(value: unknown): string {
  const sortKeys = (_: string, part: unknown): unknown =>
    part?.constructor === Object ? Object.fromEntries(Object.entries(part).sort(([a], [b]) => (a < b ? -1 : 1))) : part;
  return hash("sha1", JSON.stringify(value, sortKeys)).slice(0, 8);
}

// Users note a seed to repeat a run.
test.each(Object.keys(WORKLOADS) as Workload[])(
  "a seed gives the same %s cases and tap rules as before",
  (workload) => {
    const cases = Array.from({ length: 80 }, (_, seed) =>
      generateCase(
        new Dice(`${seed}`),
        workload,
        (feature) => feature !== ["pipelining", "short-timeouts", "bootstrap-list"][seed % 8],
      ),
    );
    const tapRules = cases.map(({ faults }) => toTapRules(faults));
    expect(`cases ${digest(cases)}, tap rules ${digest(tapRules)}`).toMatchSnapshot();
  },
);

const STALL = { result: "timeout", harm: "stalled" };

// Users put these IDs into their files of known failures.
test.each([
  ["explore/producer/stalled/no-fault", STALL, []],
  [
    "explore/producer/stalled/api-versions+produce",
    STALL,
    ["Produce times=1 truncate", "ApiVersions times=1 truncate", "Produce times=1 delay=1s"],
  ],
  ["explore/producer/stopped/silence", { result: "fail", harm: "stopped" }, ["Produce times=1 hang"]],
  [
    "explore/producer/stopped/retry-in-order",
    { result: "fail", harm: "stopped", ruleId: "retry-in-order" },
    ["Produce times=1 hang"],
  ],
  ["explore/producer/lost", { result: "fail", harm: "lost" }, ["Produce times=1 hang"]],
  ["explore/producer/note", { result: "note", judgement: { harm: "stalled" } }, []],
  ["explore/producer/note/stopped", { result: "note", judgement: { harm: "stopped" } }, []],
])("a finding is named %s", (id, outcome, faults) => {
  const faultCase = completeCase({ workload: "plain", faults });
  const result = { check: toCheck(faultCase), ruleId: "resume-after-fault", ...outcome };
  expect(nameFinding({ faultCase, result, run: { state: outcome } } as unknown as CaseTrial)).toBe(id);
});

test("a case's ingredients leave out counts, partitions, times and the default release", () => {
  const faults = ["Fetch topic=a partition=0 skip=1 times=1 delay=1s after", "Heartbeat times=2 error=NOT_COORDINATOR"];
  expect(listIngredients(completeCase({ workload: "classic", features: ["seek"], faults }))).toEqual([
    "classic",
    "seek",
    "Fetch delay after",
    "Heartbeat NOT_COORDINATOR before",
    "Heartbeat NOT_COORDINATOR before, lasting",
  ]);
  expect(listIngredients(completeCase({ workload: "plain", release: "3.9" }))).toEqual(["plain", "3.9"]);
});

test.each([
  ["Produce times=1 error=NOT_ENOUGH_REPLICAS", undefined],
  ["Produce skip=1 times=1 error=NOT_LEADER_OR_FOLLOWER", "Produce skip=1 times=1 error=NOT_LEADER_OR_FOLLOWER"],
  ["Produce times=1 error=REQUEST_TIMED_OUT after", "Produce times=1 error=REQUEST_TIMED_OUT after"],
  ["Fetch times=1 error=NOT_LEADER_OR_FOLLOWER", "Fetch times=1 error=NOT_LEADER_OR_FOLLOWER"],
  ["Fetch times=1 error=UNKNOWN_TOPIC_ID", undefined],
  ["Produce skip=1 times=1 error=REQUEST_TIMED_OUT before", undefined],
  [
    "Produce times=1 truncate; then Produce times=1 error=NOT_ENOUGH_REPLICAS",
    "Produce times=1 truncate; Produce times=1 error=NOT_ENOUGH_REPLICAS",
  ],
  ["Produce times=1 truncate; then Produce times=1 truncate; then Produce times=1 truncate", undefined],
  ["Produce topic=a partition=0 times=1 truncate; then Produce times=1 truncate", undefined],
  [
    "Produce skip=10 times=2 truncate; Produce skip=12 times=1 truncate",
    "Produce skip=10 times=2 truncate; Produce skip=10 times=1 truncate",
  ],
])("for `%s`, the tap gets `%s`", (lines, rules) => {
  expect(toTapRules(lines.split("; "))?.join("; ")).toBe(rules);
});

const LARGE = {
  release: "3.9",
  leaders: [3, 3, 3, 3],
  features: ["bootstrap-list", "short-timeouts"],
  faults: ["Metadata skip=10 for=1s disconnect"],
} as const;

test.each([
  ["plain", /short-timeouts.*disconnect/s, "release 4.4\nwith short-timeouts\nround a-1\nMetadata times=1 disconnect"],
  [
    "plain",
    /3 3 3 3.*a-1 a-1.*continue.*for=/s,
    "release 4.4\nleaders 3 3 3 3\nround a-1 a-1 continue\nMetadata for=1s disconnect",
  ],
  ["classic", /3\.9.*skip/s, "release 3.9\nround a-0 a-1 a-1 continue\nround b-0\nMetadata skip=10 times=1 disconnect"],
] as const)("a %s case that fails with %s keeps only that", async (workload, cause, smallest) => {
  const failing = completeCase({ workload, ...LARGE, rounds: ["a-0 a-1 a-1 continue", "b-0"] });
  const shrunk = await shrinkCase(failing, async (candidate) => cause.test(formatCase(candidate)));
  expect(formatCase(shrunk)).toBe(`kwire-case 1\nworkload ${workload}\n${smallest}\n`);
});

test("a smaller case that only fails now and then isn't taken", async () => {
  const failing = completeCase({ workload: "classic", faults: ["Metadata times=1 disconnect"] });
  const outcomes = [true, true, false];
  expect(await shrinkCase(failing, async () => outcomes.shift() ?? false)).toEqual(failing);
});
