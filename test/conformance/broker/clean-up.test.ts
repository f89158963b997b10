import { describe, expect, onTestFinished, test, vi } from "vitest";
import { Cluster, isCold, roleOf } from "../../../src/conformance/broker/connections/cluster.ts";
import type { Links } from "../../../src/conformance/broker/connections/links.ts";
import type { Body, SeriesState } from "../../../src/conformance/broker/model/check.ts";
import {
  cleanUp,
  noteChanges,
  noteRequest,
  type Traces,
} from "../../../src/conformance/broker/preparation/clean-up.ts";
import { KwireError } from "../../../src/core/error/index.ts";
import type { ApiName } from "../../../src/core/messages/index.ts";
import { type Endpoint, endpointOf } from "../../../src/traffic/capture/index.ts";
import { inVirtualTime } from "../cluster/virtual-time.ts";

/** A cluster whose responses are the results of a function. */
function scripted(respond: (api: ApiName, body: Body) => Body, { death = "", write = true, versions = [4] } = {}) {
  const sent: { api: ApiName; body: Body; host: string | undefined }[] = [];
  const links = {
    target: { endpoint: endpointOf("first", 1), write, timeoutMs: 10_000 },
    deathOf: async () => death || undefined,
    versionsOf: () => versions,
    ask: async (api: ApiName, body: Body, at?: Endpoint) => {
      if (api !== "FindCoordinator") sent.push({ api, body, host: at?.address });
      return respond(api, body);
    },
  } as unknown as Links;
  const cluster = new Cluster(links, undefined);
  return { sent, cluster, clean: (...all: Traces[]) => cleanUp(links, cluster, all) };
}

function tracesOf(apis: ApiName[], more: Partial<Traces> = {}, members: Partial<SeriesState> = {}): Traces {
  const state = {
    name: "n",
    groupId: members.name ?? "n",
    missing: "m",
    memberId: "",
    secondMemberId: "",
    ...members,
  } as SeriesState;
  return {
    state,
    apis: new Set(apis),
    topics: new Set(["n", "m"]),
    created: new Set(),
    groups: new Set(),
    acls: [],
    deletedAcls: new Set(),
    ...more,
  };
}

