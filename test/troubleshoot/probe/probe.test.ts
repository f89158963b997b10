import { describe, expect, test } from "vitest";
import type { ScriptedCluster } from "../../../src/conformance/cluster/index.ts";
import { errorCodes } from "../../../src/core/messages/index.ts";
import { diagnoseCluster } from "../../../src/public/live.ts";
import { kwire } from "../../cli/run.ts";
import { startExample } from "../../live/client/brokers.ts";
import { freePort } from "../tap/sockets.ts";
import { startCluster, startShop } from "./shop.ts";

type Trouble = (script: ScriptedCluster["script"]) => void;

/** Diagnoses a cluster without groups. Broker 2 leads partition `orders-1`. */
async function diagnoseWith(addTrouble: Trouble, timeoutMs?: number) {
  using served = await startCluster();
  served.cluster.createTopic("orders", [0n, 0n]);
  addTrouble(served.script);
  return await diagnoseCluster({ to: served.to, timeoutMs });
}

describe("a sample", () => {
  test("has the lag of groups with either protocol", async () => {
    using shop = await startShop();
    shop.produce(2);
    const { flows } = await shop.probe({ topics: ["orders"] });
    expect(flows).toMatchObject([
      { group: "billing", lag: 6 },
      { group: "shipping", lag: 6 },
    ]);
  });

  test("asks for commits, then ends, then stable offsets, so that new records don't look like a transaction", async () => {
    using shop = await startShop();
    shop.script.after("ListOffsets", "each", () => shop.produce());
    const { gaps } = await shop.probe({ seconds: 0.1 });
    const order = shop.calls
      .filter(({ nodeId, api }) => nodeId === 2 && api.includes("Offset"))
      .map(({ decoded }) => decoded!.body.isolationLevel ?? "commits");
    expect(order).toEqual(["commits", 0, 1, 0, "commits", 0, 1, 0]);
    const [end] = shop.calls.filter(({ api }) => api === "ListOffsets");
    expect(end!.lines[0]!.request).toContain("at time -1");
    expect(gaps).not.toContain("transaction");
  });

  test("covers the offsets topic and the other subscriptions, and creates no topic", async () => {
    using shop = await startShop({ createsTopics: true });
    shop.cluster.createTopic("refunds", [0n]);
    shop.shipping.heartbeatMembers.get("shipping-1")!.topics = ["orders", "refunds", "absent"];
    const { brokers } = await shop.probe({ topics: ["orders"] });
    const asked = shop.calls
      .flatMap(({ lines }) => lines.map(({ partition, request }) => `${partition} ${request}`))
      .join();
    expect(asked).toMatch(/topic __consumer_offsets.*refunds-0 at time -1/);
    expect(shop.cluster.topics.has("absent")).toBe(false);
    expect(brokers!.text).toBe("3 of 3 reachable, all replicas of topic `orders` in sync");
  });
});

describe("the address of a broker", () => {
  test("that leads to it is no finding, and there is nothing to watch without groups", async () => {
    const { findings, statuses } = await diagnoseWith(() => {});
    expect(findings).toEqual([]);
    expect(statuses).toContainEqual({ part: "Brokers", result: "ok", text: "3 of 3 reachable, all replicas in sync" });
  });

  const errorMessage = "Unexpected broker id, expected 1 or empty string, but received 2";
  test.for<[string, Trouble]>([
    [
      "leads to another cluster",
      (script) =>
        script.after("Metadata", "each", (response, { nodeId }) => {
          if (nodeId === 2) response.clusterId = "staging";
        }),
    ],
    [
      "leads to broker 1",
      (script) =>
        script.after("DescribeConfigs", "each", ({ results }, { nodeId }) => {
          if (nodeId === 2) Object.assign(results![0]!, { errorCode: errorCodes.INVALID_REQUEST, errorMessage });
        }),
    ],
    [
      "doesn't serve its partitions",
      (script) => {
        script.refuse("DescribeConfigs", "each", errorCodes.CLUSTER_AUTHORIZATION_FAILED);
        script.refuse("ListOffsets orders-1", "each", errorCodes.NOT_LEADER_OR_FOLLOWER);
      },
    ],
  ])("that %s is a problem", async ([words, addTrouble]) => {
    const { findings, statuses } = await diagnoseWith(addTrouble);
    expect(findings).toMatchObject([{ id: "wrong-broker", summary: expect.stringContaining(words) }]);
    expect(statuses).toContainEqual(expect.objectContaining({ part: "Brokers", result: "failed" }));
  });

  test("that stops responding is a problem, and its partitions aren't checked", async () => {
    const { findings, notChecked } = await diagnoseWith(
      (script) =>
        script.after("ListOffsets", "each", (_, call) => {
          if (call.nodeId === 2) call.delivery = "none";
        }),
      3000,
    );
    expect(findings).toMatchObject([{ id: "broker-stalled" }]);
    expect(notChecked.join()).toContain("The partitions and groups of broker 2");
  });
});

test("too few brokers for the topic of offsets are a problem, if the user would see that topic", async () => {
  const idsWith = async (clusterAuthorizedOperations: number) => {
    const configs = [{ name: "offsets.topic.replication.factor", value: "4" }];
    using broker = await startCluster();
    broker.script.after("DescribeConfigs", "each", ({ results }) => Object.assign(results![0]!, { configs }));
    broker.script.after("DescribeCluster", "each", (response) =>
      Object.assign(response, { clusterAuthorizedOperations }),
    );
    return (await diagnoseCluster({ to: broker.to })).findings.map(({ id }) => id);
  };
  expect(await idsWith(0x1fa0)).toEqual(["internal-topic-replicas"]);
  expect(await idsWith(0x100)).toEqual([]);
});

describe("the command", () => {
  test("without a problem, says that it can't see the clients' errors, and gives the tap's command", async () => {
    using broker = await startCluster();
    const { stdout } = await kwire(["diagnose", "--to", broker.to, "--for", "0", "--timeout", "20"]);
    expect(stdout).toContain("kwire can't see the clients' own errors");
    expect(stdout.split("\n").at(-2)).toBe(`  kwire tap --to ${broker.to}`);
  });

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
