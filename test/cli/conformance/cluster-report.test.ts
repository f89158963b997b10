// `kwire test cluster` without nodes: wrong calls, settings, and the report's text.
import { expect, test } from "vitest";
import { readClusterSettings } from "../../../src/cli/commands/conformance/cluster/cluster-settings.ts";
import { formatClusterReport } from "../../../src/cli/commands/conformance/cluster/cluster-text.ts";
import { toPrintable } from "../../../src/cli/io/style.ts";
import { Terminal } from "../../../src/cli/io/terminal.ts";
import { FAILOVER_FAULTS } from "../../../src/conformance/broker/failover/faults.ts";
import { FAILOVER_CHECKS, judgeCheck } from "../../../src/conformance/broker/failover/results.ts";
import { kwire } from "../run.ts";

const NODES = "localhost:1,localhost:2,localhost:3";

test.each([
  ["localhost:1,localhost:2 --allow-changes -- ./node {n}", "expected at least 3 different addresses, got 2"],
  [
    "localhost:1,localhost:2,localhost:2 --allow-changes -- ./node {n}",
    "expected at least 3 different addresses, got 2",
  ],
  [`${NODES} --allow-changes -- ./node`, "expected {n} in the command"],
  [`${NODES} --allow-changes`, "then --, and then the command that starts a node"],
  ["localhost:1 localhost:2 localhost:3 -- ./node {n}", "expected the nodes' addresses with commas between them"],
  [`${NODES} -- ./node {n}`, "To let it, add --allow-changes before --"],
  [`${NODES} --replicas 4 -- ./node {n}`, "--replicas: expected at most 3 for 3 nodes, got 4"],
  [`${NODES} --replicas 0 -- ./node {n}`, "expected a number from 1 to 99"],
  [`${NODES} --topic-config acks -- ./node {n}`, '--topic-config: expected KEY=VALUE, got "acks"'],
  [`${NODES} --only partition -- ./node {n}`, "partition"],
  [`${NODES} --skip * -- ./node {n}`, "--skip leaves out every check"],
])("kwire test cluster %s is a wrong call", async (words, message) => {
  const { code, stdout, stderr } = await kwire(["test", "cluster", ...words.split(" ")]);
  expect(stderr.replace(/\s+/g, " ")).toContain(message);
  expect([code, stdout]).toEqual([2, ""]);
});

test("--list has the checks of a fault", async () => {
  const { stdout } = await kwire(["test", "cluster", "--list", "--only", "behind", "--json"]);
  expect(stdout.match(/\w+\/\w+/g)).toEqual([
    "behind/records",
    "behind/transactions",
    "behind/commits",
    "behind/failover",
  ]);
});

test.each([
  [{}, { replicas: 3, acks: -1, limitMs: 60_000, proxy: undefined }, { "min.insync.replicas": "2" }],
  [
    { replicas: 1, acks: "1", failoverLimit: 0.5 },
    { replicas: 1, acks: 1, limitMs: 500 },
    { "min.insync.replicas": "1" },
  ],
  [{ topicConfig: ["min.insync.replicas=3", "a=b=c"] }, {}, { "min.insync.replicas": "3", a: "b=c" }],
  [{ topicConfig: ["min.insync.replicas="], proxy: "localhost:4" }, { proxy: { port: 4 } }, {}],
])("the flags %j give the settings %j and %j", (flags, expected, topicConfigs) => {
  const terminal = new Terminal({
    stdin: process.stdin,
    stdout: process.stdout,
    stderr: process.stderr,
    colours: false,
  });
  const settings = readClusterSettings(terminal, [NODES], ["./node-{n}"], flags as never);
  expect(settings).toMatchObject(expected);
  expect(settings.topicConfigs).toEqual(topicConfigs);
});

