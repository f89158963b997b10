// One fault must not hide another, and its consequences must not look like new bugs.
import { describe, expect, test } from "vitest";
import { SilenceBudget } from "../../../src/conformance/broker/connections/silences.ts";
import type { Body } from "../../../src/conformance/broker/model/check.ts";
import { isFlexible } from "../../../src/conformance/broker/model/request-frame.ts";
import { type ApiName, apiKeys, errorCodes, responses } from "../../../src/core/messages/index.ts";
import { editBatches } from "./editing-proxy.ts";
import { editRequests, editResponses, insertBytes, type RoughFault, testRoughBroker } from "./rough-broker.ts";

const editProduced = (edit: (partition: Body) => unknown) =>
  editResponses("Produce", "responses.partitionResponses", edit);
const editFetched = (edit: (partition: Body) => unknown) => editResponses("Fetch", "responses.partitions", edit);
const set = (fields: Body) => (entry: Body) => Object.assign(entry, fields);
const swapError = (from: number, errorCode: number) => (entry: Body) =>
  entry.errorCode === from && set({ errorCode })(entry);
const closeOn = (name: string, from = 0): RoughFault => ({
  intercept: ({ api, version }) => api.name === name && version >= from && "closed",
});

const NO_HEADERS = editFetched((partition) =>
  editBatches(partition, ({ records }) => records.map(set({ headers: [] }))),
);
const HIGH_WATERMARKS = editFetched((partition) => [partition.highWatermark++, partition.lastStableOffset++]);
const NO_IDEMPOTENCE = editRequests("Produce", ({ topicData }) =>
  editBatches(topicData[0].partitionData[0], set({ producerId: -1n, producerEpoch: -1, baseSequence: -1 })),
);
const DIRECT_JOINS = editRequests("JoinGroup", (request, cluster) => {
  if (request.memberId) return;
  request.memberId = crypto.randomUUID();
  cluster.getGroup(request.groupId).pendingIds.add(request.memberId);
});
const OFFERS_GROWTH = editResponses("ApiVersions", "", (response) =>
  response.apiKeys.push({ apiKey: apiKeys.CreatePartitions, minVersion: 0, maxVersion: 0 }),
);
const LOST_HEADERS = "Fetch returns the wrong `headers`.";

test("the cluster passes without faults", async () => {
  const run = await testRoughBroker("records partitions idempotence rebalance-follower", []);
  expect(run).toMatchObject({ titles: [], failed: [], skipped: [] });
});

describe("each field", () => {
  test("gets an entry, lost data first, and fields that are wrong together share one", async () => {
    const { causes } = await testRoughBroker("records", [HIGH_WATERMARKS, NO_HEADERS]);
    expect(causes).toMatchObject([
      { title: LOST_HEADERS, losesData: true, otherFields: [] },
      { title: "Fetch returns the wrong `highWatermark`.", losesData: false, otherFields: ["lastStableOffset"] },
    ]);
  });

  test("is judged in spite of spare bytes, which many APIs share", async () => {
    const run = await testRoughBroker("records", [insertBytes("Produce Fetch ListOffsets", 4), NO_HEADERS]);
    expect(run.titles).toEqual([
      LOST_HEADERS,
      expect.stringMatching(/^\w+ returns 4 bytes after its last field \(also \w+, \w+\)\.$/),
    ]);
    expect(run.skipped).toEqual([]);
  });

  test("isn't blamed if a field too many has shifted it", async () => {
    const { titles } = await testRoughBroker("classic-group-oldest", [insertBytes("Heartbeat", 4, 8)]);
    expect(titles).toEqual(["Heartbeat returns 4 bytes after its last field."]);
  });

  test("is judged in spite of a wrong CRC", async () => {
    const wrongCrc = editFetched((partition) => {
      partition.records = Buffer.from(partition.records ?? []);
      partition.records[17] ^= 1;
    });
    const { titles } = await testRoughBroker("records", [NO_HEADERS, wrongCrc]);
    expect(titles).toEqual(["Fetch returns records that don't decode.", LOST_HEADERS]);
  });
});

describe("a wrong offset in a Produce response", () => {
  const WRONG_OFFSET = editProduced((partition) => partition.baseOffset++);

  test("blocks nothing if the log is right", async () => {
    const run = await testRoughBroker("records idempotence", [WRONG_OFFSET, NO_HEADERS]);
    expect(run).toMatchObject({ titles: [LOST_HEADERS, "Produce returns the wrong `baseOffset`."], skipped: [] });
  });

  test("doesn't hide a duplicate, which blocks the rest", async () => {
    const { causes, skipped } = await testRoughBroker("idempotence", [WRONG_OFFSET, NO_IDEMPOTENCE]);
    expect(causes.map(({ title, blocked }) => [title, blocked.length])).toEqual([
      ["Produce stores a repeated batch again.", 6],
      ["Produce returns the wrong `baseOffset`.", 0],
    ]);
    expect(skipped).toContain("idempotence/stored-once");
  });

  test("blocks the rest if the broker doesn't say where the log ends", async () => {
    const { skipped } = await testRoughBroker("records", [WRONG_OFFSET, closeOn("Fetch"), closeOn("ListOffsets")]);
    expect(skipped).toContain("records/second-batch");
  });
});

