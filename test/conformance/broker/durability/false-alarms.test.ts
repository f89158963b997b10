// Kafka's own delays, and bugs that have nothing to do with restarts, aren't faults of durability.
import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, test, vi } from "vitest";
import { DURABILITY_CHECKS } from "../../../../src/conformance/broker/index.ts";
import type { Body } from "../../../../src/conformance/broker/model/check.ts";
import { defaultCatalog } from "../../../../src/core/catalog/index.ts";
import { errorCodes } from "../../../../src/core/messages/index.ts";
import { editRequests, editResponses, type RoughFault } from "../rough-broker.ts";
import type { Change } from "./journal.ts";
import type { StoredCluster } from "./stored-cluster.ts";
import { runVirtually, VirtualProcess } from "./virtual-run.ts";

/** Plants a fault that only acts for a time after each start. */
function whileStarting(ms: number, makeFault: (isStarting: () => boolean) => RoughFault): RoughFault {
  return {
    plant(cluster) {
      const endTime = Date.now() + ms;
      makeFault(() => Date.now() < endTime).plant!(cluster);
    },
  };
}

function refuseAtFirst(
  api: Parameters<typeof editResponses>[0],
  path: string,
  error: keyof typeof errorCodes,
  ms: number,
): RoughFault {
  return whileStarting(ms, (isStarting) =>
    editResponses(api, path, (struct) => {
      // Later versions have an error for each group or coordinator.
      const entries = [struct, ...(struct.groups ?? struct.coordinators ?? [])];
      if (isStarting()) for (const entry of entries) entry.errorCode = errorCodes[error];
    }),
  );
}

/** Returns a function that says whether it first got a key less than this long ago. */
function trackAges(ms: number): (key: string) => boolean {
  const endTimes = new Map<string, number>();
  return (key) => {
    if (!endTimes.has(key)) endTimes.set(key, Date.now() + ms);
    return Date.now() < endTimes.get(key)!;
  };
}

function delayLeaders(ms: number): RoughFault {
  const isNew = trackAges(ms);
  return editResponses("Metadata", "topics", (topic) => {
    if (!topic.errorCode && isNew(topic.name))
      Object.assign(topic, { errorCode: errorCodes.LEADER_NOT_AVAILABLE, partitions: [] });
  });
}

function delayStableOffset(ms: number): RoughFault {
  const isNew = trackAges(ms);
  return {
    plant: ({ script }) =>
      script.after("Fetch", "each", ({ responses: [topic] }: Body, { decoded }) => {
        const [partition] = topic.partitions;
        if (decoded!.body.isolationLevel && isNew(`${topic.topic} ${topic.topicId} ${partition.lastStableOffset}`))
          Object.assign(partition, { lastStableOffset: 0n, records: new Uint8Array(0) });
      }),
  };
}

function wrapDeletions(wrap: (deleteTopic: () => void) => unknown): RoughFault {
  return {
    plant(cluster: StoredCluster) {
      const apply = cluster.change.bind(cluster);
      cluster.change = (change: Change) =>
        change.kind === "topic-deletion" ? wrap(() => apply(change)) : apply(change);
    },
  };
}

function hideApis(...names: string[]): RoughFault {
  const apiKeys = names.map((name) => defaultCatalog().api(name).apiKey);
  return {
    ...editResponses("ApiVersions", "", (response) => {
      response.apiKeys = response.apiKeys.filter(({ apiKey }: Body) => !apiKeys.includes(apiKey));
    }),
    intercept: ({ api }) => names.includes(api.name) && "closed",
  };
}

async function expectPasses(ids: string, faults: RoughFault[], bugs: string[] = []): Promise<void> {
  const run = await runVirtually(ids, new VirtualProcess(bugs, faults));
  expect(run).toMatchObject({ others: [], error: undefined });
  expect(run.passed).toHaveLength(ids.split(" ").length);
}