/** Makes the run of each fault. `symptoms`, `gaps` and `fields` are by its ID. A consequence follows its loss: `lost+skipped`. */
function formatReport(
  symptoms: Record<string, string[]>,
  gaps: Record<string, object> = {},
  flags = {},
  ending = {},
  fields: Record<string, object> = {},
): string {
  const runs = FAILOVER_FAULTS.map((fault) => {
    const makeTimes = (symptom: string) =>
      new Map([
        ["r1", symptom.endsWith("-stop") ? undefined : 3000],
        ["r2", symptom.endsWith("-stop") ? undefined : 3800],
      ]);
    const findings = (symptoms[fault.id] ?? []).map((words) => {
      const [symptom, ...consequences] = words.split("+");
      const story = `The story of ${fault.id}.`;
      return [symptom, { symptom, story, times: makeTimes(symptom!), consequences: new Set(consequences) }] as const;
    });
    return {
      fault,
      findings: new Map(findings),
      gaps: gaps[fault.id] ?? {},
      stoppedMs: { writes: 1200, transactions: 9300, reads: 2500, commits: 10_400 },
      counts: { records: 1000, transactions: 20, commits: 1 },
      startTime: 1000,
      laggingNodes: [],
      events: [
        { action: "paused", nodes: [3], time: 2000 },
        { action: "killed", nodes: [1], time: 4000 },
        { action: "resumed", nodes: [3], time: 4000 },
        { action: "started", nodes: [1], time: 11_000 },
      ],
      ...fields[fault.id],
    };
  });
  const checks = FAILOVER_CHECKS.map((check) => {
    const result = judgeCheck(check, runs.find(({ fault }) => fault.id === check.fault) as never, runs[0] as never);
    return { ...result, isProblem: result.result === "fail" };
  });
  const topicConfigs = { "min.insync.replicas": "2" };
  const options = {
    settings: { target: { bootstrap: [1, 2, 3] }, replicas: 3, acks: -1, topicConfigs, limitMs: 60_000 },
  };
  return toPrintable(
    formatClusterReport({ runs, checks, options, listMissed: () => [], ...ending } as never, flags, 80),
    false,
  );
}

test("a pass says what it doesn't prove", () => {
  expect(formatReport({})).toMatchInlineSnapshot(`
    "Your cluster of 3 nodes loses nothing in 23 checks.

                                                     stopped for
    fault     records      transactions  commits     writes     reads      commits
    no-fault  kept         kept          kept
    kill      kept         kept          kept        9.3 s      2.5 s      10 s
    pause     kept         kept          kept        9.3 s      2.5 s      10 s
    behind    kept         kept          kept        9.3 s      2.5 s      10 s
    alone     kept         kept          kept        9.3 s      2.5 s      10 s
    returned  kept         kept          kept        9.3 s      2.5 s      10 s

    Settings: 3 replicas, min.insync.replicas=2, acks=all.
    The load had 6000 records, 120 transactions and 6 commits. A pass can miss
    narrow races, and the loss of state that no client is using. To test that state,
    run kwire test broker ADDRESS -- COMMAND. This doesn't test network partitions,
    or fsync, because SIGKILL leaves the page cache whole.
    "
  `);
});

test("a symptom of several faults is one entry, and only the first has a timeline", () => {
  const skipped = { commits: { result: "skipped", reason: "it has no coordinator" } };
  const symptoms = { kill: ["writes-stop", "reads-stop"], behind: ["torn", "lost"], alone: ["lost"] };
  expect(formatReport(symptoms, { pause: skipped })).toMatchInlineSnapshot(`
    "Your cluster of 3 nodes has 3 things to fix.

                                                     stopped for
    fault     records      transactions  commits     writes     reads      commits
    no-fault  kept         kept          kept
    kill      kept         kept          kept        stuck (3)  stuck (3)  10 s
    pause     kept         kept          unclear     9.3 s      2.5 s      10 s
    behind    lost (1)     torn (2)      kept        9.3 s      2.5 s      10 s
    alone     lost (1)     kept          kept        9.3 s      2.5 s      10 s
    returned  kept         kept          kept        9.3 s      2.5 s      10 s

    1. Records are gone: 2 records in the row behind, 2 in alone.
       The story of behind.

       node 1   ─────────────────········································───
       node 2   ────────────────────────────────────────────────────────────
       node 3   ─────░░░░░░░░░░░░───────────────────────────────────────────
       lost                x   x
                0 s                                                     11 s
                ─ up   ░ paused   · down

    2. Committed transactions aren't whole: 2 transactions in the row behind.
       The story of behind.

    3. Writes don't resume: 2 partitions in the row kill.
       The story of kill.

    Not checked: commits in pause, because it has no coordinator.
    Settings: 3 replicas, min.insync.replicas=2, acks=all.
    "
  `);
});