test.each([0n, 1_700_000_000_000n])("Produce gets the blame for an append time of %i", async (logAppendTimeMs) => {
  const { titles, failed } = await testRoughBroker("records", [editProduced(set({ logAppendTimeMs }))]);
  expect([titles, failed[0]]).toEqual([["Produce returns the wrong `logAppendTimeMs`."], "records/first-batch"]);
});

describe("a step", () => {
  test("that is refused with another error blocks nothing", async () => {
    const fault = editProduced(swapError(errorCodes.OUT_OF_ORDER_SEQUENCE_NUMBER, errorCodes.INVALID_RECORD));
    expect(await testRoughBroker("idempotence", [fault])).toMatchObject({
      failed: ["idempotence/gap-in-sequence"],
      skipped: [],
    });
  });

  test("that stores no record only blocks the checks that need one", async () => {
    const run = await testRoughBroker("own-logs", [closeOn("Produce")]);
    expect(run).toMatchObject({ skipped: ["own-logs/fetch"], passed: ["own-logs/commit", "own-logs/committed"] });
  });

  test("that accepts an entry for a missing partition blocks nothing", async () => {
    const fault = editResponses("OffsetCommit", "topics.partitions", set({ errorCode: 0 }));
    expect(await testRoughBroker("several-topics", [fault])).toMatchObject({
      failed: ["several-topics/commit"],
      skipped: [],
    });
  });

  test.each<[string, RoughFault]>([
    ["idempotence/first-batch", editResponses("InitProducerId", "", set({ producerId: -1n }))],
    ["classic-group-oldest/sync", editResponses("JoinGroup", "", set({ memberId: "" }))],
    ["classic-group-oldest/sync", editResponses("JoinGroup", "", set({ generationId: -1 }))],
  ])("that gets no ID blocks %s", async (id, fault) => {
    expect((await testRoughBroker(id, [fault])).skipped).toEqual([id]);
  });

  test("that should be refused takes the blame for what is read back", async () => {
    const fault = editRequests("OffsetCommit", set({ generationIdOrMemberEpoch: 1 }));
    const { causes } = await testRoughBroker("classic-group", [fault]);
    expect(causes).toMatchObject([
      { title: "OffsetCommit succeeds, where Kafka returns ILLEGAL_GENERATION.", checks: { length: 2 } },
    ]);
  });
});

describe("a second member joins", () => {
  test("without MEMBER_ID_REQUIRED", async () => {
    expect(await testRoughBroker("rebalance-follower", [DIRECT_JOINS])).toMatchObject({
      failed: ["rebalance-follower/member-id-required"],
      skipped: ["rebalance-follower/second-member-id"],
    });
  });

  test("a broker whose JoinGroup is older than that error", async () => {
    const run = await testRoughBroker("rebalance-follower", [], { maxVersions: { JoinGroup: 3 } });
    expect(run).toMatchObject({ failed: [], skipped: [] });
    expect(run.passed).toContain("rebalance-follower/follower-syncs");
  });
});

describe("a detour", () => {
  test("takes an older version", async () => {
    const run = await testRoughBroker("bytes/Produce records", [closeOn("Produce", 9), NO_HEADERS]);
    expect(run).toMatchObject({ titles: [LOST_HEADERS, "Produce closes the connection."], skipped: [] });
    expect(run.causes[1]!.versions).toMatchObject({ failed: { 0: 9 }, passed: expect.arrayContaining([3, 8]) });
  });

  test("does without CreatePartitions", async () => {
    expect(await testRoughBroker("partitions", [OFFERS_GROWTH])).toMatchObject({
      failed: ["partitions/add"],
      skipped: [],
    });
  });

  test("shows that CreatePartitions does nothing", async () => {
    const pretend: RoughFault = {
      intercept: ({ api, header, body }) =>
        api.name === "CreatePartitions" &&
        responses
          .CreatePartitions(0)
          .encodeFrame({ correlationId: Number(header.correlationId) }, { results: [{ name: body.topics[0].name }] }),
    };
    const run = await testRoughBroker("partitions", [OFFERS_GROWTH, pretend]);
    expect(run).toMatchObject({
      titles: ["CreatePartitions succeeds, but the new partitions don't work."],
      skipped: [],
    });
  });
});

