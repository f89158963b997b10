import { expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { groupByNode } from "../../../src/inspect/render/index.ts";
import { kwire } from "../../cli/run.ts";

const catalog = defaultCatalog();
const nodeByApi = new Map(
  groupByNode(catalog, catalog.liveApis).flatMap(({ node, apis }) => apis.map(({ api }) => [api.name, node])),
);

test("every API has a known node", () => {
  expect(catalog.liveApis.filter(({ name }) => (nodeByApi.get(name) ?? "unknown") === "unknown")).toEqual([]);
  expect(nodeByApi.get("ListGroups")).toBe("every broker");
  expect(nodeByApi.get("TxnOffsetCommit")).toBe("group coordinator");
});

test("each node has the listeners that Kafka's schema names", () => {
  for (const { name, listeners } of catalog.liveApis) {
    const node = nodeByApi.get(name)!;
    if (/controller|voter/.test(node)) expect(listeners, name).toContain("controller");
    expect(listeners.includes("broker"), name).toBe(!/active controller|voter/.test(node));
  }
});

test("list --nodes says how to find each node, and what is special about an API", async () => {
  const { stdout } = await kwire(["list", "--nodes"]);
  // A node's APIs without a detail come first.
  expect(stdout).toMatch(
    /\n\nTo: any broker\nStart with a bootstrap address.*\n {2}Metadata, .*\n {2}Desc.*\n {4}Any broker/,
  );
  expect(stdout.match(/^To: .*\n\S/gm)).toHaveLength(11);
});

test("list --nodes prints the nodes, also for an old release", async () => {
  expect((await kwire(["list", "--nodes"])).stdout).toMatch(/To: partition leader\n.*\n {2}Produce, /);
  const { stdout } = await kwire(["list", "--nodes", "--release", "2.8", "--json"]);
  expect(JSON.parse(stdout)).toContainEqual({ key: 11, name: "JoinGroup", node: "group coordinator", detail: "" });
});
