import { describe, expect, onTestFinished, test, vi } from "vitest";
import type { RecordForms } from "../../../../src/traffic/dissect/index.ts";
import type { Check } from "../../../../src/troubleshoot/diagnosis/check.ts";
import { CLUSTER_CHECKS } from "../../../../src/troubleshoot/diagnosis/checks/cluster/all.ts";
import { ProbeFacts } from "../../../../src/troubleshoot/ledger/probe/probe-facts.ts";
import type { Question } from "../../ledger/simulation/network.ts";
import { idsOf, listOffsets, type State, type Watch, watch } from "./watch.ts";

type Scene = [title: string, ids: string[], stateAt: (time: number) => State, options?: Watch];
type Replicas = [leaderId: number, replicaNodes: number[], isrNodes: number[]];

const OFFSETS = "__consumer_offsets";
const BROKERS = [1, 2, 3].map((nodeId) => ({ nodeId, host: `kafka-${nodeId}`, port: 9092 }));
const OBSERVERS = '{"version":1,"replicas":[{"count":2}],"observers":[{"count":1}]}';

const ask = (api: Question["api"], version: number, response: object, request = {}): Question => ({
  api,
  version,
  request,
  response,
});
const metadata = (fields: object, names?: string[]): Question =>
  ask(
    "Metadata",
    9,
    { brokers: BROKERS, clusterId: "prod", ...fields },
    { topics: names?.map((name) => ({ name })) ?? null },
  );
const layout = (name: string, all: Replicas[]): Question => {
  const partitions = all.map(([leaderId, replicaNodes, isrNodes], partitionIndex) => ({
    partitionIndex,
    leaderId,
    replicaNodes,
    isrNodes,
  }));
  return metadata({ topics: [{ name, partitions }] });
};
const setting = (resourceName: string, name: string, value: string, resourceType = 2): Question =>
  ask("DescribeConfigs", 4, { results: [{ resourceType, resourceName, configs: [{ name, value }] }] });
const after = (...questions: Question[]): Watch => ({ after: questions });
const orders = (replicas: Replicas, ...more: Question[]): Watch => ({
  after: [
    layout("orders", [replicas]),
    setting("orders", "min.insync.replicas", "2"),
    ask("ListPartitionReassignments", 0, {}),
    ...more,
  ],
});
/** Java's hash code of "billing" is -109829509, so partition 9 of 50 stores the group. */
const offsets = (index: number, replicas: Replicas): Watch =>
  after(
    layout(OFFSETS, new Array<Replicas>(50).fill([1, [1, 2], [1, 2]]).with(index, replicas)),
    setting(OFFSETS, "min.insync.replicas", "2"),
  );
const otherGroup = (errorCode: number): Question =>
  ask("DescribeGroups", 6, { groups: [{ groupId: "audit", errorCode }] }, { groups: ["audit"] });
const transaction = (transactionState: string): Watch => {
  const state = { transactionalId: "pay", producerId: 7n, transactionState };
  const partitions = [{ partitionIndex: 0, activeProducers: [{ producerId: 7n, currentTxnStartOffset: 100n }] }];
  const details = {
    ...state,
    transactionStartTimeMs: 1_700_000_000_000n,
    topics: [{ topic: "orders", partitions: [0] }],
  };
  return after(
    ask("DescribeProducers", 0, { topics: [{ name: "orders", partitions }] }),
    ask("ListTransactions", 0, { transactionStates: [state] }),
    ask("DescribeTransactions", 0, { transactionStates: [details] }),
    listOffsets([100], -1n, 1),
  );
};
const failingEnd: Question = {
  ...listOffsets([0], -1n, 0),
  response: { topics: [{ name: "orders", partitions: [{ partitionIndex: 0, errorCode: 56 }] }] },
};
const oldBroker = ask("ApiVersions", 3, { apiKeys: [{ apiKey: 1, maxVersion: 15 }] });
const observers = setting("orders", "confluent.placement.constraints", OBSERVERS);

const well = (t: number): State => ({ ends: [20 * t], commits: [20 * t] });
const still = (t: number): State => ({ ends: [500 + 20 * t], commits: [100] });
const blocked = (t: number): State => ({ ...still(t), stable: [100] });
const rebalancing = (t: number): State => ({ ...still(t), groupState: "Reconciling" });
const unowned = (t: number): State => ({ ends: [20 * t, 30], commits: [20 * t, -1], members: { a: [0] } });
const byCount =
  (lag: number) =>
  (t: number): State => ({
    ends: [20 * t, 100 + lag - Number(t < 3)],
    commits: [50 * Math.floor((20 * t) / 50), 100],
  });
