import type { Api, Catalog } from "kafka-wire/internal/catalog";
import { decodeRequest, encodeFrame, frameSpecimen } from "kafka-wire/internal/protocol";
import { toHex } from "kafka-wire/internal/wire";

type Values = Parameters<typeof encodeFrame>[1]["body"];

/** The filter that matches every ACL. */
const ANY_ACL: Values = {
  resourceTypeFilter: 1,
  resourceNameFilter: null,
  patternTypeFilter: 1,
  principalFilter: null,
  hostFilter: null,
  operation: 1,
  permissionType: 1,
};

/** Values that any broker accepts, for requests that need no topic or group of yours. A version may lack some fields. */
const WORKING: Readonly<Record<string, (version: number) => Values>> = {
  ApiVersions: () => ({ clientSoftwareName: "kwire", clientSoftwareVersion: "0", clusterId: null, nodeId: -1 }),
  // In v0, an empty list means all topics.
  Metadata: (version) => ({ topics: version === 0 ? [] : null }),
  ListGroups: () => ({ statesFilter: [], typesFilter: [] }),
  ListTransactions: () => ({ stateFilters: [], producerIdFilters: [] }),
  ListConfigResources: () => ({ resourceTypes: [] }),
  ListPartitionReassignments: () => ({ timeoutMs: 10_000, topics: null }),
  DescribeAcls: () => ANY_ACL,
  DescribeClientQuotas: () => ({ components: [] }),
  DescribeCluster: () => ({ endpointType: 1 }),
  DescribeLogDirs: () => ({ topics: null }),
  DescribeQuorum: () => ({ topics: [{ topicName: "__cluster_metadata", partitions: [{ partitionIndex: 0 }] }] }),
  DescribeTopicPartitions: () => ({ topics: [], responsePartitionLimit: 2000, cursor: null }),
  DescribeUserScramCredentials: () => ({ users: null }),
};

/** The smallest sample of a request, with values that succeed instead of its placeholders. */
export interface WorkingRequest {
  hex: string;
  /** The new values, with code in backticks. */
  change: string;
}

/** Returns a request that succeeds; undefined if the sample does, or if the request needs names from your cluster. */
export function workingRequest(catalog: Catalog, api: Api, version: number): WorkingRequest | undefined {
  // Your own schemas may have other fields.
  if (!catalog.history) return undefined;
  const values = WORKING[api.name]?.(version);
  if (!values) return undefined;
  const sample = decodeRequest(catalog, frameSpecimen(catalog, api, "request", version).bytes);
  const changed = Object.entries(values).filter(([key]) => key in sample.body);
  if (changed.length === 0) return undefined;
  const bytes = encodeFrame(catalog, { ...sample, body: { ...sample.body, ...Object.fromEntries(changed) } });
  const change = changed.map(([key, value]) => `\`${key}=${JSON.stringify(value)}\``).join(", ");
  return { hex: toHex(bytes), change };
}
