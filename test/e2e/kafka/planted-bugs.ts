// Bugs that brokers and proxies have had, and proxies that add one of them to a real Kafka.
import type { Body } from "../../../src/conformance/broker/model/check.ts";
import { editBatches, startEditingProxy } from "../../conformance/broker/editing-proxy.ts";

export interface PlantedBug {
  name: string;
  api: string;
  /** The check that must fail, below `behaviour/`. */
  check: string;
  /** Changes a response of the API. Without this, the response keeps the broker's own address. */
  edit?(body: Body): void;
}

const APIS_WITH_ADDRESSES = ["Metadata", "FindCoordinator", "DescribeCluster", "Produce", "Fetch"];

function editPartitions(edit: (partition: Body) => unknown): (body: Body) => void {
  return ({ responses, topics }) => {
    for (const { partitions } of responses ?? topics) for (const partition of partitions) edit(partition);
  };
}

function sendNull(partition: Body): void {
  if (partition.records.length === 0) partition.records = null;
}

function emptyMarker({ control, records }: Body): void {
  if (control) records[0].value = new Uint8Array(0);
}

export const BUGS_OF_ONE_BROKER: readonly PlantedBug[] = [
  { name: "a leaked coordinator", api: "FindCoordinator", check: "offset-versions/find-coordinator/v0" },
  { name: "a leaked broker", api: "DescribeCluster", check: "read-versions/describe-cluster/v0" },
  { name: "null records", api: "Fetch", check: "records/fetch-empty", edit: editPartitions(sendNull) },
  {
    name: "null records with an error",
    api: "Fetch",
    check: "record-errors/fetch-unknown-partition",
    edit: editPartitions(sendNull),
  },
  {
    name: "a marker without a value",
    api: "Fetch",
    check: "transaction-errors/marker",
    edit: editPartitions((partition) => editBatches(partition, emptyMarker)),
  },
  {
    name: "the record before a time",
    api: "ListOffsets",
    check: "lookups/unordered-times",
    edit: editPartitions((partition) => partition.offset--),
  },
  {
    name: "the record after an append time",
    api: "ListOffsets",
    check: "append-time/offset-at-time",
    edit: editPartitions((partition) => partition.offset++),
  },
  {
    name: "an accepted unknown timestamp",
    api: "ListOffsets",
    check: "lookups/unknown-timestamp",
    edit: editPartitions((partition) => Object.assign(partition, { errorCode: 0 })),
  },
  {
    name: "a lost second topic",
    api: "Fetch",
    check: "two-topics/fetch/v11",
    edit: ({ responses }) => responses.splice(1),
  },
  {
    name: "partitions left out after the limit",
    api: "Fetch",
    check: "several-topics/fetch-over-limit",
    edit: ({ responses }) => responses[0].partitions.splice(2),
  },
  {
    name: "a stop at the bad entry",
    api: "DescribeGroups",
    check: "several-groups/describe",
    edit: ({ groups }) => groups.splice(2),
  },
  {
    name: "an ACL that allows instead of denying",
    api: "DescribeAcls",
    check: "acls/created",
    edit: ({ resources }) => {
      for (const acl of resources.flatMap(({ acls }: Body) => acls)) acl.permissionType = 3;
    },
  },
  {
    name: "the high watermark from before the wait",
    api: "Fetch",
    check: "waking/by-write",
    edit: editPartitions((partition) => Object.assign(partition, { highWatermark: 2n })),
  },
];

export const BUGS_OF_TWO_BROKERS: readonly PlantedBug[] = [
  { name: "a leaked leader", api: "Fetch", check: "wrong-leader/current-leader/fetch" },
  { name: "a leaked leader", api: "Produce", check: "wrong-leader/current-leader/produce" },
  {
    name: "a new leader that forgets epochs",
    api: "OffsetForLeaderEpoch",
    check: "leader-move/end-of-old-epoch",
    edit: editPartitions((partition) => Object.assign(partition, { endOffset: 4n })),
  },
  {
    name: "a lost group error",
    api: "OffsetFetch",
    check: "wrong-coordinator/offset-fetch/v1",
    edit: (body) => Object.assign(body, { topics: [] }),
  },
];

/** Starts a proxy for each broker. `to` is the address of the first. */
export async function startProxies(brokers: readonly string[], bug?: PlantedBug): Promise<Disposable & { to: string }> {
  const proxyPorts = new Map<string, number>();
  const apis = bug ? [...APIS_WITH_ADDRESSES, bug.api] : APIS_WITH_ADDRESSES;
  const start = async (broker: string) => {
    const proxy = await startEditingProxy(broker, apis, (response) => {
      const body: Body = response.body;
      if (response.api.name === bug?.api) {
        if (!bug.edit) return;
        bug.edit(body);
      }
      for (const node of body.brokers ?? body.coordinators ?? body.nodeEndpoints ?? [body])
        if (node.port > 0) node.port = proxyPorts.get(`${node.host}:${node.port}`);
    });
    proxyPorts.set(broker, Number(proxy.to.split(":")[1]));
    return proxy;
  };
  const proxies = await Promise.all(brokers.map(start));
  return {
    to: proxies[0]!.to,
    [Symbol.dispose]() {
      for (const proxy of proxies) proxy[Symbol.dispose]();
    },
  };
}
