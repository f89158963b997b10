import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, test } from "vitest";
import { MAX_CRASH_RESTARTS } from "../../../../src/conformance/broker/process/supervisor.ts";
import { readBatches } from "../../../../src/core/records/index.ts";
import { runVirtually, VirtualProcess } from "../durability/virtual-run.ts";
import type { RoughFault } from "../rough-fault.ts";

type Trigger = (request: Parameters<NonNullable<RoughFault["intercept"]>>[0], broker: VirtualProcess) => boolean;

const STAYS_UP = "manners/stays-up";
const SERIES = "behaviour/records behaviour/delete-records behaviour/idempotence/stored-once";
const AT_MAX_TIME = "behaviour/records/offset-of-max-timestamp";
/** The stored broker lacks what the rows for applications need. */
const JAVA_USES = ["write", "read-in-group", "two-members", "idempotent-write", "transaction", "topics"]
  .map((use) => `uses/java/${use}`)
  .join(" ");
type Ending = "exits" | "hangs" | "exits just after its response";

const isApi =
  (name: string): Trigger =>
  ({ api }) =>
    api.name === name;
const asksForMaxTime: Trigger = ({ api, body }) =>
  api.name === "ListOffsets" && body.topics[0].partitions[0].timestamp === -3n;

function onlyAt(occasion: number, trigger: Trigger): Trigger {
  let count = 0;
  return (request, broker) => trigger(request, broker) && ++count === occasion;
}

function crashAt(trigger: Trigger, bugs: string[] = [], ending: Ending = "exits"): VirtualProcess {
  const broker = new VirtualProcess(bugs);
  broker.faults.push({
    intercept(request) {
      if (broker.isHanging || !trigger(request, broker)) return false;
      broker.isHanging = true;
      if (ending === "hangs") return "silent";
      if (ending === "exits") broker.stored.crash();
      // The response takes at most 1 ms.
      else void sleep(2).then(() => broker.stored.crash());
      return false;
    },
  });
  return broker;
}

/** Expects a complete run with one entry, in which all other checks pass. */
function expectOnlyFailure(run: Awaited<ReturnType<typeof runVirtually>>, id: string, reason: string): void {
  expect(run).toMatchObject({ others: [expect.stringMatching(`^fail ${id}: .*${reason}`)], error: undefined });
  expect(run.titles).toHaveLength(1);
}

test("a broker that only closes a connection isn't restarted", async () => {
  const broker = new VirtualProcess();
  broker.faults.push({ intercept: (request) => asksForMaxTime(request, broker) && "closed" });
  const run = await runVirtually(`behaviour/records ${STAYS_UP}`, broker);
  expect(run).toMatchObject({ failed: [AT_MAX_TIME], crashCount: 0, restartCount: 0 });
  expect(run.passed).toContain(STAYS_UP);
});

describe.each([
  ["keeps its data", []],
  ["loses its data", ["keeps-nothing"]],
])("with a broker that %s,", (_, bugs) => {
  test.each([
    ["exits", 1, "exited with code 2"],
    ["exits", 3, "exited with code 2"],
    ["exits just after its response", 1, "exited with code 2"],
    ["exits just after its response", 3, "exited with code 2"],
    ["hangs", 1, "stopped responding"],
  ] as const)("only the check at which it %s fails, with --jobs %i", async (ending, jobs, text) => {
    const run = await runVirtually(SERIES, crashAt(asksForMaxTime, bugs, ending), { jobs });
    expectOnlyFailure(run, AT_MAX_TIME, `${text} after ListOffsets v`);
    expect(run).toMatchObject({ crashCount: 2, restartCount: 2 });
  });

  test.each([
    ["a check", "behaviour/records", "Fetch", 3],
    ["the start", "behaviour/delete-records", "Metadata", 1],
    ["a preparation", "behaviour/delete-records", "CreateTopics", 1],
    ["the clean-up", "behaviour/delete-records", "DeleteTopics", 1],
    ["the uses", JAVA_USES, "Produce", 2],
    ["a control", "running/concurrent-commits", "OffsetCommit", 1],
    ["a check under load", "running/concurrent-commits", "OffsetCommit", 20],
  ])("a single crash in %s only fails manners/stays-up", async (_, ids, api, occasion) => {
    const run = await runVirtually(ids, crashAt(onlyAt(occasion, isApi(api)), bugs));
    expectOnlyFailure(run, STAYS_UP, api);
    expect(run.crashCount).toBe(1);
  });

  test("only the use that crashes it fails", async () => {
    expectOnlyFailure(await runVirtually(JAVA_USES, crashAt(isApi("EndTxn"), bugs)), "uses/java/transaction", "EndTxn");
  });

  test.each([
    ["Metadata", 12],
    ["CreateTopics", 7],
    ["CreateTopics", 0],
    ["DeleteTopics", 0],
  ])("kwire's own %s requests may crash it from v%i on", async (name, lowest) => {
    const broker = crashAt(({ api, version }) => api.name === name && version >= lowest, bugs);
    expectOnlyFailure(await runVirtually("behaviour/delete-records", broker), STAYS_UP, name);
  });
});