const shared =
  (client: string) =>
  (t: number): State => ({
    ends: [20 * t, 20 * t],
    commits: [20 * t, client === "b" ? 0 : 20 * t],
    members: { a: [0], [client]: [1] },
    subscriptions: { [client]: "refunds" },
  });

const SCENES: Scene[] = [
  ["a missing topic", ["unknown-topic"], well, after(metadata({ topics: [{ name: "x", errorCode: 3 }] }, ["x"]))],
  ["a missing group", ["unknown-group"], well, after(otherGroup(69))],
  ["a group without a coordinator", ["no-coordinator"], well, after(otherGroup(16))],
  ["a hidden group", ["not-authorized"], well, after(otherGroup(30))],
  [
    "too few brokers for the offsets topic",
    ["internal-topic-replicas"],
    well,
    {
      seconds: -1,
      after: [
        otherGroup(15),
        setting("1", "offsets.topic.replication.factor", "3", 4),
        metadata({ brokers: BROKERS.slice(0, 1), topics: [{ name: OFFSETS, errorCode: 3 }] }, [OFFSETS]),
      ],
    },
  ],
  [
    "one address",
    ["shared-address"],
    well,
    after(metadata({ brokers: BROKERS.map((node) => ({ ...node, host: "lb" })) })),
  ],
  ["another cluster", ["wrong-broker"], well, after(metadata({ clusterId: "test" }))],
  ["a silent broker", ["broker-stalled"], well, after({ ...listOffsets([1], -1n, 0), timeout: "silent" })],
  [
    "a lost broker",
    ["broker-unreachable"],
    well,
    after({ ...listOffsets([1], -1n, 0), timeout: "silent", closedBy: "broker" }),
  ],
  ["a failing partition", ["persistent-error"], well, { seconds: -1, isNamed: false, after: [failingEnd, failingEnd] }],
  ["a quota", ["note throttled"], well, after(ask("DescribeConfigs", 4, { throttleTimeMs: 2000 }))],
  ["no controller", ["quorum-degraded"], well, after(ask("DescribeQuorum", 1, { errorCode: 7 }))],
  [
    "a failed disk",
    ["storage-error"],
    well,
    after(ask("DescribeLogDirs", 4, { results: [{ errorCode: 56, logDir: "/d" }] })),
  ],

  ["exactly min.insync.replicas", ["isr-shrinks"], well, orders([1, [1, 2, 3], [1, 2]])],
  ["one below min.insync.replicas", ["not-enough-replicas"], well, orders([1, [1, 2, 3], [1]])],
  ["one replica before Kafka 3.7", ["not-enough-replicas"], well, orders([1, [1], [1]], oldBroker)],
  ["one replica since Kafka 3.7", [], well, orders([1, [1], [1]])],
  ["no list of replicas", [], well, orders([1, [], []], oldBroker)],
  ["no leader", ["offline-partition"], well, orders([-1, [4], [4]])],
  ["an unlisted leader", ["offline-partition"], well, orders([4, [4], [4]])],
  ["an unlisted follower", ["isr-shrinks"], well, orders([1, [1, 4], [1, 4]])],
  ["an observer", [], well, orders([1, [1, 2, 3], [1, 2]], observers)],
  ["an observer and a slow follower", ["not-enough-replicas"], well, orders([1, [1, 2, 3], [1]], observers)],

  ["the group's offsets without a leader", ["offline-partition"], still, offsets(9, [-1, [4], [4]])],
  ["the group's offsets below the minimum", ["not-enough-replicas"], rebalancing, offsets(9, [1, [1, 2], [1]])],
  ["another group's offsets without a leader", [], well, offsets(8, [-1, [4], [4]])],

  ["a partition without an owner", ["unread-records"], unowned],
  ["the same in a classic group", ["unread-records"], unowned, { isClassic: true }],
  ["the same in one sample", ["note unread-records"], unowned, { seconds: 0 }],
  ["the same without records", [], (t) => ({ ...unowned(t), starts: [0, 30] })],
  ["the same after a rebalance", [], (t) => ({ ...unowned(t), members: { [`a/${t > 14}`]: [0] } })],
  ["an owner that doesn't subscribe", ["mixed-subscriptions"], shared("b"), { isClassic: true }],
  ["an owner that reads by a pattern", [], shared("pattern"), { isClassic: true }],

  ["a hanging transaction", ["hanging-transaction"], blocked, transaction("CompleteCommit")],
  ["an open transaction", ["open-transaction"], blocked, transaction("Ongoing")],
  ["deleted records", ["offset-reset"], () => ({ ends: [102], commits: [100], starts: [102] })],
  ["a commit beyond the end", ["wrong-commits"], () => ({ ends: [100], commits: [101] })],
  ["a lag within one commit", ["note stale-commits"], byCount(50)],
  ["the same in a long watch", ["note stale-commits"], byCount(50), { seconds: 69 }],
  ["a lag beyond one commit", ["stuck-consumer"], byCount(51)],
  ["no members", ["no-members"], (t) => ({ ...still(t), members: {} })],
  ["no commits", ["note no-commits"], (t) => ({ ...still(t), commits: [-1] })],
  ["a returning member", ["rebalance-storm"], (t) => ({ ...well(t), members: { [`a/${Math.floor(t / 4)}`]: [0] } })],
  ["an endless rebalance", ["slow-rebalance"], rebalancing],
  ["a slow member", ["consumer-lag"], (t) => ({ ends: [2000 + 60 * t], commits: [1000 + 40 * t] })],
  ["an idle member", ["note idle-members"], (t) => ({ ...well(t), members: { a: [0], b: [] } })],
];

