// A leaked address fails its check whatever else runs, or the report says that kwire gave up.
import { expect, test } from "vitest";
import type { Body } from "../../../src/conformance/broker/model/check.ts";
import { kwire } from "../../cli/run.ts";
import { startExample } from "../../live/client/brokers.ts";
import { startEditingProxy } from "./editing-proxy.ts";
import { ADDRESS, MadeUpBroker } from "./made-up-broker.ts";

const FIND = "bytes/FindCoordinator/v0";
const nodeAt = (port: number, nodeId = 1): Body => ({ nodeId, host: "127.0.0.1", port });
const run = (to: string, only: string, ...flags: string[]) => kwire(["test", "broker", to, "--only", only, ...flags]);
const readReport = async (...args: Parameters<typeof run>): Promise<Body> =>
  JSON.parse((await run(...args, "--json")).stdout);

test.each([
  ["port", 1],
  ["nodeId", 7],
])("a proxy that leaks the coordinator's %s fails, also after a use has followed the leak", async (field, nodeId) => {
  using broker = await startExample();
  using proxy = await startEditingProxy(broker.to, ["Metadata"], ({ body }: Body) => {
    Object.assign(body, { brokers: [nodeAt(Number(proxy.to.split(":")[1]), nodeId)], controllerId: nodeId });
    for (const { partitions } of body.topics) for (const partition of partitions) partition.leaderId = nodeId;
  });
  expect(await readReport(proxy.to, `uses/java/read-in-group,${FIND}`, "--allow-changes")).toMatchObject({
    checks: [{ result: "pass" }, { result: "fail", field }],
    uncompared: [],
  });
});

test.each([
  [2, "pass"],
  [12, "fail"],
])("another node's Metadata doesn't decide on an address: port %i gets a %s", async (port, result) => {
  const broker = new MadeUpBroker("Metadata CreateTopics DeleteTopics FindCoordinator");
  broker.nodeIds = [1, 2];
  // The check goes to node 2. At first, node 1 gives it a second address.
  broker.replies.Metadata = (_, count) => (count === 1 ? { brokers: [nodeAt(1), nodeAt(12, 2)] } : {});
  broker.replies.FindCoordinator = () => nodeAt(port, 2);
  expect(await readReport(ADDRESS, FIND, "--allow-changes")).toMatchObject({ checks: [{ result }], uncompared: [] });
});

test.each([
  [{ brokers: [nodeAt(2)] }, "the port of node 1", "Metadata gave both 1 and 2"],
  [
    "silent",
    "brokers[0].port of DescribeCluster",
    "the value changed, and the Metadata request to confirm that failed: silent",
  ],
] as const)("both reports name a comparison that kwire gave up: case %#", async (laterReply, subject, reason) => {
  const broker = new MadeUpBroker("Metadata:13-13 DescribeCluster");
  broker.replies.Metadata = (_, count) => (count % 2 === 1 ? { clusterId: "" } : laterReply);
  broker.replies.DescribeCluster = () => ({ controllerId: 1, brokers: [{ brokerId: 1, host: "127.0.0.1", port: 3 }] });
  expect((await readReport(ADDRESS, "bytes/DescribeCluster/v0")).uncompared).toEqual([{ subject, reason }]);
  // The replies count from the start again.
  broker.requests.length = 0;
  const { code, stdout } = await run(ADDRESS, "bytes/DescribeCluster/v0");
  expect(stdout.replaceAll(/\s+/g, " ")).toContain(
    `kwire gave up comparing 1 value, such as ${subject}. So a check may have passed with a wrong one.`,
  );
  expect(code).toBe(0);
});