describe("as on Kafka,", () => {
  test.each<[string, string, RoughFault]>([
    ["a new topic may take 7 s to get a leader", "kill/records", delayLeaders(7000)],
    [
      "a log may load for 7 s",
      "kill/records",
      refuseAtFirst("Fetch", "responses.partitions", "NOT_LEADER_OR_FOLLOWER", 7000),
    ],
    [
      "a coordinator may be missing for 20 s",
      "kill/commits",
      refuseAtFirst("FindCoordinator", "", "COORDINATOR_NOT_AVAILABLE", 20_000),
    ],
    [
      "a group may load for 20 s",
      "kill/commits",
      refuseAtFirst("OffsetFetch", "", "COORDINATOR_LOAD_IN_PROGRESS", 20_000),
    ],
    [
      "a transaction may load for 20 s",
      "kill/next-transaction",
      refuseAtFirst("InitProducerId", "", "COORDINATOR_LOAD_IN_PROGRESS", 20_000),
    ],
    ["the last stable offset may lag by 12 s", "kill/later-commit", delayStableOffset(12_000)],
    [
      "a deleted topic may be served for 3 s",
      "kill/deleted-topic kill/recreated-topic",
      wrapDeletions((deleteTopic) => sleep(3000).then(deleteTopic)),
    ],
  ])("%s, unless --timeout is much shorter", async (_, ids, fault) => {
    await expectPasses(ids, [fault]);
    expect((await runVirtually(ids, new VirtualProcess([], [fault]), { timeoutMs: 200 })).passed).toEqual([]);
  });

  test("a loading coordinator may miss a deletion, so kwire waits for it", async () => {
    const onDeletion = vi.fn();
    await expectPasses("kill/deleted-commits", [
      refuseAtFirst("OffsetFetch", "", "COORDINATOR_LOAD_IN_PROGRESS", 7000),
      whileStarting(7000, (isLoading) =>
        wrapDeletions((deleteTopic) => {
          onDeletion({ isLoading: isLoading() });
          deleteTopic();
        }),
      ),
    ]);
    expect(onDeletion).toHaveBeenNthCalledWith(1, { isLoading: false });
  });

  test.each(["kill/deleted-records", "kill/emptied-log"])("SIGKILL may undo DeleteRecords in %s", (id) =>
    expectPasses(id, [], ["forgets-log-start"]),
  );

  test("after DeleteRecords, a retry may be stored again, and a lookup by time may find nothing", () => {
    const deleting = DURABILITY_CHECKS.filter(
      ({ id, script }) => id.includes("/term/") && script.phases.flat().some((step) => step.do === "delete-records"),
    );
    return expectPasses(deleting.map(({ id }) => id).join(" "), [], ["forgets-sequences", "loses-time-index"]);
  });
});

test("a coordinator that never finishes loading after a restart is a failure", async () => {
  const broker = new VirtualProcess();
  broker.faults.push(
    editResponses("OffsetFetch", "groups", (group) => {
      if (broker.receivedSignals.length > 0) group.errorCode = errorCodes.COORDINATOR_LOAD_IN_PROGRESS;
    }),
  );
  const { titles } = await runVirtually("kill/commits", broker, { timeoutMs: 1000 });
  expect(titles).toEqual(["After SIGKILL, OffsetFetch returns COORDINATOR_LOAD_IN_PROGRESS."]);
});

describe.each<[string, RoughFault]>([
  [
    "closes the connection for flexible Fetch versions",
    { intercept: ({ api, version }) => api.name === "Fetch" && version >= 12 && "closed" },
  ],
  [
    "truncates flexible Produce responses",
    { rewrite: (bytes, { api, version }) => (api.name === "Produce" && version >= 9 ? bytes.subarray(0, 20) : bytes) },
  ],
  ["has no CreateTopics", hideApis("CreateTopics")],
  [
    "gives each topic one partition",
    editRequests("CreateTopics", ({ topics }) => Object.assign(topics[0], { numPartitions: 1, assignments: [] })),
  ],
  [
    "always returns base offset 0",
    editResponses("Produce", "responses.partitionResponses", (entry) => Object.assign(entry, { baseOffset: 0n })),
  ],
])("a broker that %s", (_, fault) => {
  test("passes if it keeps its data", () => expectPasses("kill/batches kill/retry", [fault]));

  test("fails if it loses a record", async () => {
    const { titles } = await runVirtually("kill/records", new VirtualProcess(["kill-loses-last-batch"], [fault]), {
      timeoutMs: 1000,
    });
    expect(titles).toEqual(["After SIGKILL, acknowledged records are gone."]);
  });
});