describe("the clean-up", () => {
  test("sends nothing after requests that only read", async () => {
    const { clean, sent } = scripted(() => ({}));
    expect([await clean(tracesOf(["Metadata"])), sent]).toEqual([[], []]);
  });

  test("removes members, then groups and ACLs, and topics last", async () => {
    const { clean, sent } = scripted(() => ({ responses: [] }));
    const classic = tracesOf(["JoinGroup", "CreateAcls", "CreateTopics"], {}, { memberId: "a", secondMemberId: "b" });
    expect(await clean(classic, tracesOf(["ConsumerGroupHeartbeat"], {}, { name: "o", memberId: "c" }))).toEqual([]);
    expect(sent).toMatchObject([
      { api: "LeaveGroup", body: { groupId: "n", memberId: "a", members: [{ memberId: "a" }] } },
      { api: "LeaveGroup", body: { memberId: "b" } },
      { api: "DeleteGroups", body: { groupsNames: ["m"] } },
      { api: "DeleteGroups", body: { groupsNames: ["n"] } },
      { api: "DeleteAcls", body: { filters: [{ resourceNameFilter: "m", patternTypeFilter: 3 }] } },
      { api: "ConsumerGroupHeartbeat", body: { groupId: "o", memberId: "c", memberEpoch: -1 } },
      { api: "DeleteGroups", body: { groupsNames: ["m"] } },
      { api: "DeleteGroups", body: { groupsNames: ["o"] } },
      { api: "DeleteTopics", body: { topicNames: ["n", "m"], topics: [{ name: "n" }, { name: "m" }] } },
    ]);
  });

  const everything = () =>
    tracesOf(["OffsetCommit", "CreateAcls"], {
      groups: new Set(["n"]),
      created: new Set(["n"]),
      acls: [{ resourceType: 2, resourceName: "m" }],
    });

  test.each([
    [0, []],
    [3, []],
    [69, []],
    [68, ["group n", "ACL of topic m", "topic n"]],
  ])("after the error %i, reports %j", async (errorCode, left) => {
    const responses = [
      { name: "m", errorCode: 3 },
      { name: "n", errorCode },
    ];
    const { clean } = scripted(() => ({ responses }));
    expect(await clean(everything())).toEqual(left);
  });

  test.each([{ death: "refused" }, { versions: [] }])("reports all and sends nothing with %j", async (options) => {
    const { clean, sent } = scripted(() => ({}), options);
    expect([await clean(everything()), sent]).toEqual([["group n", "ACL of topic m", "topic n"], []]);
  });

  test("tries a broken API once, and reports no group that may not exist", async () => {
    const { clean, sent } = scripted((api) => {
      if (api === "FindCoordinator") return {};
      throw new KwireError("broken", { code: "malformed" });
    });
    expect([await clean(tracesOf(["OffsetFetch"])), sent.length]).toEqual([[], 1]);
  });

  test("waits for a coordinator that is loading", async () => {
    let count = 0;
    const { clean } = scripted((api) => ({ errorCode: api === "DeleteGroups" && ++count === 2 ? 14 : 0 }));
    expect([await clean(tracesOf(["OffsetCommit"], { groups: new Set(["n"]) })), count]).toEqual([[], 3]);
  });

  test("knows what a series has created", () => {
    const traces = tracesOf([], { topics: new Set("abcd") });
    const topics = [{ name: "a" }, { name: "d", errorCode: 36 }, { name: "b" }, { name: "foreign" }];
    noteChanges(traces, "CreateTopics", {}, { topics });
    noteChanges(traces, "CreateTopics", { validateOnly: true }, { topics: [{ name: "c" }] });
    noteChanges(traces, "DeleteTopics", {}, { responses: [{ name: "a" }] });
    for (const api of ["JoinGroup", "ConsumerGroupHeartbeat", "Metadata"] as const)
      noteChanges(traces, api, { groupId: api }, {});
    noteChanges(traces, "JoinGroup", { groupId: "refused" }, { errorCode: 25 });
    for (const api of ["OffsetCommit", "TxnOffsetCommit"] as const)
      noteChanges(traces, api, { groupId: api }, { topics: [{ partitions: [{ errorCode: 3 }, { errorCode: 0 }] }] });
    expect([...traces.created]).toEqual(["b"]);
    expect([...traces.groups]).toEqual(["JoinGroup", "ConsumerGroupHeartbeat", "OffsetCommit", "TxnOffsetCommit"]);
  });

  test("deletes exactly the ACLs that it made, and names them if that is refused", async () => {
    const traces = tracesOf(["CreateAcls"]);
    const creations = ["made", "refused"].map((resourceName) => ({
      resourceType: 2,
      resourceName,
      principal: "User:m",
    }));
    noteRequest(traces, "CreateAcls", { creations });
    expect(traces.acls).toEqual(creations);
    noteChanges(traces, "CreateAcls", { creations }, { results: [{ errorCode: 0 }, { errorCode: 42 }] });
    const { clean, sent } = scripted(() => ({ filterResults: [{ errorCode: 31 }] }));
    expect(await clean(traces)).toEqual(["ACL of topic made"]);
    expect(sent[0]!.body.filters).toMatchObject([
      { resourceNameFilter: "m" },
      { resourceNameFilter: "made", principalFilter: "User:m" },
    ]);
  });

  test("names no ACL that a check has deleted, also if the broker has died since", async () => {
    const traces = tracesOf([]);
    const acl = { resourceType: 2, principal: "User:m", host: "*", operation: 3, permissionType: 3 };
    const creations = ["deleted", "refused", "prefixed", "other"].map((resourceName) => ({
      ...acl,
      resourceName,
      resourcePatternType: 3,
    }));
    noteRequest(traces, "CreateAcls", { creations });
    const matchingAcls = [
      { ...acl, resourceName: "deleted", patternType: 3, errorCode: 0 },
      { ...acl, resourceName: "refused", patternType: 3, errorCode: 31 },
      { ...acl, resourceName: "prefixed", patternType: 4, errorCode: 0 },
      { ...acl, resourceName: "other", patternType: 3, errorCode: 0, operation: 4 },
    ];
    noteChanges(traces, "DeleteAcls", {}, { filterResults: [{ matchingAcls }] });
    const { clean } = scripted(() => ({}), { death: "refused" });
    expect(await clean(traces)).toEqual(["ACL of topic refused", "ACL of topic prefixed", "ACL of topic other"]);
    expect(await clean(tracesOf(["CreateAcls"]))).toEqual([]);
  });
});