test("a crash just after the last response of a series is blamed on that check", async () => {
  const broker = crashAt(
    ({ api, body }) => api.name === "Produce" && body.acks === 1,
    [],
    "exits just after its response",
  );
  expectOnlyFailure(await runVirtually(SERIES, broker), "behaviour/records/acks-1", "Produce");
});

test("the checks that need the work of a crashing one are skipped", async () => {
  const broker = crashAt(({ api, body }) => api.name === "DeleteRecords" && body.topics[0].partitions[0].offset === 2n);
  expect(await runVirtually("behaviour/delete-records", broker)).toMatchObject({
    failed: ["behaviour/delete-records/delete"],
    skipped: ["behaviour/delete-records/earliest-offset", "behaviour/delete-records/fetch-before-start"],
  });
});

describe("between restarts,", () => {
  const IDS = "term/records term/log-end term/commits";
  const listsOffsetsAfterTerm: Trigger = ({ api }, { receivedSignals }) =>
    api.name === "ListOffsets" && receivedSignals.at(-1) === "SIGTERM";

  test.each(["exits", "hangs", "exits just after its response"] as const)(
    "only the check at which the broker %s fails",
    async (ending) => {
      const run = await runVirtually(IDS, crashAt(listsOffsetsAfterTerm, [], ending));
      expectOnlyFailure(run, "durability/term/log-end", "ListOffsets");
    },
  );

  test("SIGTERM isn't blamed for what a single crash has lost", async () => {
    const broker = crashAt(onlyAt(1, listsOffsetsAfterTerm), ["kill-loses-last-batch"]);
    expectOnlyFailure(await runVirtually(IDS, broker), STAYS_UP, "ListOffsets");
  });
});

describe("in a control,", () => {
  const IDS = `term/records term/emptied-log kill/emptied-log term/deleted-records ${STAYS_UP}`;

  test("a crash that repeats gets one entry, and the other checks go on", async () => {
    const run = await runVirtually(IDS, crashAt(isApi("DeleteRecords")));
    expect(run).toMatchObject({
      titles: [expect.stringContaining("DeleteRecords")],
      passed: ["term/records"],
      error: undefined,
    });
    expect(run.failed).toEqual(["term/deleted-records"]);
  });

  test("a crash with one version lets another client play the checks", async () => {
    const broker = crashAt(({ api, version }) => api.name === "DeleteRecords" && version === 2);
    expectOnlyFailure(await runVirtually(IDS, broker), STAYS_UP, "DeleteRecords v2");
  });
});

test.each([
  ["term/log-end term/commits", "OffsetCommit", "ListOffsets"],
  [JAVA_USES, "Produce", "EndTxn"],
])("in %s, a crash while the checks take turns must repeat before one is blamed", async (ids, firstApi, secondApi) => {
  const first = onlyAt(1, isApi(firstApi));
  const second = onlyAt(1, ({ api }, { receivedSignals }) => api.name === secondApi && receivedSignals.length > 0);
  const run = await runVirtually(
    ids,
    crashAt((request, broker) => first(request, broker) || second(request, broker)),
  );
  expect(run).toMatchObject({ failed: [STAYS_UP], skipped: [], crashCount: 2 });
});

test("a crash with an API that a check has failed for isn't repeated", async () => {
  const { failed, crashCount } = await runVirtually("bytes/DeleteRecords", crashAt(isApi("DeleteRecords")), {
    jobs: 1,
  });
  expect(failed).toEqual([0, 1, 2].map((version) => `bytes/DeleteRecords/v${version}`));
  expect(crashCount).toBe(4);
});

test("the run ends when the broker has used up its restarts", async () => {
  const broker = crashAt(({ api }) => !["ApiVersions", "Metadata"].includes(api.name));
  const { error, restartCount } = await runVirtually("bytes", broker);
  expect(error?.message).toContain(`crashed again after ${MAX_CRASH_RESTARTS} restarts`);
  expect(restartCount).toBe(MAX_CRASH_RESTARTS);
});

test.each(["each", "the first"])("a crash at %s batch with snappy names that compression", async (which) => {
  const hasSnappy: Trigger = ({ api, body }) =>
    api.name === "Produce" &&
    readBatches(body.topicData[0].partitionData[0].records).batches[0]!.compression === "snappy";
  const { causes } = await runVirtually(
    "behaviour/compression-*/produce",
    crashAt(which === "each" ? hasSnappy : onlyAt(1, hasSnappy)),
  );
  // If the batch passes at its second try, its compression doesn't explain the crash.
  const compression = which === "each" ? { failed: ["snappy"], passed: ["none", "gzip", "lz4", "zstd"] } : null;
  expect(causes.map((cause) => [cause.harm, cause.compression])).toEqual([["crash", compression]]);
});