test("each scene gets its findings, and each check and cause of a cluster fires in a scene", async () => {
  onTestFinished(() => void vi.restoreAllMocks());
  const kinds = CLUSTER_CHECKS.flatMap((check) => check.kinds as Check<unknown>[]);
  const spies = kinds.map((kind) => vi.spyOn(kind, "describe"));
  for (const [title, ids, stateAt, options] of SCENES) expect.soft(await idsOf(stateAt, options), title).toEqual(ids);
  const silent = kinds.filter((_, i) => !spies[i]!.mock.results.some(({ value }) => value));
  expect(
    silent.map(({ id }) => id),
    "add a scene for these checks",
  ).toEqual([]);
});

/** Adds facts that the packets of a watch can't carry. */
function addFacts(change: (probe: ProbeFacts) => void): Disposable {
  const { add } = ProbeFacts.prototype;
  return vi.spyOn(ProbeFacts.prototype, "add").mockImplementation(function (this: ProbeFacts, exchange) {
    add.call(this, exchange);
    change(this);
  });
}

/** Describes the record at offset 100. */
function addWaitingRecord(ageSeconds: number, odd?: RecordForms["odd"]): Disposable {
  const forms = { topic: "orders", partition: 0, offset: 100, next: 100, timestamp: 1000 - ageSeconds, odd };
  return addFacts(({ groups, records }) => {
    for (const partition of groups.all.get("billing")?.offsets.keys() ?? [])
      records.at(partition, 100, () => ({ ...forms, time: 1000, exchange: 1 }));
  });
}

describe("a finding", () => {
  test.each([
    ["null", true, "Don't skip the record: a tombstone"],
    ["text", false, "also drops the earlier records that aren't committed"],
  ])("about a record that is %s only offers a skip if it is broken", async (form, mayBeNormal, advice) => {
    using _record = addWaitingRecord(300, { offset: 100, form, usual: "JSON", usualCount: 20, mayBeNormal });
    const { findings } = await watch((t) => ({ ends: [500 + 20 * t, 20 * t], commits: [100, 20 * t] }));
    expect(findings).toMatchObject([{ id: "stuck-consumer", fix: expect.stringContaining(advice) }]);
    expect(JSON.stringify(findings).includes("--to-offset OFFSET")).toBe(!mayBeNormal);
  });

  test.each([
    [64, 15, "note"],
    [65, 15, "problem"],
    [64, 69, "problem"],
  ])("about no members, with a record of %i s in a watch of %i s, is a %s", async (age, seconds, severity) => {
    using _record = addWaitingRecord(age);
    const { findings } = await watch((t) => ({ ...still(t), members: {} }), { seconds });
    expect(findings).toMatchObject([{ id: "no-members", severity }]);
    expect(findings[0]!.details.join().includes("--for 70")).toBe(seconds === 15);
  });

  test.each([true, false])("about rights names ssl.client.auth for an unused certificate: %s", async (isUnused) => {
    using _login = addFacts((probe) => Object.assign(probe, { isCertificateUnused: isUnused }));
    const [finding] = (await watch(well, after(otherGroup(30)))).findings;
    expect(finding!.fix.includes("ssl.client.auth=required")).toBe(isUnused);
    expect(JSON.stringify(finding).includes("kafka-acls")).toBe(!isUnused);
  });

  test("about the offsets topic has the group's symptom as its result", async () => {
    const [finding] = (await watch(rebalancing, offsets(9, [-1, [4], [4]]))).findings;
    expect(finding!.details.at(-1)).toMatch(/^As a result: Group `billing` has been rebalancing/);
    expect(finding!.fix).toBe("Start broker 4. To prevent this, give topic `__consumer_offsets` more replicas.");
  });

  test("that advises an abort says what is lost", async () => {
    const [finding] = (await watch(blocked, transaction("CompleteCommit"))).findings;
    expect(finding!.details.join()).toContain("`CompleteCommit`");
    expect(finding!.fix).toContain("will never get the transaction's records");
  });
});