describe("a series gets its topic", () => {
  test.each<[string, RoughFault]>([
    [
      "from an older CreateTopics",
      editRequests("CreateTopics", (request, _, version) => set({ validateOnly: version >= 5 })(request)),
    ],
    ["from Metadata", closeOn("CreateTopics")],
    [
      "next to a blank one",
      editResponses("Metadata", "", ({ topics }) => topics.unshift({ name: "", partitions: [] })),
    ],
  ])("%s", async (_, fault) => {
    expect(await testRoughBroker("records-oldest", [fault])).toMatchObject({ titles: [], skipped: [] });
  });

  test("or else the list says why not", async () => {
    const { causes } = await testRoughBroker("records-oldest", [closeOn("CreateTopics")], { createsTopics: false });
    expect(causes).toMatchObject([
      { title: "CreateTopics closes the connection when kwire creates a topic.", blocked: { length: 4 } },
    ]);
  });
});

describe("a trait", () => {
  const IDS = "bytes/Produce bytes/Fetch bytes/ListOffsets bytes/OffsetFetch bytes/OffsetCommit records offsets";

  test("of all failed requests is named once", async () => {
    const fault: RoughFault = { intercept: ({ api, version }) => isFlexible(api.name as ApiName, version) && "closed" };
    const { titles } = await testRoughBroker(IDS, [fault]);
    expect(titles).toEqual([
      expect.stringMatching(/^All \d+ requests in a flexible version fail \(.* and 2 more APIs\)\.$/),
    ]);
  });

  test("leaves the title of another failure alone", async () => {
    const fault: RoughFault = {
      intercept: ({ api, version }) =>
        (isFlexible(api.name as ApiName, version) || api.name === "OffsetFetch") && "closed",
    };
    const { titles } = await testRoughBroker(IDS, [fault]);
    expect(titles.length).toBeGreaterThan(1);
    expect(titles.filter((title) => title.includes("flexible version"))).toHaveLength(1);
  });

  test("isn't named if other requests with it work", async () => {
    const { titles } = await testRoughBroker(IDS, [closeOn("Fetch", 12), closeOn("ListOffsets", 6)]);
    expect(titles.sort()).toEqual(["Fetch closes the connection.", "ListOffsets closes the connection."]);
  });
});

test("a response to acks=0 is named as that", async () => {
  const { titles } = await testRoughBroker("manners/acks-0-has-no-response", []);
  expect(titles).toEqual(["Produce responds to a request with acks=0."]);
});

describe("silences", () => {
  const ignoreFetch = (isIgnored: (version: number) => boolean): RoughFault => ({
    intercept: ({ api, version }) => api.name === "Fetch" && isIgnored(version) && "silent",
  });

  test("only count in a row, and later requests are still sent", async () => {
    const fault = ignoreFetch((version) => [4, 6, 7, 8].includes(version));
    const run = await testRoughBroker("bytes/Fetch", [fault]);
    expect(run).toMatchObject({
      failed: ["bytes/Fetch/v4", "bytes/Fetch/v6", "bytes/Fetch/v7"],
      skipped: ["bytes/Fetch/v8"],
    });
    expect(run.causes).toMatchObject([{ blocked: { length: 1 } }]);
  });

  test("end the run after 30 timeouts", async () => {
    const { error, causes } = await testRoughBroker("bytes", [
      { intercept: ({ api }) => api.name !== "ApiVersions" && "silent" },
    ]);
    expect(error?.reason).toBe("kwire has waited 300 s for responses that didn't come");
    expect(causes.map(({ title }) => title)).toContain("Produce gets no response.");
  });

  test("shorten the wait, but not below the API's slowest response", () => {
    const silences = new SilenceBudget(1000);
    const waits = Array.from({ length: 8 }, () => {
      silences.noteSilence(["a"], 1);
      return silences.findWaitMs(["a", "b"]);
    });
    expect(waits).toEqual([1000, 250, 125, 63, 32, 16, 10, 10]);
    silences.noteResponse(["a"], 300);
    expect(silences.findWaitMs(["a"])).toBe(1000);
    silences.noteSilence([], 15_000);
    expect([silences.findWaitMs(["a"]), silences.findWaitMs(["b"])]).toEqual([450, 1000]);
  });
});

test.each<[string, string, RoughFault[]]>([
  [
    "an error instead of success and of other errors",
    "classic-group",
    [editResponses("Heartbeat", "", set({ errorCode: -1 }))],
  ],
  [
    "a bad entry, alone and between others",
    "offsets several-topics",
    [editResponses("OffsetCommit", "topics.partitions", set({ errorCode: 0 }))],
  ],
  [
    "a broker that leads nothing",
    "records",
    [
      editProduced(set({ errorCode: 6 })),
      editFetched(set({ errorCode: 6 })),
      editResponses("ListOffsets", "topics.partitions", set({ errorCode: 6 })),
    ],
  ],
])("one entry covers %s", async (_, ids, faults) => {
  const { titles, failed } = await testRoughBroker(ids, faults);
  expect([titles, failed.length > 1]).toEqual([[expect.any(String)], true]);
});

