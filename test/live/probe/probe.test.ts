import { describe, expect, test } from "vitest";
import { errorCodes, type RequestFrame } from "../../../src/core/messages/index.ts";
import { codecOf } from "../../../src/live/tap/index.ts";
import { diagnoseCluster } from "../../../src/public/live.ts";
import { kwire } from "../../cli/run.ts";
import { startExample, startScripted } from "../client/brokers.ts";
import { freePort } from "../tap/sockets.ts";

type Bodies = Record<string, (request: RequestFrame) => object>;

/** Metadata v9, ListOffsets v5, DescribeGroups v5, ListGroups v4, ApiVersions v4, DescribeConfigs v2 and DescribeCluster v0. */
const VERSIONS = Object.entries({ 3: 9, 2: 5, 15: 5, 16: 4, 18: 4, 32: 2, 60: 0 });

/** Starts a broker without groups. `isSilent` leaves a request without a response. */
function startBroker(bodies: Bodies, isSilent = (_: RequestFrame) => false) {
  const all: Bodies = {
    ApiVersions: () => ({
      apiKeys: VERSIONS.map(([key, maxVersion]) => ({ apiKey: Number(key), minVersion: 0, maxVersion })),
    }),
    ...bodies,
  };
  return startScripted((request) => {
    if (isSilent(request)) return new Uint8Array(0);
    const { api, apiKey, apiVersion, correlationId } = request;
    return codecOf(apiKey, "response", apiVersion).encodeFrame({ correlationId }, (all[api]?.(request) ?? {}) as never);
  });
}

const nodeAt = (nodeId: number, to: string) => ({ nodeId, host: "127.0.0.1", port: Number(to.split(":")[1]) });

/** Diagnoses a cluster whose second broker behaves as given, and leads the only partition. */
async function withSecond(bodies: Bodies, isSilent?: (request: RequestFrame) => boolean) {
  const Metadata = () => ({
    clusterId: "prod",
    brokers: [nodeAt(1, first.to), nodeAt(2, second.to)],
    topics: [{ name: "orders", partitions: [{ leaderId: 2, replicaNodes: [2], isrNodes: [2] }] }],
  });
  const ListOffsets = () => ({ topics: [{ name: "orders", partitions: [{ offset: 0n }] }] });
  using first = await startBroker({ Metadata });
  using second = await startBroker({ Metadata, ListOffsets, ...bodies }, isSilent);
  return await diagnoseCluster({ to: first.to, timeoutMs: isSilent ? 3000 : undefined });
}

describe("the address of a broker", () => {
  test("that leads to it is no finding, and there is nothing to watch without groups", async () => {
    const { findings, statuses } = await withSecond({});
    expect(findings).toEqual([]);
    expect(statuses).toContainEqual({ part: "Brokers", result: "ok", text: "2 of 2 reachable, all replicas in sync" });
  });

  test.for<[string, Bodies]>([
    ["leads to another cluster", { Metadata: () => ({ clusterId: "staging" }) }],
    [
      "leads to broker 1",
      {
        DescribeConfigs: () => {
          const errorMessage = "Unexpected broker id, expected 1 or empty string, but received 2";
          return {
            results: [{ errorCode: errorCodes.INVALID_REQUEST, errorMessage, resourceType: 4, resourceName: "2" }],
          };
        },
      },
    ],
    [
      "doesn't serve its partitions",
      {
        ListOffsets: () => ({
          topics: [{ name: "orders", partitions: [{ errorCode: errorCodes.NOT_LEADER_OR_FOLLOWER }] }],
        }),
      },
    ],
  ])("that %s is a problem", async ([words, bodies]) => {
    const { findings, statuses } = await withSecond(bodies);
    expect(findings).toMatchObject([{ id: "wrong-broker", summary: expect.stringContaining(words) }]);
    expect(statuses).toContainEqual(expect.objectContaining({ part: "Brokers", result: "failed" }));
  });

  test("that stops responding is a problem, and its partitions aren't checked", async () => {
    const { findings, notChecked } = await withSecond({}, ({ api }) => api === "ListOffsets");
    expect(findings).toMatchObject([{ id: "broker-stalled" }]);
    expect(notChecked.join()).toContain("The partitions and groups of broker 2");
  });
});

test("too few brokers for the topic of offsets are a problem, if the user would see that topic", async () => {
  const idsWith = async (clusterAuthorizedOperations: number) => {
    const configs = [{ name: "offsets.topic.replication.factor", value: "3" }];
    const Metadata = (): object => ({ brokers: [nodeAt(1, broker.to)] });
    using broker = await startBroker({
      Metadata,
      DescribeConfigs: () => ({ results: [{ resourceType: 4, resourceName: "1", configs }] }),
      DescribeCluster: () => ({ clusterAuthorizedOperations }),
    });
    return (await diagnoseCluster({ to: broker.to })).findings.map(({ id }) => id);
  };
  expect(await idsWith(0x1fa0)).toEqual(["internal-topic-replicas"]);
  expect(await idsWith(0x100)).toEqual([]);
});

describe("the command", () => {
  test("doesn't pass a named group that the broker can't describe", async () => {
    using broker = await startExample();
    const { stdout, code } = await kwire(["diagnose", "--to", broker.to, "--group", "billing"]);
    expect(stdout).toMatch(/^No problem proven/);
    expect(stdout).toContain("The lag of group `billing`");
    expect(code).toBe(1);
  });

  test("takes an address in place of a file, and a failed connection is a finding with exit code 3", async () => {
    const { stdout, code } = await kwire(["diagnose", `127.0.0.1:${await freePort()}`, "--json"]);
    expect(JSON.parse(stdout)).toMatchObject({
      findings: [{ id: "bootstrap-refused" }],
      statuses: [{ result: "failed" }],
    });
    expect(code).toBe(3);
  });

  test.for([
    [[], "expected --config FILE, --to HOST:PORT, or a capture"],
    [["client.properties"], "put --config before it"],
    [["broker.pcap", "--for", "5"], "--for is for asking a cluster"],
    [["--to", "127.0.0.1:1", "--since", "10s"], "--since needs a capture"],
    [["--to", "127.0.0.1:1", "--for", "soon"], "expected seconds"],
  ] as const)("refuses %j before it connects", async ([args, words]) => {
    const { stderr, code } = await kwire(["diagnose", ...args]);
    expect(stderr).toContain(words);
    expect(code).toBe(2);
  });
});

test("the library refuses an unknown option, which could be a misspelled tls", async () => {
  await expect(diagnoseCluster({ to: "127.0.0.1:1", ssl: {} } as never)).rejects.toThrow("ssl");
});
