import { expect, test } from "vitest";
import type { CaseRunner, CaseTrial } from "../../../src/conformance/client/explore/case-runner.ts";
import { Dice } from "../../../src/conformance/client/explore/dice.ts";
import { generateCase } from "../../../src/conformance/client/explore/generate-case.ts";
import { shrinkCase } from "../../../src/conformance/client/explore/shrink-case.ts";
import { toTapRules } from "../../../src/conformance/client/explore/tap-rules.ts";
import { AlarmTriage } from "../../../src/conformance/client/explore/triage.ts";
import { toCheck } from "../../../src/conformance/client/fault-cases/case-check.ts";
import { formatCase, parseCase } from "../../../src/conformance/client/fault-cases/case-file.ts";
import {
  completeCase,
  type FaultCase,
  WORKLOADS,
  type Workload,
} from "../../../src/conformance/client/fault-cases/fault-case.ts";
import type { ClientResult } from "../../../src/conformance/client/index.ts";
import { CLUSTER_FAULT_KINDS, parseFault } from "../../../src/conformance/cluster/index.ts";
import { parseRule } from "../../../src/live/faults/parse-rule.ts";

const generateMany = (hasFeatures: boolean, length = 300) =>
  Array.from({ length }, (_, seed) =>
    generateCase(new Dice(`${seed}`), Object.keys(WORKLOADS)[seed % 5] as Workload, () => hasFeatures),
  );

test("generated cases depend only on the seed, are valid files, and have every kind of fault", () => {
  const cases = generateMany(true);
  expect(cases.map((faultCase) => parseCase(formatCase(faultCase).split("\n"), "f"))).toEqual(generateMany(true));
  const words = generateMany(true, 300).flatMap(({ faults }) => faults.map((line) => parseFault(line).word));
  expect(new Set(words)).toEqual(new Set(Object.keys(CLUSTER_FAULT_KINDS)));
  for (const rule of cases.flatMap(({ faults }) => toTapRules(faults) ?? [])) expect(parseRule(rule).times).toBe(1);
});

test("an adapter without optional features gets cases that need none", () => {
  for (const faultCase of generateMany(false)) expect(toCheck(faultCase).needs).toEqual(WORKLOADS[faultCase.workload]);
});

test("shrinking keeps only what the failure needs", async () => {
  const failing = completeCase({
    workload: "idempotent",
    release: "3.9",
    leaders: [3, 3, 3, 3],
    features: ["bootstrap-list"],
    rounds: ["a-0 b-0 b-0 continue", "a-1", "b-0 b-1", "b-0"],
    faults: [
      "Metadata times=1 disconnect",
      "then Produce skip=2 for=1s truncate",
      "then Produce times=1 move-leader",
      "Produce times=1 hang",
    ],
  });
  const fails = async (candidate: FaultCase) =>
    /3\.9.*b-0.*\n.*b-0.*truncate.*move-leader/s.test(formatCase(candidate));
  expect(formatCase(await shrinkCase(failing, fails))).toBe(
    "kwire-case 1\nworkload idempotent\nrelease 3.9\nround b-0\nround b-0\nProduce times=1 truncate\nthen Produce times=1 move-leader\n",
  );
});

test.each([
  [
    "Produce skip=1 times=1 truncate; then Produce times=1 delay=1s",
    "Produce skip=1 times=1 truncate; Produce skip=1 times=1 hold=1s",
  ],
  [
    "Produce times=1 truncate; Produce skip=2 times=1 delay=1s",
    "Produce times=1 truncate; Produce skip=1 times=1 hold=1s",
  ],
  ["Produce times=1 truncate; Produce times=1 delay=1s", undefined],
  ["Produce times=1 truncate; then Metadata times=1 delay=1s", undefined],
  ["Produce times=1 move-leader", undefined],
  ["Produce times=1 error=NOT_LEADER_OR_FOLLOWER after", undefined],
  ["Produce for=1s truncate", undefined],
])("the tap's rules for %s", (lines, rules) => {
  expect(toTapRules(lines.split("; "))?.join("; ")).toBe(rules);
});

const STALL = { result: "timeout", harm: "stalled" } as const;
const LOSS = { result: "fail", harm: "lost", ruleId: "deliver-in-order" } as const;
const [AT_OFFSET_FETCH, AT_HEARTBEAT, HARMLESS] = [
  "OffsetFetch times=1 move-coordinator",
  "Heartbeat times=1 disconnect",
  "Fetch times=1 delay=1s",
] as const;
const withFaults = (...faults: string[]) => completeCase({ workload: "classic", faults });

