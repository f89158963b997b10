// Each rule of `kwire test cluster` has a bug that it catches, with real processes and signals.
import { describe, test, vi } from "vitest";
import type { Body } from "../../../../src/conformance/broker/model/check.ts";
import { errorCodes } from "../../../../src/core/messages/index.ts";
import { kwire } from "../../../cli/run.ts";
import { longTest, sample } from "../../../long.ts";
import { changeResponses, FAILOVER_BUGS, hideApi, makeOddHabits } from "./failover-bugs.ts";
import { type FailoverBug, withFakeCluster } from "./fake-cluster.ts";

// The runs share one thread.
vi.setConfig({ maxConcurrency: 2 });

/** For a bug that stops clients. Other runs have the default, which they never reach. */
const SHORT_LIMIT = "--failover-limit 8";
/** Three times the default, because that run has six faults, where the others have two. */
const ALL_FAULTS_TIMEOUT_MS = 540_000;

// A response can arrive just after the kill. The story then has "But" instead of "Now".
// A record that is acknowledged just before a pause can be the first one that the followers lack.
// biome-ignore format: a table
const PLANTED_BUGS = [
  ["a leader acknowledges without its followers", "alone/records", "lost", /acknowledged .*(?: after kwire paused nodes \d and \d\. Then kwire|\. Then kwire paused nodes \d and \d,) killed/],
  ["a node that returns overwrites an old record", "kill/records", "lost", /at offset 4 .* Then kwire killed node (\d), and started node \1\. Now Fetch doesn't return it\.$/],
  ["a node that returns keeps what only it has", "returned/records", "lost", /started node (\d), and saw node \1 lead again\. Now Fetch returns another record at that offset\.$/],
  ["the successor refuses a valid offset at first", "kill/records", "out-of-range", /^Node \d returned OFFSET_OUT_OF_RANGE for offset \d+ of \S+, .* after kwire killed node \d\. But the consumer had read up to that offset\.$/],
  ["the successor refuses the producers that it doesn't know", "alone/records", "out-of-order", /returned OUT_OF_ORDER_SEQUENCE_NUMBER .* But that was its producer's oldest unacknowledged batch\.$/],
  ["the successor leaves out a batch for a running consumer", "kill/records", "skipped", /Now a new consumer gets record r\d+ .*, which the running one has passed without getting it\.$/],
  ["the successor lists an end that is too low at first", "kill/records", "low-end", /returned \d+ as the end of .* But offset \d+ was acknowledged before that request\.$/],
  ["the new coordinator has no offsets at first", "kill/commits", "stale", /returned no offset of group .* But offset \d+ was committed before that request\.$/],
  ["the successor takes each batch for one record", "kill/records", "lost", /Fetch returns another record at that offset\.$/],
  ["the successor ignores the aborts at first", "kill/transactions", "leaked", /with read_committed, .* But its transaction was never committed\.$/],
  ["a node that returns forgets the aborts", "returned/transactions", "leaked", / transaction was never committed\.$/],
  ["a node that returns never copies its old partitions", "returned/failover", "lagging", /Now the in-sync replicas of \S+ have lacked node \d for 8\.0 s\.$/],
  ["the successor counts offsets from 1", "kill/records", "moved", /at offset 0 .* Now Fetch returns it at offset 1\.$/],
  ["the successor forgets the producers", "kill/records", "duplicated", /(?:Now|But) Fetch returns it at the offsets \d+ and \d+\.$/],
  ["the successor lacks the last records", "kill/records", "lost", /^Node \d acknowledged record r\d+ at offset \d+ of kwire-\w+-kill-\d\. Then kwire killed node \d\. Now Fetch returns another record at that offset\.$/],
  ["consumers get records that no follower has", "alone/records", "lost", /^Node \d delivered record .* to a consumer/],
  ["a follower is in sync before it has caught up", "behind/records", "lost", /Then kwire .*killed node \d, and resumed node \d/],
  ["a replaced leader acknowledges writes", "pause/records", "lost", /after kwire resumed node \d\. But Fetch returns another record/],
  ["a replaced coordinator acknowledges commits", "pause/commits", "rewound", /after kwire resumed node \d\. But OffsetFetch returns offset \d+\.$/],
  ["the new coordinator lacks the commits", "kill/commits", "rewound", /accepted offset \d+ of group .* (?:Now|But) OffsetFetch returns no offset\.$/],
  ["the new coordinator lacks the offsets of transactions", "kill/transactions", "torn", /in a committed transaction(?:\. Then|, .* after) kwire killed/],
  ["the successor lacks the records of transactions", "kill/transactions", "torn", /committed a transaction with record .* Now Fetch doesn't return it\.$/],
  ["the successor forgets the aborts", "kill/transactions", "leaked", / transaction was never committed\.$/],
  ["the new coordinator forgets the epochs", "kill/transactions", "unfenced", /accepted a commit of producer .* But a newer producer had taken over\.$/],
  ["no node takes the partitions over", "kill/failover", "writes-stop", /^kwire killed node \d\. Now writes to .* have failed for 8\.0 s: /],
  ["a replaced leader keeps its own log", "pause/records", "lost", /resumed node \d\. Now Fetch returns no record from offset 0 on\.$/],
  ["the last stable offset stays at 0", "no-fault/transactions", "hidden", /But an open transaction still hides it, from offset 0 on\.$/],
  ["the high watermark stands still while a node is down", "kill/failover", "reads-stop", /Fetch returns no record, although offset \d+ is acknowledged/],
  ["no node takes the commits over", "kill/failover", "commits-stop", /COORDINATOR_NOT_AVAILABLE/],
  ["a second node crashes", "kill/failover", "crash", /has exited with code 3\. Its last line is: panic: index out of range\.$/],
] as const;

function testCluster(bug: FailoverBug, flags: string) {
  return withFakeCluster(bug, async ({ addresses, command }) => {
    const words = `test cluster ${addresses} --allow-changes --timeout 2 --json ${flags}`.trim().split(" ");
    const { code, stdout, stderr } = await kwire([...words, "--", ...command]);
    const report: { error: string | null; nodes: string[]; checks: Body[]; faults: Body[] } = JSON.parse(stdout);
    const findings = report.checks.flatMap(({ id, findings }) => findings.map((finding: Body) => ({ id, ...finding })));
    const listIds = (result: string): string[] =>
      report.checks.filter((check) => check.result === result).map(({ id }) => id);
    return { code, stderr, addresses, report, findings, listIds };
  });
}

describe.skipIf(process.platform === "win32").concurrent("a fake cluster", () => {
  longTest(
    "passes every check, although it loses responses and is out of date for a moment",
    async ({ expect }) => {
      const { code, addresses, report, findings, listIds } = await testCluster(makeOddHabits(), "--only *");
      expect([report.error, findings, listIds("skipped"), code]).toEqual([null, [], [], 0]);
      expect(listIds("pass")).toHaveLength(23);
      expect(report.nodes.join()).toBe(addresses);
      const actions = report.faults.map(
        ({ id, events }) => `${id}: ${events.map(({ action, nodes }: Body) => `${action} ${nodes.length}`).join(", ")}`,
      );
      expect(actions).toEqual([
        "no-fault: ",
        "kill: killed 1, started 1",
        "pause: paused 1, resumed 1",
        "behind: paused 1, killed 1, resumed 1, started 1",
        "alone: paused 2, killed 1, resumed 2, started 1",
        "returned: paused 2, killed 1, resumed 2, started 1, led 1",
      ]);
      for (const { acknowledged, stoppedMs } of report.faults) {
        expect(Math.min(acknowledged.records, acknowledged.transactions, acknowledged.commits)).toBeGreaterThan(0);
        expect(Object.keys(stoppedMs).sort()).toEqual(["commits", "reads", "transactions", "writes"]);
      }
    },
    ALL_FAULTS_TIMEOUT_MS,
  );

  test.for(sample(PLANTED_BUGS, 1))("%s", async ([bug, id, symptom, story], { expect }) => {
    const flags = `--only ${id.split("/")[0]} ${/-stop|hidden|lagging/.test(symptom) ? SHORT_LIMIT : ""}`;
    const { code, stderr, report, findings, listIds } = await testCluster(FAILOVER_BUGS[bug](), flags);
    expect(report.error).toBeNull();
    expect(findings).toMatchObject([{ id, symptom, story: expect.stringMatching(story) }]);
    expect([listIds("fail"), code]).toEqual([[id], 3]);
    expect(stderr).toContain(`FAIL ${id}: `);
    // Only the two partitions of the killed node stop.
    if (symptom === "writes-stop") expect(findings[0].count).toBe(2);
  });

  longTest("passes although a node exits after its pause", async ({ expect }) => {
    const onReturn: FailoverBug["onReturn"] = ({ node, wasKilled }) => wasKilled || node.control!.write("exit");
    const { code, report, listIds } = await testCluster({ onReturn }, "--only pause");
    expect(report.faults[1]!.events.map(({ action }: Body) => action)).toEqual([
      "paused",
      "resumed",
      "exited",
      "started",
    ]);
    expect([listIds("pass").length, code]).toEqual([7, 0]);
  });

  longTest("without ElectLeaders, kills the successor to read the copy of a node", async ({ expect }) => {
    const bug = { ...FAILOVER_BUGS["a node that returns keeps what only it has"](), ...hideApi("ElectLeaders") };
    const { report, findings } = await testCluster(bug, "--only returned");
    expect(report.faults[1]!.events.map(({ action }: Body) => action).join(" ")).toBe(
      "paused killed resumed started killed started",
    );
    expect(findings).toMatchObject([{ id: "returned/records", symptom: "lost" }]);
  });

  longTest("isn't applicable if the node never leads again", async ({ expect }) => {
    const onReturn: FailoverBug["onReturn"] = ({ node }, { partitions }) => {
      for (const { replicaIds } of partitions)
        replicaIds.push(...replicaIds.splice(replicaIds.indexOf(node.nodeId), 1));
    };
    const { code, report, listIds } = await testCluster({ onReturn }, "--only returned");
    expect([listIds("absent").length, code]).toEqual([4, 0]);
    expect(report.checks.at(-1)!.reason).toMatch(/^node \d didn't lead its partitions again, which is legal$/);
  });

  longTest("may wait for its last in-sync replica, and then has its records", async ({ expect }) => {
    const { code, report, listIds } = await testCluster({ hasSeparateController: true }, `--only alone ${SHORT_LIMIT}`);
    expect([listIds("absent"), listIds("pass").length, code]).toEqual([["alone/failover"], 6, 0]);
    expect(report.checks.at(-1)!.reason).toContain("kwire killed the last in-sync replica");
  });

  longTest("is stuck if it elects nobody, although it lists no in-sync replica then", async ({ expect }) => {
    const bug = FAILOVER_BUGS["no node takes the partitions over"]();
    const { plant } = changeResponses("Metadata", ({ topics }) => {
      for (const partition of topics[0]?.partitions ?? []) if (partition.leaderId < 0) partition.isrNodes = [];
    });
    const { listIds } = await testCluster({ ...bug, plant: plant! }, `--only alone ${SHORT_LIMIT}`);
    expect(listIds("fail")).toEqual(["alone/failover"]);
  });

  longTest("doesn't pass commits whose offsets never get stable again", async ({ expect }) => {
    const onDeparture: FailoverBug["onDeparture"] = (_departure, { cluster }) =>
      cluster.script.after("OffsetFetch", "each", ({ groups }: Body, { decoded }) => {
        if (decoded!.body.requireStable && groups[0].topics)
          groups[0].topics[0].partitions[0].errorCode = errorCodes.UNSTABLE_OFFSET_COMMIT;
      });
    const { report, listIds } = await testCluster({ onDeparture }, "--only kill");
    expect([listIds("skipped"), listIds("fail")]).toEqual([["kill/commits"], []]);
    expect(report.checks.at(-2)!.reason).toMatch(/^kwire couldn't get the offsets of group .*UNSTABLE_OFFSET_COMMIT$/);
  });

  longTest("keeps the successor running if it always lists all replicas as in sync", async ({ expect }) => {
    const listAll = changeResponses("Metadata", ({ topics }) => {
      for (const partition of topics[0]?.partitions ?? []) partition.isrNodes = partition.replicaNodes;
    });
    const plant: FailoverBug["plant"] = (fake) => [listAll, hideApi("ElectLeaders")].map((bug) => bug.plant!(fake));
    const { report, listIds } = await testCluster({ plant }, "--only returned");
    expect([report.faults[1]!.events.length, listIds("absent").length]).toEqual([4, 4]);
  });

  longTest("only names a node that doesn't catch up in the older rows", async ({ expect }) => {
    const bug = FAILOVER_BUGS["a node that returns never copies its old partitions"]();
    const { code, report } = await testCluster(bug, `--only kill ${SHORT_LIMIT}`);
    expect([report.faults[1]!.laggingNodes, code]).toEqual([report.faults[1]!.events[0].nodes, 0]);
  });

  test("a loss without a fault fails the run, and isn't blamed on the fault too", async ({ expect }) => {
    const { code, stderr, report, listIds } = await testCluster(
      FAILOVER_BUGS["every partition drops its second batch"](),
      "--only kill",
    );
    expect(report.error).toBeNull();
    expect([listIds("fail"), listIds("skipped"), code]).toEqual([["no-fault/records"], ["kill/records"], 3]);
    expect(report.checks.find(({ id }) => id === "kill/records")!.reason).toBe("the same happens without a fault");
    expect(stderr.match(/^FAIL \S+/gm)).toEqual(["FAIL no-fault/records:"]);
  });
});