test("the report has five entries, and --verbose has all", () => {
  const symptoms = { kill: ["lost", "moved", "duplicated", "torn", "leaked", "unfenced", "rewound"] };
  expect(formatReport(symptoms).match(/^\d\.|--verbose.*/gm)).toEqual([
    "1.",
    "2.",
    "3.",
    "4.",
    "5.",
    "--verbose prints 2 more.",
  ]);
  expect(formatReport(symptoms, {}, { verbose: true }).match(/^\d\.|--verbose|node 1/gm)).toHaveLength(14);
});

test("a symptom of the row without a fault isn't blamed on a fault, but another one is", () => {
  const text = formatReport({ "no-fault": ["lost"], kill: ["lost"], pause: ["lost", "duplicated"] });
  expect(text.match(/^\S+ +(?:lost|twice|unclear)\b/gm)).toEqual([
    "no-fault  lost",
    "kill      unclear",
    "pause     twice",
  ]);
});

test("the row of a crash points to its entry", () => {
  expect(formatReport({ kill: ["crash"] })).toMatch(/^kill +kept +kept +kept +crash \(1\) +2\.5 s +10 s$/m);
});

test("a run that ends early doesn't begin like a pass", () => {
  const error = new Error("interrupted");
  expect(formatReport({}, {}, {}, { error })).toMatch(/^The run is incomplete\. 23 checks passed\.\n/);
  expect(formatReport({}, {}, {}, { error, runs: [] })).toMatch(/^.* passed, but kwire finished no fault\.\n/);
});

test("clients that don't resume have no timeline, because they were told nothing", () => {
  expect(formatReport({ kill: ["writes-stop"] })).toMatch(/^1\. Writes don't resume.*\n.*\n\nSettings: /m);
});

test("an entry says what a real client does, also if it follows from a loss", () => {
  const text = formatReport({ kill: ["stale"], alone: ["lost+out-of-range"] }).replace(/\s+/g, " ");
  expect(text).toContain(
    "The story of alone. The loss came with another problem: A leader refuses a consumer's valid offset. A real consumer then follows auto.offset.reset,",
  );
  expect(text).toContain("The story of kill. A real consumer that starts at that moment repeats records.");
});

test("a node that doesn't catch up fails the row returned, and gets a line in the others", () => {
  const absent = { result: "absent", reason: "node 1 didn't catch up" };
  const gaps = { returned: { records: absent, transactions: absent, commits: absent, failover: absent } };
  const fields = { kill: { laggingNodes: [2] }, alone: { laggingNodes: [1, 3] }, returned: { laggingNodes: [1] } };
  const text = formatReport({ returned: ["lagging"] }, gaps, {}, {}, fields);
  expect(text).toMatch(/^returned +- +- +- +lags \(1\) /m);
  expect(text.replace(/\s+/g, " ")).toContain(
    "Not every node was in sync again within 60 s: node 2 in kill, node 1 and node 3 in alone. Not checked: records, transactions and commits in returned, because node 1 didn't catch up.",
  );
});

test("a row that isn't applicable has no times, and a lookup without a response gets a line", () => {
  const gaps = { returned: { failover: { result: "absent", reason: "it didn't lead" } } };
  const failedLookup = { subject: "the end of a-0", lastProblem: "the broker doesn't advertise ListOffsets" };
  const text = formatReport({}, gaps, {}, {}, { kill: { failedLookup } });
  expect(text).toMatch(/^returned( +kept){3}( +-){3}$/m);
  expect(text).toContain("Not checked: the end of a-0, because the broker doesn't advertise ListOffsets.");
});

test("--verbose has the story of each row", () => {
  const symptoms = { pause: ["lost"], returned: ["lost"] };
  expect(formatReport(symptoms, {}, { verbose: true })).toContain("   In returned: The story of returned.\n");
  expect(formatReport(symptoms)).not.toContain("The story of returned.");
});

test("a row that --skip leaves out isn't in the table", () => {
  const gaps = Object.fromEntries(
    ["records", "transactions", "commits", "failover"].map((column) => [
      column,
      { result: "skipped", isIntended: true },
    ]),
  );
  expect(formatReport({}, { returned: gaps })).not.toContain("returned");
});