/** Gives the triage some alarms, and a client whose later runs `behave` decides. */
async function triageAlarms(
  symptom: Partial<ClientResult>,
  alarms: string[][],
  behave: (faults: readonly string[], timeoutMs: number) => boolean | typeof LOSS,
  knownId = "",
) {
  const makeTrial = (faultCase: FaultCase, fails: boolean | object = true) =>
    ({
      faultCase,
      result: {
        check: toCheck(faultCase),
        ruleId: "resume-after-fault",
        result: "pass",
        ...(fails === true ? symptom : fails),
      },
    }) as CaseTrial;
  const runner = {
    run: async (faultCase: FaultCase, timeoutMs: number) => makeTrial(faultCase, behave(faultCase.faults, timeoutMs)),
  };
  const reported: string[] = [];
  const triage = new AlarmTriage({ ...runner, runAlone: runner.run } as CaseRunner, {
    alarmMs: 12_000,
    stallMs: 90_000,
    isKnown: (id) => id === knownId,
    onFailure: ({ id }) => reported.push(id),
    onError: (error) => reported.push(`${error}`),
  });
  for (const faults of alarms) triage.add(makeTrial(withFaults(...faults)));
  await triage.finish();
  await triage.confirmStops();
  return { triage, reported, findings: [...triage.findings.values()] };
}

test("each stall is one finding, and one doesn't hide another", async () => {
  const alarms = [
    [HARMLESS, AT_OFFSET_FETCH],
    [AT_OFFSET_FETCH, HARMLESS],
    [AT_OFFSET_FETCH, AT_HEARTBEAT],
  ];
  const { triage, reported, findings } = await triageAlarms(STALL, alarms, (faults) =>
    faults.some((line) => line !== HARMLESS),
  );
  expect(reported).toEqual(["explore/consumer/stalled/offset-fetch", "explore/consumer/stalled/heartbeat"]);
  expect(findings[0]).toMatchObject({
    caseCount: 2,
    doubt: undefined,
    replays: { failed: 5 },
    trial: { faultCase: { faults: [AT_OFFSET_FETCH] } },
  });
  expect([triage.isExplained(withFaults(HARMLESS, AT_HEARTBEAT)), triage.isExplained(withFaults(HARMLESS))]).toEqual([
    true,
    false,
  ]);
});

test.each([
  ["doesn't repeat", () => false, "in two more runs"],
  [
    "ends with more patience",
    (faults: readonly string[], timeoutMs: number) => faults.length > 0 && timeoutMs < 60_000,
    "when it ran alone",
  ],
])("a stall that %s is unconfirmed", async (_, behave, doubt) => {
  expect(await triageAlarms(STALL, [[HARMLESS]], behave)).toMatchObject({
    reported: [],
    findings: [{ doubt: expect.stringContaining(doubt) }],
  });
});

test("a loss counts even if it never repeats", async () => {
  expect(await triageAlarms(LOSS, [[HARMLESS], [AT_HEARTBEAT]], () => false)).toMatchObject({
    reported: ["explore/consumer/lost/deliver-in-order"],
    findings: [{ caseCount: 2, doubt: undefined, replays: { failed: 0, total: 5 } }],
  });
});

test("a known loss takes no further run", async () => {
  expect(
    await triageAlarms(LOSS, [[HARMLESS]], () => expect.unreachable(), "explore/consumer/lost/deliver-in-order"),
  ).toMatchObject({ reported: [], findings: [{ caseCount: 1 }] });
});

test("a slow recovery doesn't hide a stall with the same ID", async () => {
  const lasting = "Fetch times=1 move-leader";
  const behave = (faults: readonly string[], timeoutMs: number) =>
    faults.includes(lasting) || (faults.length > 0 && timeoutMs < 60_000);
  expect(await triageAlarms(STALL, [[HARMLESS], [lasting]], behave)).toMatchObject({
    reported: ["explore/consumer/stalled/fetch"],
    findings: [{ trial: { faultCase: { faults: [lasting] } } }],
  });
});

test("a loss at the end of a stall is reported", async () => {
  const { reported, triage } = await triageAlarms(STALL, [[HARMLESS]], (_, timeoutMs) => timeoutMs < 60_000 || LOSS);
  expect([reported, triage.isExplained(withFaults(AT_HEARTBEAT))]).toEqual([
    ["explore/consumer/lost/deliver-in-order"],
    false,
  ]);
});
