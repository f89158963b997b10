// Which steps a run sends and reports, and when it cleans up.
import { describe, expect, test, vi } from "vitest";
import { ClientPreparation } from "../../../src/conformance/broker/imitation/client-preparation.ts";
import type { Body, Rows } from "../../../src/conformance/broker/model/check.ts";
import { BrokerReport } from "../../../src/conformance/broker/report/report.ts";
import type { RunOptions } from "../../../src/conformance/broker/run/options.ts";
import { runConformance } from "../../../src/conformance/broker/run/run.ts";
import { compilePatterns } from "../../../src/conformance/shared/index.ts";
import { KwireError } from "../../../src/core/error/index.ts";
import { targetOf } from "../../../src/live/client/index.ts";
import { ADDRESS, expectOwnRows, MadeUpBroker, withoutWaiting } from "./made-up-broker.ts";

const TOPICS = "Metadata CreateTopics DeleteTopics Produce:3-9 ListOffsets";
const GROUPS = "Metadata FindCoordinator JoinGroup SyncGroup Heartbeat OffsetCommit:2-9";
const WRONG_FIELD: Rows = { "responses.length": "7" };
const REFUSED: Rows = { "(outcome)": "a closed connection" };
const OTHER_ERROR: Rows = { "responses[0].partitionResponses[0].errorCode": "CORRUPT_MESSAGE (2)" };

/** @param only patterns, without `behaviour/` */
async function run(only: string, options: Partial<RunOptions> = {}) {
  const isWanted = compilePatterns(only.split(" ").flatMap((pattern) => [pattern, `behaviour/${pattern}`]));
  const target = targetOf({ to: ADDRESS, write: true });
  const report = await withoutWaiting(() =>
    runConformance(target, { expectations: expectOwnRows(), isWanted, ...options }),
  );
  return { ...report, results: report.checks.map(({ id, result }) => `${id.split("/").at(-1)} ${result}`) };
}

/** Lets steps differ from Kafka. With `fromRun` 2, they only do when their series runs again. */
function failIn(names: string[], rows: Rows, fromRun = 1): Pick<RunOptions, "expectations"> {
  const ids: string[] = [];
  const isDue = (id: string): boolean => ids.filter((earlier) => earlier === id).length >= fromRun;
  const findOtherRows = (id: string) => {
    ids.push(id);
    return names.includes(id.split("/").at(-1)!) && (isDue(id) || id.endsWith("wrong-crc")) && rows;
  };
  return { expectations: expectOwnRows(findOtherRows) };
}

describe("the clean-up", () => {
  test.each([
    [false, 0],
    [true, 1],
  ])("with keep %s leaves %i topics", async (keep, count) => {
    const broker = new MadeUpBroker(TOPICS);
    const { prefix, leftovers } = await run("lookups/produce", { keep });
    expect([...broker.topics]).toEqual(Array(count).fill(expect.stringMatching(`^${prefix}-\\d+$`)));
    expect(prefix).toMatch(/^kwire-conformance-[0-9a-f]{8}$/);
    expect(leftovers).toEqual([]);
    expect(broker.connections.filter(({ isOpen }) => isOpen)).toEqual([]);
  });

  test("comes before the invalid requests", async () => {
    const broker = new MadeUpBroker(TOPICS);
    const events: string[] = [];
    broker.replies.DeleteTopics = () => void events.push("DeleteTopics");
    await run("lookups/produce manners/unknown-api-key", {
      onResult: ({ id }) => events.push(id.split("/").at(-1)!),
    });
    expect(events.join(" ")).toBe("produce DeleteTopics unknown-api-key");
  });

  test("names what each stage couldn't delete", async () => {
    const broker = new MadeUpBroker("Metadata CreateTopics Produce:3-9");
    const { leftovers } = await run("lookups/produce invalid-batches/no-batch");
    expect(broker.topics.size).toBe(2);
    expect(leftovers).toEqual([...broker.topics].map((name) => `topic ${name}`));
  });

  test("closes a connection that still waits", async () => {
    const broker = new MadeUpBroker(GROUPS);
    broker.replies.Heartbeat = () => ({ errorCode: 27 });
    await run("rebalance/heartbeat-says-rejoin", { keep: true });
    expect(broker.connections.map(({ isOpen }) => isOpen)).toEqual([false, false]);
  });
});

