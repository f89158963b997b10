// The table of uses after the restarts. `test/e2e/kafka/durability.test.ts` has it on Kafka.
import { describe, expect, test } from "vitest";
import type { Body } from "../../../src/conformance/broker/model/check.ts";
import { errorCodes } from "../../../src/core/messages/index.ts";
import { makeApplicationBroker } from "../../conformance/broker/applications/application-broker.ts";
import { edit, hide, respond, set } from "../../conformance/broker/applications/faults.ts";
import type { VirtualProcess } from "../../conformance/broker/durability/virtual-run.ts";
import type { RoughFault } from "../../conformance/broker/rough-fault.ts";
import { temporaryFiles } from "../../live/client/temporary-files.ts";
import { longTest } from "../../long.ts";
import { flatten, runOnVirtualBroker } from "./virtual-command.ts";

const { file } = temporaryFiles();
const READING = "durability/uses/*/read-in-group";

type FaultMaker = (broker: VirtualProcess) => RoughFault;

async function run(flags: string, ...faultMakers: FaultMaker[]) {
  const broker = makeApplicationBroker();
  for (const makeFault of faultMakers) broker.faults.push(makeFault(broker));
  const words = `test broker 127.0.0.1:1 --allow-changes ${flags}`.split(" ");
  return { ...(await runOnVirtualBroker(words, broker)), signals: broker.receivedSignals };
}

async function runForJson(flags: string, ...faultMakers: FaultMaker[]) {
  const { code, stdout, signals } = await run(`--json ${flags}`, ...faultMakers);
  const report = JSON.parse(stdout);
  const results = report.checks.map(({ id, result }: Body) => `${result} ${id}`);
  return { ...report, code, signals, results };
}

/** Refuses an API for some time after each restart. */
function refuseAfterRestart(api: "JoinGroup" | "FindCoordinator", errorCode: number, ms = Infinity): FaultMaker {
  return (broker) =>
    respond(api, ({ coordinatorKeys = [] }) => {
      const coordinators = coordinatorKeys.map((key: string) => ({ key, errorCode }));
      return broker.hasRestartedWithin(ms) && { errorCode, coordinators, protocolName: "" };
    });
}

const refuseJoins = refuseAfterRestart("JoinGroup", errorCodes.UNKNOWN_SERVER_ERROR);

test("a correct broker passes each cell again, with new topics and after the other checks' restarts", async () => {
  const topics: string[] = [];
  const noteTopics = () => edit("CreateTopics", (response) => topics.push(response.topics[0].name));
  const flags = "--only uses,durability/uses,durability/kill/records -- broker";
  const { code, results, uses, signals } = await runForJson(flags, noteTopics);
  expect([code, uses.length, signals]).toEqual([0, 38, ["SIGKILL", "SIGKILL"]]);
  expect(results.filter((result: string) => result.startsWith("pass durability/uses/"))).toHaveLength(38);
  expect(new Set(topics.filter((topic) => topic.endsWith("-java-write"))).size).toBe(2);
});

longTest("cells that only fail after a restart are one thing to fix, and its command repeats that", async () => {
  const { code, stdout } = await run("--skip bytes,manners,behaviour,durability/running -- broker", refuseJoins);
  expect(code).toBe(3);
  expect(stdout).toContain("has 1 thing that you must fix");
  expect(stdout).toMatch(/^read in a group +passed +passed +passed +passed$/m);
  expect(stdout).toContain("After a restart, 20 of 38 cells passed again.");
  expect(stdout).toMatch(/ 1\. After a restart, JoinGroup v\d returns UNKNOWN_SERVER_ERROR\./);
  const flags = /--allow-changes (--only durability\/uses\/.* -- broker)\n$/.exec(stdout)![1]!;
  expect(await runForJson(flags, refuseJoins)).toMatchObject({
    code: 3,
    signals: ["SIGTERM", "SIGKILL"],
    uses: [],
    causes: [{ class: "must-fix", uses: [], versions: null, shapes: [] }],
  });
});

