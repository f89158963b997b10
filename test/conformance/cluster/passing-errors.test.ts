import { expect, test } from "vitest";
import { getVersions } from "../../../src/conformance/cluster/apis/discovery.ts";
import type { NodeCall } from "../../../src/conformance/cluster/call.ts";
import type { HeartbeatMember } from "../../../src/conformance/cluster/group.ts";
import { PASSING_ERRORS, type PassingError } from "../../../src/conformance/cluster/passing-errors.ts";
import { RELEASES } from "../../../src/conformance/cluster/releases.ts";
import { overlap } from "../../../src/core/catalog/api-guide.ts";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { errorCodes } from "../../../src/core/messages/index.ts";
import { decodeRequest } from "../../../src/core/protocol/index.ts";
import { type DirectClient, encodeRequest, makeBatch, makeClient, testCluster } from "./direct-client.ts";

const catalog = defaultCatalog();
const askFor = (partition: object) => ({ topics: [{ name: "a", topic: "a", partitions: [partition] }] });
/** With these fields, a request meets every condition that its version can. */
const FIELDS = {
  acks: -1,
  transactionalId: "t",
  requireStable: true,
  groups: [{ groupId: "g", memberId: "m" }],
  ...askFor({ currentLeaderEpoch: 5, timestamp: -1n }),
};

const findEntry = (api: string, error: string) =>
  PASSING_ERRORS.find((known) => known.api === api && known.error === error)!;

function canGet({ api, isPossible }: PassingError, release: string, version: number, changes: object = {}): boolean {
  const { cluster } = makeClient(RELEASES[release]);
  cluster.producers.set("t", { producerId: 1n, producerEpoch: 0, partitions: new Set(), lastEnd: undefined });
  cluster.getGroup("g").heartbeatMembers.set("m", {} as HeartbeatMember);
  if (!isPossible) return true;
  const decoded = decodeRequest(catalog, encodeRequest(api, version, { ...FIELDS, ...changes }));
  return isPossible({ api, version, decoded } as NodeCall, cluster);
}

test.each(PASSING_ERRORS)("the catalogue lists $error for $api wherever it is possible", (entry) => {
  let possibleCount = 0;
  for (const [release, traits] of Object.entries(RELEASES)) {
    const { minVersion, maxVersion } = getVersions(makeClient(traits).cluster, entry.api);
    for (let version = minVersion; version <= maxVersion; version++) {
      if (!canGet(entry, release, version)) continue;
      const listed = catalog
        .errorsOf(entry.api, version)
        .filter(({ releases = {} }) => overlap(releases, { first: release, last: release }));
      expect(
        listed.map(({ error }) => error.name),
        `v${version} in ${release}`,
      ).toContain(entry.error);
      possibleCount++;
    }
  }
  expect(possibleCount).toBeGreaterThan(0);
  // With a new epoch, the client sends another request, which isn't a plain retry.
  expect(catalog.findError(entry.error)!.retriable).toBe(!entry.isFinal && !entry.raisesEpoch);
});

test.each([
  ["Produce", "NOT_ENOUGH_REPLICAS", "4.4", 12, { acks: 1 }],
  ["Produce", "REQUEST_TIMED_OUT", "4.4", 12, { acks: 1 }],
  ["Produce", "CONCURRENT_TRANSACTIONS", "4.4", 12, { transactionalId: null }],
  ["Fetch", "UNKNOWN_LEADER_EPOCH", "4.4", 12, askFor({ currentLeaderEpoch: -1 })],
  ["ListOffsets", "OFFSET_NOT_AVAILABLE", "4.4", 5, askFor({ timestamp: -2n })],
  ["OffsetFetch", "UNSTABLE_OFFSET_COMMIT", "4.4", 7, { requireStable: false }],
  ["OffsetFetch", "STALE_MEMBER_EPOCH", "4.4", 9, { groups: [{ groupId: "g", memberId: null }] }],
  ["InitProducerId", "NOT_COORDINATOR", "4.4", 4, { transactionalId: null }],
  ["InitProducerId", "COORDINATOR_LOAD_IN_PROGRESS", "2.8", 4, { transactionalId: null }],
])("%s only gets %s in Kafka %s with the right fields", (api, error, release, version, changes) => {
  const entry = findEntry(api, error);
  expect([canGet(entry, release, version), canGet(entry, release, version, changes)]).toEqual([true, false]);
});

