import { expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { PRESENCE } from "../../../src/core/codec/index.ts";
import { frameSpecimen, messageSpecimen, type Specimen } from "../../../src/core/protocol/index.ts";
import { createNode, LENGTH, type Node } from "../../../src/core/trace/index.ts";
import { explainNode, nameOf } from "../../../src/inspect/render/index.ts";
import { nodesOf } from "../../trace.ts";

const catalog = defaultCatalog();
const request = (name: string, version: number): Specimen =>
  frameSpecimen(catalog, catalog.api(name), "request", version);

/** The sentences of a trace, by the name of what they are about and of what that lies in. */
function sentences({ root }: Specimen): Map<string, string> {
  const found = new Map<string, string>();
  const step = (node: Node, parent: Node | undefined): void => {
    found.set([parent && nameOf(parent), nameOf(node)].filter(Boolean).join(" "), explainNode(node, parent));
    for (const child of node.children) step(child, node);
  };
  step(root, undefined);
  return found;
}

test.each([
  ["Frame size", "An int32 that doesn't count itself: 79 bytes follow."],
  ["Topics length", "A compact count is the real count plus 1: 2 means 1 element."],
  ["VoteRequest ClusterId", "The length plus 1 comes first, as a uvarint. It is 1, so 0 bytes of UTF-8 follow."],
  ["RequestHeader v2 client_id", "An int16 length comes first: 0 bytes of UTF-8 follow."],
  ["RequestHeader v2 tagged_fields", "Number of tagged fields as a uvarint: there are none."],
  ["PartitionData[0] PreVote", "One byte. 0 is false."],
  ["VoteRequest Topics", ""],
])("%s is explained", (about, sentence) => {
  expect(sentences(request("Vote", 2)).get(about)).toBe(sentence);
});

test("an int32 count and a length of records are explained", () => {
  expect(sentences(request("Metadata", 0)).get("Topics length")).toBe("An int32 count: 1 element follows.");
  expect(sentences(request("Produce", 13)).get("Records length")).toBe(
    "A compact count is the real count plus 1: 62 means 61 bytes.",
  );
});

test("what null looks like is explained", () => {
  const field = (name: string, version: number, path: string): Node => {
    const found = catalog.layout(name, version).struct.fields.find(({ key }) => key === path)!;
    const size = found.type.kind === "string" && found.type.length === "int16" ? 2 : 1;
    return createNode(found, 0, size, null);
  };
  expect(explainNode(createNode(LENGTH.int32, 0, 4, -1))).toContain("-1 means null");
  expect(explainNode(createNode(LENGTH.uvarint, 0, 1, 0))).toContain(
    "A compact count is the real count plus 1. 0 means null.",
  );
  expect(explainNode(field("VoteRequest", 2, "clusterId"))).toContain(
    "The length plus 1 comes first, as a uvarint. 0 means null.",
  );
  expect(explainNode(field("JoinGroupRequest", 5, "groupInstanceId"))).toContain("-1 means null");
  expect(explainNode(createNode(PRESENCE.int8, 0, 1, -1))).toContain("-1 means null");
  expect(explainNode(createNode(PRESENCE.uvarint, 0, 1, 0))).toContain("0 means null");
});

test("every leaf of every sample is explained", () => {
  const silent: string[] = [];
  const check = ({ root, layout }: Specimen): void => {
    for (const node of nodesOf(root, (node) => node.children.length === 0 && explainNode(node) === ""))
      silent.push(`${layout.name} ${nameOf(node)}`);
  };
  for (const api of catalog.liveApis)
    for (const direction of ["request", "response"] as const)
      check(frameSpecimen(catalog, api, direction, api.versions.highest));
  for (const schema of catalog.messages.values())
    if (!catalog.apiOf(schema) && !schema.validVersions.isEmpty)
      check(messageSpecimen(catalog, schema.name, schema.validVersions.highest));
  expect(silent).toEqual([]);
});