test("a run announces its start and each result", async () => {
  new MadeUpBroker(TOPICS);
  const events: unknown[] = [];
  const only = /^manners\/(?:unknown-api-key|pipelining)$/;
  const { checks, prefix, error } = await withoutWaiting(() =>
    runConformance(targetOf({ to: ADDRESS }), {
      expectations: expectOwnRows(),
      isWanted: (id) => only.test(id),
      onStart: (start) => events.push(start),
      onResult: ({ id }, total) => events.push(`${id} of ${total}`),
    }),
  );
  expect(events).toEqual([
    { prefix, isController: false, hasApi: expect.any(Function) },
    "manners/pipelining of 2",
    "manners/unknown-api-key of 2",
  ]);
  expect(checks.map(({ id }) => id)).toEqual(["manners/unknown-api-key", "manners/pipelining"]);
  expect(error).toBeUndefined();
});

describe("a step that wasn't asked for", () => {
  test.each([
    ["is reported if it stops the series", "produce", OTHER_ERROR, ["produce fail", "time-0 skipped"]],
    ["isn't if the series goes on", "time-in-empty-log", REFUSED, ["time-0 pass"]],
  ])("and fails %s", async (_, name, rows, results) => {
    new MadeUpBroker(TOPICS);
    expect((await run("lookups/time-0", failIn([name], rows))).results).toEqual(results);
  });
});

test.each([
  ["a wrong field", "pass", WRONG_FIELD],
  ["another error", "skipped", OTHER_ERROR],
  ["another offset", "skipped", { "responses[0].partitionResponses[0].baseOffset": "5" }],
])("after a write with %s, the next step's result is %s", async (_, result, rows) => {
  new MadeUpBroker(TOPICS).replies.Produce = ({ body }) => ({
    responses: [{ name: body.topicData[0].name, partitionResponses: [{}] }],
  });
  const { results } = await run("lookups/produce lookups/time-0", failIn(["produce"], rows));
  expect(results).toEqual(["produce fail", `time-0 ${result}`]);
});

describe("a step that only fails when its series runs again", () => {
  const UNKNOWN = "produce-unknown-partition";

  test.each([
    ["has failed if it stops its series", "lookups", ["produce", "unknown-timestamp"], 1, ["fail", "skipped"]],
    ["has failed if its series goes on", "record-errors", [UNKNOWN, "nothing-stored"], 1, ["fail", "pass"]],
    [
      "keeps its pass after an accepted invalid request",
      "record-errors",
      ["wrong-crc", UNKNOWN, "nothing-stored"],
      2,
      ["fail", "pass", "pass"],
    ],
  ])("%s", async (_, series, names, failureCount, results) => {
    new MadeUpBroker(TOPICS);
    const only = names.map((name) => `${series}/${name}`).join(" ");
    const { checks } = await run(only, failIn(names.slice(0, failureCount), OTHER_ERROR, 2));
    expect(checks.map(({ result }) => result)).toEqual(results);
    const ending =
      names[0] === "wrong-crc" ? /got no such field$/ : /got no such field\. It passed at first, and only failed/;
    expect(checks[0]!.reason).toMatch(ending);
  });

  test("isn't reported twice if it has failed before", async () => {
    new MadeUpBroker(TOPICS);
    const ids: string[] = [];
    await run("lookups/unknown-timestamp lookups/produce", {
      ...failIn(["produce"], REFUSED),
      onResult: ({ id }) => ids.push(id),
    });
    expect(ids).toEqual(["behaviour/lookups/produce", "behaviour/lookups/unknown-timestamp"]);
  });
});

test.each([
  ["member-id-required", "skipped"],
  ["find-coordinator", "pass"],
])("without the step %s, a join's result is %s", async (banned, result) => {
  new MadeUpBroker(`${GROUPS} LeaveGroup CreateTopics`);
  const isBanned = (id: string): boolean => id.endsWith(banned);
  const { checks } = await run(`classic-group/${banned} classic-group/join`, { isBanned });
  expect(checks).toMatchObject([{ result: "skipped", reason: "left out with --skip", isIntended: true }, { result }]);
});

test("after a crash, the other checks are skipped and nothing more is sent", async () => {
  const broker = new MadeUpBroker("ListGroups:0-2");
  broker.replies.ListGroups = ({ version }) => {
    broker.isDead = version === 1;
    return broker.isDead ? "closed" : {};
  };
  const { checks, error } = await run("bytes/ListGroups");
  expect(checks).toMatchObject([
    { result: "pass" },
    { result: "fail", reason: "the broker stopped responding", failure: { rows: { "(outcome)": "no broker" } } },
    { result: "skipped", reason: "the broker is gone. If a check crashes it, leave that out with --skip" },
  ]);
  expect(error?.message).toBe(`${ADDRESS}: the broker stopped responding after bytes/ListGroups/v1: refused`);
  expect(broker.list("ListGroups")).toHaveLength(2);
});

test("a broker that can't be reached any more ends the run", async () => {
  const error = new KwireError("refused", { code: "invalid-value" });
  new MadeUpBroker("ListGroups:0-1").replies.ListGroups = () => {
    throw error;
  };
  expect(await run("bytes/ListGroups")).toMatchObject({ error, results: ["v0 skipped", "v1 skipped"] });
});

