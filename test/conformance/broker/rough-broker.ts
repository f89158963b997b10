// The scripted cluster without sockets or waiting, with several faults at once. Kafka's side is from the real recordings.
import { setTimeout as sleep } from "node:timers/promises";
import { vi } from "vitest";
import { listCauses } from "../../../src/conformance/broker/causes/causes.ts";
import { Links } from "../../../src/conformance/broker/connections/links.ts";
import { recordedExpectations, runConformance } from "../../../src/conformance/broker/index.ts";
import type { Body } from "../../../src/conformance/broker/model/check.ts";
import type { OfferedApi } from "../../../src/conformance/cluster/bodies.ts";
import { type ClusterTraits, ScriptedCluster } from "../../../src/conformance/cluster/index.ts";
import { compilePatterns } from "../../../src/conformance/shared/index.ts";
import { loadCodecs } from "../../../src/core/compression/index.ts";
import { type Channel, ChannelError, type Outgoing, splitRequests, targetOf } from "../../../src/live/client/index.ts";
import { DirectClient } from "../cluster/direct-client.ts";
import { inVirtualTime } from "../cluster/virtual-time.ts";
import { type Reply, type RoughFault, replyWithFaults } from "./rough-fault.ts";

export type { RoughFault };

const expectations = await recordedExpectations();
await loadCodecs();

export function editRequests(
  api: OfferedApi,
  edit: (request: Body, cluster: ScriptedCluster, version: number) => unknown,
): RoughFault {
  return {
    plant: (cluster) => cluster.script.before(api, "each", (request, call) => edit(request, cluster, call.version)),
  };
}

/** Changes each struct at a path such as `responses.partitions`. */
export function editResponses(api: OfferedApi, path: string, edit: (entry: Body) => unknown): RoughFault {
  const keys = path.split(".").filter(Boolean);
  const editAll = (response: Body) =>
    keys.reduce((entries, key) => entries.flatMap((entry) => entry[key] ?? []), [response]).map(edit);
  return { plant: ({ script }) => script.after(api, "each", editAll) };
}

/** Inserts zeros into the responses of some APIs, by default at the end. */
export function insertBytes(apis: string, count: number, at = Infinity): RoughFault {
  return {
    rewrite: (bytes, { api }) =>
      apis.split(" ").includes(api.name)
        ? Buffer.concat([bytes.subarray(0, at), Buffer.alloc(count), bytes.subarray(at)])
        : bytes,
  };
}

function openChannel(cluster: ScriptedCluster, faults: readonly RoughFault[], address: string): Channel {
  const client = new DirectClient(cluster);
  const unread: Promise<Reply>[] = [];
  const respond = ({ frame, bytes }: Outgoing): Promise<Reply> =>
    replyWithFaults(faults, frame, async () => {
      const { responseBytes } = await client.sendBytes(Buffer.from(bytes), Number(address.split(":")[1]));
      return responseBytes ?? "closed";
    });
  const arrived = new Set<Promise<Reply>>();
  const noteArrival = (reply: Promise<Reply>): Promise<Reply> => {
    const arrive = () => arrived.add(reply);
    void reply.then(arrive, arrive);
    return reply;
  };
  const channel: Pick<Channel, "address" | "hasArrivedBytes" | "write" | "read" | "close"> = {
    address,
    get hasArrivedBytes() {
      return arrived.has(unread[0]!);
    },
    // It also responds to Produce with acks=0.
    write: async (bytes) => void unread.push(...splitRequests(bytes).map(respond).map(noteArrival)),
    read: async (timeoutMs = 10_000) => {
      const silence = sleep(timeoutMs).then((): Reply => "silent");
      const reply = await Promise.race([unread.shift()!.then((sent) => (sent === "silent" ? silence : sent)), silence]);
      if (typeof reply === "string") throw new ChannelError(reply, reply, address, new Uint8Array(0));
      return reply;
    },
    close() {},
  };
  return channel as Channel;
}

/** Runs the checks under some IDs, which may leave out `behaviour/`. */
export async function testRoughBroker(
  ids: string,
  faults: readonly RoughFault[],
  { jobs = 1, ...traits }: ClusterTraits & { jobs?: number } = {},
) {
  const cluster = new ScriptedCluster({ createsTopics: true, hasCreateTopics: true, ...traits });
  for (const node of cluster.nodes) node.port = node.nodeId;
  for (const fault of faults) fault.plant?.(cluster);
  using _open = vi
    .spyOn(Links.prototype, "open")
    .mockImplementation(async ({ text }) => openChannel(cluster, faults, text));
  using _death = vi.spyOn(Links.prototype, "deathOf").mockResolvedValue(undefined);
  using _clock = vi.spyOn(performance, "now").mockImplementation(() => Date.now());
  const isWanted = compilePatterns(ids.split(" ").flatMap((id) => [id, `behaviour/${id}`]));
  const target = targetOf({ to: "127.0.0.1:1", write: true });
  const { checks, error } = await inVirtualTime(
    () => runConformance(target, { expectations, jobs, keep: true, isWanted }),
    1_000_000,
  );
  const causes = listCauses(checks, checks);
  const listIds = (wanted: string) =>
    checks.filter(({ result }) => result === wanted).map(({ id }) => id.replace("behaviour/", ""));
  return {
    checks,
    error,
    causes,
    titles: causes.map(({ title }) => title),
    failed: listIds("fail"),
    skipped: listIds("skipped"),
    passed: listIds("pass"),
  };
}
