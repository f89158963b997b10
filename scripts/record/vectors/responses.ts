// Gets irregular responses from a real broker, in each version that it has.
import type { ChangeName } from "../../../src/conformance/vectors/changes.ts";
import { defaultCatalog, headerVersionOf } from "../../../src/core/catalog/index.ts";
import { decode, encode } from "../../../src/core/codec/index.ts";
import { presentFields, type StructLayout, type StructValue, structOf } from "../../../src/core/layout/index.ts";
import { requests } from "../../../src/core/messages/index.ts";
import { run } from "../../../test/e2e/clients/install.ts";
import { type Cluster, until } from "../../../test/e2e/kafka/cluster.ts";
import { ask, dial } from "../../../test/troubleshoot/tap/sockets.ts";
import type { Recording } from "./records.ts";

/** The body has the fields of all versions. */
type Request = [change: ChangeName, api: string, body: StructValue, firstVersion?: number];

const MISSING = "does-not-exist";
const MISSING_ID = "bm8tc3VjaC10b3BpYy1pZA";
const FUTURE_VERSION = 99;
const catalog = defaultCatalog();

/** Yields the responses' bodies. */
export async function* recordResponses(cluster: Cluster, writer: string): AsyncGenerator<Recording> {
  const to = cluster.address();
  const { apiKeys } = await ask(to, requests.ApiVersions(0), {});
  for (const [name, api, body, firstVersion = 0] of await prepareRequests(cluster)) {
    const { minVersion, maxVersion } = apiKeys.find(({ apiKey }) => apiKey === catalog.api(api).apiKey)!;
    for (let version = Math.max(minVersion, firstVersion); version <= maxVersion; version++) {
      const bytes = await send(to, api, version, body, name === "real-fallback" ? FUTURE_VERSION : version);
      yield { setId: `${api}/v${version}/response`, name, writer, bytes };
    }
  }
}

async function prepareRequests(cluster: Cluster): Promise<Request[]> {
  const to = cluster.address();
  const topic = await cluster.createTopic();
  const writing = run("kcat", ["-b", to, "-P", "-t", topic, "-p", "0", "-X", "batch.num.messages=1"]);
  writing.child.stdin!.end("value-1\nvalue-2\n");
  await writing;
  const { topicId } = (await ask(to, requests.Metadata(12), { topics: [{ name: topic }] })).topics[0]!;
  await joinGroup(to, "rebalancing", "consumer", new Uint8Array(10));
  const json = Buffer.from('{"host":"registry-1"}');
  const { memberId, generationId } = await joinGroup(to, "registries", "sr", json);
  const assignments = [{ memberId, assignment: json }];
  await ask(to, requests.SyncGroup(1), { groupId: "registries", memberId, generationId, assignments });

  const fetch = (partition: number): StructValue => ({
    topics: [{ topic, topicId, partitions: [{ partition, partitionMaxBytes: 140 }] }],
  });
  const offsets = { groupId: MISSING, topics: [{ name: topic, topicId, partitionIndexes: [0] }] };
  const stranger = { groupId: MISSING, memberId: MISSING, sessionTimeoutMs: 10_000 };
  const partitions = [{ partitionIndex: 9, timestamp: -1n }];
  return [
    ["real-fallback", "ApiVersions", {}, 1],
    ["real-error", "Metadata", { topics: [{ name: "not a name" }] }],
    ["real-unknown-id", "Metadata", { topics: [{ name: null, topicId: MISSING_ID }] }, 12],
    ["real-unknown-id", "DeleteTopics", { topics: [{ name: null, topicId: MISSING_ID }], timeoutMs: 30_000 }, 6],
    ["real-error", "Fetch", fetch(9)],
    ["real-partial-batch", "Fetch", fetch(0)],
    ["real-error", "ListOffsets", { replicaId: -1, topics: [{ name: topic, partitions }] }],
    ["real-error", "CreateTopics", { topics: [{ name: topic, numPartitions: 1, replicationFactor: 1 }] }],
    ["real-error", "DescribeConfigs", { resources: [{ resourceType: 2, resourceName: MISSING }] }],
    ["real-error", "JoinGroup", stranger],
    ["real-error", "SyncGroup", stranger],
    ["real-unknown-group", "OffsetFetch", { ...offsets, groups: [offsets] }, 1],
    ["real-unknown-group", "DescribeGroups", { groups: [MISSING] }],
    ["real-rebalance", "DescribeGroups", { groups: ["rebalancing"] }],
    ["real-other-protocol", "DescribeGroups", { groups: ["registries"] }],
  ];
}

function joinGroup(
  to: string,
  groupId: string,
  protocolType: string,
  metadata: Uint8Array,
): Promise<{ memberId: string; generationId: number }> {
  return until("the coordinator", async () => {
    await ask(to, requests.FindCoordinator(1), { key: groupId });
    const timeouts = { sessionTimeoutMs: 600_000, rebalanceTimeoutMs: 600_000 };
    const protocols = [{ name: "range", metadata }];
    const joined = await ask(to, requests.JoinGroup(2), { groupId, protocolType, protocols, ...timeouts });
    return joined.errorCode === 0 && joined;
  });
}

/** Returns the response's body, as the broker wrote it. */
async function send(
  to: string,
  apiName: string,
  version: number,
  body: StructValue,
  requestApiVersion: number,
): Promise<Uint8Array> {
  const layout = catalog.layout(`${apiName}Request`, version);
  const api = catalog.api(apiName);
  const knownVersion = Math.min(requestApiVersion, catalog.newestVersion(layout.name));
  const requestHeader = catalog.layout("RequestHeader", headerVersionOf(catalog, api, "request", knownVersion));
  const responseHeader = catalog.layout("ResponseHeader", headerVersionOf(catalog, api, "response", version));
  const frame = Buffer.concat([
    Buffer.alloc(4),
    encode(requestHeader, { requestApiKey: api.apiKey, requestApiVersion }),
    encode(layout, keepPresent(layout.struct, body)),
  ]);
  frame.writeInt32BE(frame.length - 4);
  const socket = dial(to);
  socket.write(frame);
  let bytes = Buffer.alloc(0);
  for await (const chunk of socket) {
    bytes = Buffer.concat([bytes, chunk]);
    if (bytes.length >= 4 && bytes.length === bytes.readInt32BE() + 4)
      return bytes.subarray(4 + decode(responseHeader, bytes.subarray(4)).end);
  }
  throw new Error(`${apiName} v${version} got no response`);
}

/** Leaves out the fields of other versions. */
function keepPresent(struct: StructLayout, value: StructValue): StructValue {
  const fields = presentFields(struct).filter(({ key }) => key in value);
  return Object.fromEntries(
    fields.map(({ key, type }) => {
      const inner = structOf(type);
      return [key, inner ? (value[key] as StructValue[]).map((element) => keepPresent(inner, element)) : value[key]];
    }),
  );
}