test("a check is absent if the broker lacks one of its APIs", async () => {
  const fault = hideApis("ListOffsets", "OffsetCommit", "InitProducerId", "DeleteTopics", "DeleteRecords");
  const absent = ["log-end", "commits", "retry", "deleted-topic", "emptied-log", "later-commit"].map(
    (name) => `kill/${name}`,
  );
  expect(await runVirtually(`kill/records ${absent.join(" ")}`, new VirtualProcess([], [fault]))).toMatchObject({
    passed: ["kill/records"],
    absent,
  });
});

test("a check is skipped if its steps fail without a restart too", async () => {
  const fault = editResponses("Fetch", "responses.partitions", (entry) =>
    Object.assign(entry, { abortedTransactions: [] }),
  );
  expect(await runVirtually("kill/later-abort", new VirtualProcess([], [fault]))).toMatchObject({
    others: [expect.stringMatching(/^skipped .* the steps fail even without load or a restart/)],
    restartCount: 0,
  });
});

test.each([
  ["MESSAGE_TOO_LARGE", "skipped"],
  ["RECORD_LIST_TOO_LARGE", "skipped"],
  ["POLICY_VIOLATION", "skipped"],
  ["UNKNOWN_SERVER_ERROR", "fail"],
] as const)("if a large batch gets %s, the result is %s", async (error, result) => {
  const fault = editRequests("Produce", ({ topicData: [{ name, partitionData }] }, { script }) => {
    if (partitionData[0].records.length > 100_000) script.refuse(`Produce ${name}-0`, 1, errorCodes[error]);
  });
  const { checks } = await runVirtually("running/segments", new VirtualProcess([], [fault]));
  expect(checks).toMatchObject([{ result, reason: expect.stringContaining(error) }]);
});

test.each([
  ["REQUEST_TIMED_OUT", "pass"],
  ["NOT_CONTROLLER", "fail"],
  ["TOPIC_ALREADY_EXISTS", "fail"],
] as const)("if CreateTopics creates a topic but returns %s, the result is %s", async (error, result) => {
  const fault = editResponses("CreateTopics", "topics", (topic) => {
    if (topic.name.endsWith("-n5")) topic.errorCode ||= errorCodes[error];
  });
  const { checks } = await runVirtually("running/concurrent-topics", new VirtualProcess([], [fault]));
  expect(checks).toMatchObject([{ result }]);
});

test("a version of an API that never gets a response is only sent once", async () => {
  const versions: number[] = [];
  const fault: RoughFault = {
    intercept: ({ api, version }) => api.name === "DeleteRecords" && versions.push(version) > 0 && "silent",
  };
  const run = await runVirtually("kill/records kill/emptied-log", new VirtualProcess([], [fault]), { timeoutMs: 1000 });
  expect(run).toMatchObject({ passed: ["kill/records"], skipped: ["kill/emptied-log"] });
  expect(versions).toEqual([2, 1]);
});

test("a version that has got a response isn't given up after one silence", async () => {
  let count = 0;
  const fault: RoughFault = { intercept: ({ api }) => api.name === "Fetch" && ++count === 2 && "silent" };
  expect(await runVirtually("term/records kill/records", new VirtualProcess([], [fault]))).toMatchObject({
    failed: ["term/records"],
    passed: ["kill/records"],
  });
});