test("an entry names the coordinator that is wrong after a restart", async () => {
  const keepOldId: FaultMaker = (broker) =>
    edit("FindCoordinator", (response) => broker.hasRestartedWithin(Infinity) && set({ nodeId: 99 })(response));
  const { stdout } = await run("--only durability/uses/librdkafka/transaction -- broker", keepOldId);
  expect(flatten(stdout)).toContain(
    "1. After a restart, FindCoordinator v2 lacks a coordinator that Metadata lists: it names node 99. Clients may go to the wrong broker. Fails durability/uses/librdkafka/transaction",
  );
});

test("it keeps its own entry next to an earlier failure with the same error", async () => {
  const refuseJava = () => respond("JoinGroup", ({ groupId }) => groupId.includes("-java-") && { errorCode: -1 });
  const { causes } = await runForJson(`--only uses/*/read-in-group,${READING} -- broker`, refuseJoins, refuseJava);
  expect(causes).toMatchObject([
    { title: expect.stringMatching(/^JoinGroup/), uses: ["uses/java/read-in-group"], checks: [] },
    { title: expect.stringMatching(/^After a restart/), uses: [], checks: { length: 3 } },
  ]);
});

test.each([
  [28_000, 0],
  [32_000, 3],
])("a coordinator that loads for %i ms gives exit code %i, as in the durability checks", async (ms, code) => {
  const load = refuseAfterRestart("FindCoordinator", errorCodes.COORDINATOR_NOT_AVAILABLE, ms);
  expect((await run(`--only ${READING} -- broker`, load)).code).toBe(code);
  expect((await run("--only durability/kill/commits -- broker", load)).code).toBe(code);
});

longTest("a cell that is unclear after a restart gives no all-clear", async () => {
  const failHeartbeats: FaultMaker = (broker) =>
    respond("Heartbeat", () => broker.hasRestartedWithin(Infinity) && { errorCode: -1 });
  const { code, stdout } = await run("--skip bytes,manners,behaviour,durability/running -- broker", failHeartbeats);
  expect(code).toBe(0);
  expect(stdout.replaceAll("\n", " ")).toMatch(
    /can't tell whether you must fix it, because durability\/uses\/\S+ is unclear/,
  );
});

describe("a cell isn't played again", () => {
  const TRANSACTION = "--only uses/java/transaction,durability/uses/java/transaction";

  test("if it has failed before, and a known failure stays enough", async () => {
    const flags = `${TRANSACTION} --known-failures ${file("uses/java/transaction")} -- broker`;
    expect(await runForJson(flags, () => hide("EndTxn"))).toMatchObject({
      code: 0,
      signals: [],
      results: ["fail uses/java/transaction", "skipped durability/uses/java/transaction"],
    });
  });

  test.each(["uses/java", "durability/uses/java", "durability/term,durability/kill"])(
    "with --skip %s",
    async (skip) => {
      const flags = `--only bytes/ApiVersions/v0,durability/uses/java/read-in-group --skip ${skip} -- broker`;
      expect(await runForJson(flags, refuseJoins)).toMatchObject({
        code: 0,
        signals: [],
        results: ["pass bytes/ApiVersions/v0", "skipped durability/uses/java/read-in-group"],
      });
    },
  );

  test("if it was unclear before, which leaves the run without a result unless the report has that cell", async () => {
    const failHeartbeats = () => respond("Heartbeat", () => ({ errorCode: -1 }));
    const flags = "--only bytes/ApiVersions/v0,durability/uses/java/read-in-group -- broker";
    const { code, checks } = await runForJson(flags, failHeartbeats);
    expect([code, checks[1].result, checks[1].reason]).toEqual([
      1,
      "skipped",
      expect.stringContaining("either: Heartbeat"),
    ]);
  });

  test("if the broker lacks an API, and --only then doesn't fail the run", async () => {
    const flags = "--only durability/uses/java/write,durability/uses/java/transaction -- broker";
    expect(await runForJson(flags, () => hide("EndTxn"))).toMatchObject({
      code: 0,
      results: ["pass durability/uses/java/write", "absent durability/uses/java/transaction"],
    });
  });

  test("without a command", async () => {
    const { results } = await runForJson(TRANSACTION);
    expect(results).toEqual(["pass uses/java/transaction", "absent durability/uses/java/transaction"]);
  });
});

test("kwire only sends the signals that --skip leaves", async () => {
  const { signals } = await run("--only durability/uses/java/write --skip durability/kill -- broker");
  expect(signals).toEqual(["SIGTERM"]);
});