test.each([
  ["transaction", "AddPartitionsToTxn AddOffsetsToTxn EndTxn DescribeTransactions ListTransactions"],
  ["controller", "CreateTopics DeleteTopics CreatePartitions ElectLeaders ListPartitionReassignments"],
  ["group", "JoinGroup Heartbeat OffsetCommit OffsetFetch OffsetDelete TxnOffsetCommit DeleteGroups"],
  ["leader", "Produce Fetch ListOffsets DeleteRecords InitProducerId ReadShareGroupState"],
])("the %s broker gets %s", (role, apis) => {
  expect(apis.split(" ").filter((api) => roleOf(api as ApiName, {}) !== role)).toEqual([]);
  expect(roleOf("InitProducerId", { transactionalId: "t" })).toBe("transaction");
});

test("only the errors of a broker that is starting are waited for", () => {
  expect([...Array(130).keys()].filter((errorCode) => isCold({ errorCode }))).toEqual([5, 6, 14, 15, 16, 19, 51]);
});

describe("a cluster", () => {
  const respondAs = (brokerCount: number) => (api: ApiName, body: Body) => {
    if (api === "FindCoordinator") return { coordinators: [{ errorCode: 0, nodeId: 2 + body.keyType }] };
    const brokers = Array.from({ length: brokerCount }, (_, nodeId) => ({ nodeId, host: `b${nodeId}`, port: 1 }));
    const partitions = [
      { partitionIndex: 1, leaderId: 3 },
      { partitionIndex: 0, leaderId: 0 },
    ];
    return { brokers, controllerId: 1, topics: [{ errorCode: 0, topicId: "id", partitions }] };
  };

  test.each([
    [4, true, "b0 b1 b2 b3"],
    [4, false, "first first first first"],
    [1, true, "first first first first"],
  ])("of %i brokers, with write %s, has its roles at %s", async (count, write, hosts) => {
    const { cluster } = scripted(respondAs(count), { write });
    await cluster.describe("t");
    const roles = ["leader", "controller", "group", "transaction"] as const;
    const found = await Promise.all(roles.map((role) => cluster.find(role, "t")));
    expect(found.map(({ address }) => address).join(" ")).toBe(hosts);
  });

  test.each([
    [3, 1],
    [4, -1],
  ])("creates a topic with v%i and the factor %i, and asks its leader", async (version, replicationFactor) => {
    const { cluster, sent } = scripted(respondAs(2), { versions: [version] });
    expect(await cluster.createTopic("t")).toBe("id");
    expect(sent).toMatchObject([
      { api: "CreateTopics", body: { topics: [{ name: "t", numPartitions: 1, replicationFactor }] } },
      { api: "Metadata", body: { allowAutoTopicCreation: false } },
      { api: "Metadata", host: "b0" },
    ]);
  });

  test.each([
    [[4], 29, "CreateTopics returns TOPIC_AUTHORIZATION_FAILED", 1],
    [[], 29, "Metadata returns TOPIC_AUTHORIZATION_FAILED", 1],
    [[], 3, "Metadata returns UNKNOWN_TOPIC_OR_PARTITION", 6],
  ])("with CreateTopics %j gives up on the error %i", async (versions, errorCode, message, count) => {
    const { cluster, sent } = scripted(() => ({ brokers: [], topics: [{ errorCode, partitions: [] }] }), { versions });
    await expect(inVirtualTime(() => cluster.createTopic("t"))).rejects.toThrow(message);
    expect(sent).toHaveLength(count);
  });

  test("has less patience after each wait in vain, down to half a second", async () => {
    vi.useFakeTimers({ toFake: ["Date"] });
    onTestFinished(() => void vi.useRealTimers());
    const { cluster } = scripted(() => ({}));
    const counts: number[] = [];
    for (const patienceMs of [20_000, 5000, 1250, 500, 500]) {
      let count = 0;
      const attempt = async (): Promise<number> => {
        vi.setSystemTime(Date.now() + (count === 0 ? patienceMs : 1));
        return ++count;
      };
      counts.push(await cluster.patiently(attempt, (result) => result === 3));
    }
    expect(counts).toEqual([2, 2, 2, 2, 2]);
  });
});

test("a timeout that never comes leaves other waits their patience", async () => {
  const { cluster } = scripted(() => ({}));
  let now = 0;
  const clock = vi.spyOn(Date, "now").mockImplementation(() => now);
  onTestFinished(() => clock.mockRestore());
  const countAttempts = (extraMs?: number): Promise<number> => {
    let count = 0;
    const attempt = async (): Promise<number> => {
      now += 8000;
      return ++count;
    };
    return cluster.patiently(attempt, () => false, extraMs);
  };
  expect([await countAttempts(1), await countAttempts(1), await countAttempts()]).toEqual([3, 1, 3]);
});