test("a bug isn't taken for a broker's fault", async () => {
  const fail = (): never => {
    throw new TypeError("a bug");
  };
  new MadeUpBroker("ListGroups:0-0 Metadata").replies.ListGroups = fail;
  await expect(run("bytes/ListGroups")).rejects.toThrow("a bug");
  new MadeUpBroker("ListGroups:0-0 Metadata").replies.Metadata = fail;
  await expect(run("bytes/ListGroups")).rejects.toThrow("a bug");
});

test.each([
  [6, { result: "skipped", reason: "interrupted" }],
  [0, { result: "pass" }],
])("a check that gets the error %i while the run is interrupted has the result %j", async (errorCode, result) => {
  const interruption = new AbortController();
  const broker = new MadeUpBroker(TOPICS);
  broker.replies.Produce = ({ body }) => {
    interruption.abort();
    return { responses: [{ name: body.topicData[0].name, partitionResponses: [{ errorCode }] }] };
  };
  const expectations = failIn(["produce"], { "responses[0].partitionResponses[0].errorCode": "NONE (0)" });
  const { checks } = await run("lookups/produce", { ...expectations, signal: interruption.signal });
  expect(checks).toMatchObject([result]);
  expect([broker.list("Produce").length, broker.topics.size]).toEqual([1, 0]);
});

describe("a pause", () => {
  test("comes before its step, and other series run in it", async () => {
    const broker = new MadeUpBroker(`${GROUPS} CreateTopics ListGroups:0-0`);
    broker.replies.Heartbeat = () => ({ errorCode: 25 });
    await run("session-timeout-static bytes/ListGroups");
    const [sync, other, heartbeat] = broker.requests.filter(({ api }) => /^(?:Sync|List|Heart)/.test(api));
    expect([other!.api, other!.time - sync!.time, heartbeat!.time - sync!.time]).toEqual(["ListGroups", 0, 6500]);
  });

  test("that is over interrupts the level `bytes`", async () => {
    const broker = new MadeUpBroker(`${GROUPS} CreateTopics ListGroups:0-1`);
    broker.replies.Heartbeat = () => ({ errorCode: 25 });
    const delay = (): undefined => void vi.spyOn(performance, "now").mockReturnValue(Date.now() + 7000);
    broker.replies.ListGroups = delay;
    await run("session-timeout-static bytes/ListGroups", { keep: true });
    expect(broker.requests.slice(-3).map(({ api }) => api)).toEqual(["ListGroups", "Heartbeat", "ListGroups"]);
  });

  test("is left out once its series has stopped", async () => {
    const broker = new MadeUpBroker(GROUPS);
    const times: number[] = [];
    await run("session-timeout-static", { ...failIn(["join"], REFUSED), onResult: () => times.push(Date.now()) });
    expect(times).toEqual(Array(3).fill(broker.requests[0]!.time));
  });
});

test("a group that must reach the wrong broker gets a name that the first broker doesn't coordinate", async () => {
  const broker = new MadeUpBroker(`${GROUPS} CreateTopics`);
  broker.nodeIds = [1, 2];
  broker.replies.FindCoordinator = ({ body }: Body) =>
    body.coordinatorKeys[0].endsWith("c") ? {} : { coordinators: [{ nodeId: 1 }] };
  await run("wrong-coordinator/refuse/commit offsets/commit", { keep: true });
  expect(
    broker.list("OffsetCommit").map(({ body, nodeId }) => `${body.groupId.replace(/.*\d/, "")}@${nodeId}`),
  ).toEqual(["@1", "c@1"]);
});

test("a bug in kwire ends the run, and doesn't count as a use that passes", async () => {
  new MadeUpBroker(TOPICS);
  const bug = new TypeError("a bug");
  using _stage = vi.spyOn(ClientPreparation.prototype, "createTopic").mockRejectedValue(bug);
  await expect(run("uses/java/write")).rejects.toBe(bug);
});

test("a report tells of each check as it ends, with the number of all checks", async () => {
  new MadeUpBroker("ListGroups:0-1");
  const readTarget = () => targetOf({ to: ADDRESS });
  const report = new BrokerReport({
    to: ADDRESS,
    only: ["bytes/ListGroups"],
    connectionFlags: [],
    readTarget,
  });
  const progress: string[] = [];
  report.onProgress = ({ id }, total) => progress.push(`${id} of ${total}`);
  await report.run(new AbortController().signal);
  expect(progress).toEqual(["bytes/ListGroups/v0 of 2", "bytes/ListGroups/v1 of 2"]);
});