test.each([
  ["Produce", "KAFKA_STORAGE_ERROR", 4],
  ["Fetch", "KAFKA_STORAGE_ERROR", 6],
  ["Produce", "UNKNOWN_TOPIC_ID", 13],
  ["Fetch", "UNKNOWN_TOPIC_ID", 13],
  ["Fetch", "UNKNOWN_LEADER_EPOCH", 9],
  ["ListOffsets", "OFFSET_NOT_AVAILABLE", 5],
  ["Produce", "CONCURRENT_TRANSACTIONS", 12],
  ["OffsetFetch", "STALE_MEMBER_EPOCH", 9],
])("%s gets %s from v%i on", (api, error, version) => {
  const entry = findEntry(api, error);
  expect([canGet(entry, "4.4", version - 1), canGet(entry, "4.4", version)]).toEqual([false, true]);
});

test("before v5, ListOffsets gets LEADER_NOT_AVAILABLE instead, but only for the end of a log", () => {
  const entry = findEntry("ListOffsets", "LEADER_NOT_AVAILABLE");
  const forStart = canGet(entry, "4.4", 4, askFor({ timestamp: -2n }));
  expect([canGet(entry, "4.4", 4), canGet(entry, "4.4", 5), forStart]).toEqual([true, false, false]);
});

test.each([
  ["SyncGroup", "3.9", "4.4", {}],
  ["InitProducerId", "2.8", "3.9", { transactionalId: null }],
])("%s can't get COORDINATOR_LOAD_IN_PROGRESS in Kafka %s, but in %s", (api, older, newer, changes) => {
  const entry = findEntry(api, "COORDINATOR_LOAD_IN_PROGRESS");
  expect([canGet(entry, older, 3, changes), canGet(entry, newer, 3, changes)]).toEqual([false, true]);
});

test.each([
  ["UNKNOWN_LEADER_EPOCH", { currentLeaderEpoch: 0 }, { currentLeaderEpoch: -1 }],
  ["OFFSET_NOT_AVAILABLE", { timestamp: -1n }, { timestamp: -2n }],
])("a lookup only gets %s if each of its partitions can", (error, can, cannot) => {
  const canGetWith = (...topics: object[][]) =>
    canGet(findEntry("ListOffsets", error), "4.4", 5, { topics: topics.map((partitions) => ({ partitions })) });
  expect([canGetWith([can, can]), canGetWith([can, cannot]), canGetWith([can], [cannot])]).toEqual([
    true,
    false,
    false,
  ]);
});

function fetchOneBatch(client: DirectClient) {
  client.cluster.logs[0]!.store(makeBatch({ baseOffset: 10n }));
  return client.fetch(10n);
}

for (const [history, isPossible, play] of [
  ["refused a batch", true, (client) => client.produce(makeBatch(), { index: 1 })],
  ["stored a batch", false, (client) => client.produce(makeBatch())],
  ["no part in a write", true, (client) => client.produce(makeBatch(), { index: 1, nodeId: 2 })],
  ["sent no records", true, (client) => client.fetch(10n)],
  ["sent records", false, fetchOneBatch],
] satisfies [string, boolean, (client: DirectClient) => unknown][])
  testCluster(`a node that has ${history} ${isPossible ? "can" : "can't"} lack the topic`, async (client, cluster) => {
    await play(client);
    expect(findEntry("Fetch", "UNKNOWN_TOPIC_OR_PARTITION").isPossible!({ nodeId: 1 } as NodeCall, cluster)).toBe(
      isPossible,
    );
  });

// Case files name these errors, and a seed of --explore depends on their order.
test("the errors keep their names and their order", () => {
  const lines = Array.from(
    Map.groupBy(
      PASSING_ERRORS.filter(({ isLostWithLeader }) => !isLostWithLeader),
      ({ api }) => api,
    ),
    ([api, entries]) =>
      `${api}: ${entries.map(({ error, isAfterStoring, isPossible }) => `${error}${isAfterStoring ? " after" : ""}${isPossible ? "?" : ""}`).join(", ")}`,
  );
  expect(lines).toMatchSnapshot();
});

for (const [error, addedCount, logStartOffset] of [
  ["NOT_LEADER_OR_FOLLOWER", 0, -1n],
  ["CONCURRENT_TRANSACTIONS", 0, -1n],
  ["NOT_ENOUGH_REPLICAS", 1, 10n],
  ["MESSAGE_TOO_LARGE", 1, -1n],
] as const)
  testCluster(
    `a batch that gets ${error} adds ${addedCount} partitions to its transaction`,
    async (client, cluster) => {
      const { producerId } = await client.askCoordinator("InitProducerId", 4);
      cluster.script.refuse("Produce a-0", 1, errorCodes[error]);
      const batch = makeBatch({ producerId: producerId!, producerEpoch: 0, baseSequence: 0, transactional: true });
      expect(await client.produce(batch, { transactionalId: "t" })).toMatchObject({
        errorCode: errorCodes[error],
        logStartOffset,
      });
      expect([cluster.producers.get("t")!.partitions.size, cluster.misdirectedCount]).toEqual([addedCount, 0]);
    },
  );
