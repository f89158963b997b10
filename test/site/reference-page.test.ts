import { expect, test } from "vitest";
import { catalog, subjects } from "../../site/src/lib/catalog.ts";
import { linkNames } from "../../site/src/lib/link-names.ts";
import { messageView } from "../../site/src/lib/message-view.ts";
import { pageOf } from "../../site/src/lib/page-model.ts";
import { renderVersionFields } from "../../site/src/lib/version-fields.ts";
import { frameSpecimen } from "../../src/core/protocol/index.ts";
import { listVersionFields, type VersionField } from "../../src/inspect/render/index.ts";
import { METADATA_WITH_LATE_ERROR } from "../inspect/render/late-error.ts";

const findSubject = (name: string) => subjects.find((subject) => subject.name === name)!;

test.each([
  ["You get FENCED_LEADER_EPOCH.", 'You get <a href="../../errors/#FENCED_LEADER_EPOCH">FENCED_LEADER_EPOCH</a>.'],
  ["ListOffsets has it.", '<a href="../../ListOffsets/">ListOffsets</a> has it.'],
  ["Ask with `Metadata`.", 'Ask with <a href="../../Metadata/"><code>Metadata</code></a>.'],
  ["Metadata returns its ID.", '<a href="../../Metadata/">Metadata</a> returns its ID.'],
  ["Metadata of the member. Fetch again.", "Metadata of the member. Fetch again."],
  ["A Vote has NONE, FetchOffset or Protocols.Metadata.", "A Vote has NONE, FetchOffset or Protocols.Metadata."],
  ["Run `kwire show Fetch` <now>.", "Run <code>kwire show Fetch</code> &lt;now&gt;."],
])("links the names in %j", (text, html) => {
  expect(linkNames(text, { page: "Vote" })).toBe(html);
});

test.each([
  ["Vote", 2, ["smallest", "recorded", "refused"]],
  ["DescribeCluster", 1, ["smallest", "recorded"]],
  ["InitProducerId", 6, ["smallest", "realistic"]],
  ["TopicRecord", 0, ["smallest", "realistic"]],
])("the switch of %s v%i has %j", (name, version, presets) => {
  expect(pageOf(findSubject(name), version).presets).toEqual(presets);
});

test.each([
  ["VoteRequest", 0, []],
  ["VoteRequest", 2, ["PreVote"]],
  ["VoteResponse", 1, ["NodeEndpoints", "NodeId", "Host", "Port"]],
  ["FetchRequest", 13, ["TopicId", "TopicId"]],
  ["FetchRequest", 14, []],
])("the new fields of %s v%i are %j", (message, version, names) => {
  const listNew = ({ field, isNew, fields }: VersionField): string[] => [
    ...(isNew ? [field.name] : []),
    ...fields.flatMap(listNew),
  ];
  expect(listVersionFields(catalog, message, version).flatMap(listNew)).toEqual(names);
});

test("only an opened row says which libraries stop at an odd value", () => {
  const page = pageOf(findSubject("CreateTopics"), 7);
  const rows = renderVersionFields(page.specimens[1]!, page).split("<li>");
  const [closed, opened] = rows.find((row) => row.includes("<b>Configs</b>"))!.split("</summary>");
  expect(closed).not.toContain("Java");
  expect(opened).toContain("In a successful response, Java 4.4 stops if this is null.");
});

test("a field's row has its type, its tag, its default, its bytes and its rules", () => {
  const page = pageOf(findSubject("Fetch"), 18);
  const rows = renderVersionFields(page.specimens[0]!, page).split("<li>");
  const findRow = (name: string) => rows.find((row) => row.includes(`<b>${name}</b>`));
  expect(findRow("HighWatermark")).toMatch(
    /tag 1<\/small> <mark>new<\/mark>.*<i>int64<\/i>.*This sample leaves it out/,
  );
  expect(findRow("ClusterId")).toContain("<i>nullable compact string</i>");
  expect(findRow("CurrentLeaderEpoch")).toContain(
    'Default -1. <a href="#request.Topics[0].Partitions[0].CurrentLeaderEpoch">',
  );
  expect(findRow("MinBytes")).toContain('Rules that name it:</i> <a href="../../rules/fetch/#');
  expect(findRow("Topics")).toContain('<a href="#request.Topics">');
  expect(findRow("Topics")).not.toMatch(/Rules|<mark>|class="tagged"/);
});

test("a recorded field's row has its value as text, and leads to the bytes of the element that it shows", () => {
  const specimen = frameSpecimen(catalog, catalog.api("Metadata"), "response", 0, METADATA_WITH_LATE_ERROR);
  const html = renderVersionFields(specimen, pageOf(findSubject("Metadata"), 0, "recorded"));
  expect(html).toMatch(/<samp>[^<]*&lt;b&gt;/);
  expect(html).toContain('<samp class="refusal">-1 <span>UNKNOWN_<wbr>SERVER_<wbr>ERROR</span></samp>');
  expect(html).toContain('<a href="#response.Topics[1].Partitions[1].ErrorCode">');
});

test("a tree describes a field of an array once, and always describes the error", () => {
  const specimen = frameSpecimen(catalog, catalog.api("Metadata"), "response", 0, METADATA_WITH_LATE_ERROR);
  const { tree } = messageView(specimen, false).html;
  expect([...tree.matchAll(/repeats" id="response\.([^"]+)"/g)].map(([, path]) => path)).toEqual([
    ...["ErrorCode", "Name", "Partitions"].map((name) => `Topics[1].${name}`),
    ...["PartitionIndex", "LeaderId", "ReplicaNodes", "IsrNodes"].map((name) => `Topics[1].Partitions[1].${name}`),
  ]);
});

test("the grid says that the length of records is in bytes", () => {
  const [request] = pageOf(findSubject("Produce"), 13, "recorded").specimens;
  expect(messageView(request!, false).html.layout.replace(/<[^>]*>/g, "")).toMatch(/Records ?110 bytes/);
});