test.each<[string, string, RoughFault]>([
  [
    "Produce returns the wrong number of `responses`.",
    "records-oldest clients-gzip",
    editResponses("Produce", "", set({ responses: [] })),
  ],
  [
    "Produce leaves out an entry that Kafka returns.",
    "clients-gzip",
    editResponses("Produce", "", set({ responses: [] })),
  ],
  [
    "Fetch returns UNKNOWN_SERVER_ERROR.",
    "compression-gzip clients-gzip",
    editResponses("Fetch", "", set({ errorCode: -1 })),
  ],
  ["Fetch returns the wrong `topic`.", "two-topics", editResponses("Fetch", "responses", set({ topic: "" }))],
  [
    "FindCoordinator returns the wrong number of `coordinators`.",
    "offsets classic-group",
    editResponses("FindCoordinator", "", set({ coordinators: [] })),
  ],
])("%s has no entry for its consequences in %s", async (title, ids, fault) => {
  expect((await testRoughBroker(ids, [fault])).titles).toEqual([title]);
});

test("records are held against what was written, even if Produce has returned a wrong offset", async () => {
  const faults = [
    editProduced((partition) => partition.baseOffset++),
    editFetched((partition) => editBatches(partition, set({ baseSequence: 77 }))),
  ];
  expect(await testRoughBroker("idempotence clients-uncompressed", faults)).toMatchObject({
    titles: ["Produce returns the wrong `baseOffset`.", "Fetch returns the wrong `baseSequence`."],
    skipped: [],
  });
});

test("a log with fewer offsets than records is blamed on Produce, not on what reads it", async () => {
  const keepFirstRecord = editRequests("Produce", ({ topicData }) =>
    editBatches(topicData[0].partitionData[0], (batch) =>
      set({ records: batch.records.slice(0, 1), lastOffsetDelta: 0, lastOffset: undefined, maxTimestamp: undefined })(
        batch,
      ),
    ),
  );
  const { causes } = await testRoughBroker("records compression-gzip", [keepFirstRecord]);
  expect(causes).toMatchObject([{ title: "Produce accepts more records than it gives offsets to.", losesData: true }]);
});

test("a repeated write isn't blamed on the versions after the first", async () => {
  const { causes } = await testRoughBroker("write-versions", [NO_IDEMPOTENCE]);
  expect(causes).toMatchObject([{ title: "Produce stores a repeated batch again.", versions: null }]);
});

test("results don't depend on the number of jobs", async () => {
  const ids = "records idempotence rebalance-follower offsets waiting/at-end record-errors";
  const faults = [NO_HEADERS, DIRECT_JOINS, closeOn("OffsetCommit", 8)];
  const { titles, failed, passed, skipped } = await testRoughBroker(ids, faults);
  expect(titles).toHaveLength(3);
  expect(await testRoughBroker(ids, faults, { jobs: 8 })).toMatchObject({ titles, failed, passed, skipped });
});

test("Metadata isn't blamed for a replication factor that CreateTopics leaves at zero", async () => {
  const { titles } = await testRoughBroker("topics/metadata topics/create", [
    editResponses("CreateTopics", "topics", set({ replicationFactor: 0 })),
  ]);
  expect(titles).toEqual(["CreateTopics returns the wrong `replicationFactor`."]);
});

test("a topic too many isn't also a wrong name", async () => {
  const fault = editResponses("Metadata", "", ({ topics }) => topics.unshift({ name: "", partitions: [] }));
  const { titles, failed } = await testRoughBroker("bytes/Metadata/v4 topics/metadata", [fault]);
  expect([titles, failed.length]).toEqual([["Metadata returns the wrong number of `topics`."], 2]);
});

test("a broker that fails on any request with several partitions hears that once", async () => {
  const hasSeveral = (topic: Body) => (topic.partitions ?? topic.partitionData)?.length > 1;
  const fault: RoughFault = {
    intercept: ({ body }) => (body.topics ?? body.topicData ?? []).some(hasSeveral) && "closed",
  };
  const { titles } = await testRoughBroker("records-oldest offsets own-logs partitions", [fault]);
  expect(titles).toEqual([expect.stringMatching(/^All \d+ requests with several partitions of a topic fail/)]);
});

test("the log's end is only asked for the series' own topic", async () => {
  const { skipped } = await testRoughBroker("two-topics several-topics", [
    editProduced((partition) => partition.baseOffset++),
  ]);
  expect(skipped).toEqual([]);
});
