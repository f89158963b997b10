import { expect, test } from "vitest";
import { MISLEADING_DEFAULTS } from "../../../src/cli/commands/send/misleading-defaults.ts";
import { responses } from "../../../src/core/messages/index.ts";
import { kwire } from "../../cli/run.ts";
import { startScripted, startServer } from "./brokers.ts";

const send = (line: string, to: string) => kwire(["send", ...line.split(" "), "--allow-changes", "--to", to]);

test("the error comes from the version that has the fields", async () => {
  const apiKeys = [{ apiKey: 0, minVersion: 0, maxVersion: 13 }];
  using broker = await startScripted((request) =>
    responses.ApiVersions(request.apiVersion as 4).encodeFrame(request, { apiKeys }),
  );
  const { stderr } = await send(
    "Produce --set topicData[0].name=a --set topicData[0].partitionData[0].records=[{}]",
    broker.to,
  );
  expect(stderr).toContain("v12, topicData[0].partitionData[0].records: expected bytes");
});

test.each([
  ["index=0", true],
  ['records=""', false],
])("silence after Produce with %s is blamed on null records: %s", async (set, isBlamed) => {
  using broker = await startServer(() => {});
  const line = `Produce 12 --timeout 1 --set acks=1 --set topicData[0].partitionData[0].${set}`;
  const { code, stderr } = await send(line, broker.to);
  expect([code, stderr.includes("records are null")]).toEqual([1, isBlamed]);
});

test.each([
  [7, "", "--set timeoutMs=30000"],
  [7, " --json", "--set timeoutMs=30000"],
  [7, " --set timeoutMs=1", undefined],
  [0, "", undefined],
  [39, "", "--set 'topics[0].assignments=null'"],
  [39, " --set topics[0].assignments=null", undefined],
])("error %i for CreatePartitions%s suggests %s", async (errorCode, flags, advice) => {
  using broker = await startScripted((request) =>
    responses.CreatePartitions(3).encodeFrame(request, { results: [{ name: "a", errorCode }] }),
  );
  const { code, stderr } = await send(`CreatePartitions 3 --set topics[0].name=a${flags}`, broker.to);
  expect([code, /--set .+/.exec(stderr)?.[0]]).toEqual([0, advice]);
});

async function listNotes(line: string, input?: string): Promise<string[]> {
  using broker = await startScripted((request) =>
    responses[request.api as "Metadata"](request.apiVersion as 0).encodeFrame(request, {}),
  );
  const { stderr } = await kwire(["send", ...line.split(" "), "--allow-changes", "--to", broker.to], input);
  return stderr.split(/\n(?! )/).filter((note) => note.startsWith("By default"));
}

test.each([
  ["OffsetFetch 7 --set groupId=billing", ["--set topics=null"]],
  ["OffsetFetch 7 --set topics=[]", []],
  ["OffsetFetch 1", [undefined]],
  ["Fetch 12", [undefined]],
  ["Fetch 12 --set sessionId=7", []],
  ["Metadata 0", []],
  ['OffsetFetch 8 --set groups=[{"topics":[]},{}]', ["--set 'groups[1].topics=null'"]],
  ["ListOffsets 7 --set topics=[]", ["--set replicaId=-1"]],
  ["ListOffsets 7 --set topics=[] --set replicaId=0", []],
  ["DescribeClientQuotas 1 --set components[0].matchType=0", []],
  ["DescribeClientQuotas 1 --set components[0].match=bob", []],
  ["DescribeClientQuotas 1 --set components[0].matchType=1", ["--set 'components[0].match=null'"]],
  ["ElectLeaders 2", [undefined]],
  ["DeleteAcls 3 --set filters[0].operation=1", [undefined, undefined, undefined]],
  [
    "DescribeClientQuotas 1 --set components[0].entityType=user",
    ["--set 'components[0].matchType=2'", "--set 'components[0].match=null'"],
  ],
  ["DescribeQuorum 2", [`--set 'topics=[{"topicName":"__cluster_metadata","partitions":[{}]}]'`]],
])("the notes for %s suggest %j", async (line, flags) => {
  expect((await listNotes(line)).map((note) => /--set .+/.exec(note)?.[0])).toEqual(flags);
});

test.each([
  ["OffsetFetch 7", '{"groupId": "billing"}', 1],
  ["OffsetFetch 7", '{"topics": []}', 0],
  ["-", '{"message": "OffsetFetchRequest", "version": 7, "request": {"topics": []}}', 0],
  ["-", '{"message": "OffsetFetchRequest", "version": 7, "request": {}}', 1],
  ["-", "0000000e 0003 0001 00000001 ffff 00000000", 0],
])("send %s with the input %s has %i notes", async (line, input, count) => {
  expect(await listNotes(line, input)).toHaveLength(count);
});

test.each([
  ["DescribeAcls 3", true],
  ["DescribeAcls 3 --set resourceTypeFilter=1 --set operation=1 --set permissionType=1", false],
])("a closed connection after %s gets notes: %s", async (line, hasNotes) => {
  using broker = await startScripted(() => undefined);
  expect((await send(line, broker.to)).stderr.includes("--set hostFilter=null")).toBe(hasNotes);
});

test("a note for many partitions stays short", async () => {
  const [note] = await listNotes("Fetch 12 --set topics[0].partitions[999].partition=1");
  expect(note).toContain("and 997 more are 0");
  expect(note!.match(/--set/g)).toHaveLength(8);
});

test("no request that deletes or elects gets advice", () => {
  const advisedApis = MISLEADING_DEFAULTS.filter(({ advice }) => advice).flatMap(({ paths }) => Object.keys(paths));
  const changingApis = new Set(advisedApis.filter((api) => !/^(?:Describe|List|Read|Fetch|Metadata|\*)/.test(api)));
  expect([...changingApis].sort()).toEqual([
    "CreatePartitions",
    "CreateTopics",
    "InitProducerId",
    "OffsetFetch",
    "OffsetForLeaderEpoch",
  ]);
});

const TOPIC_ID = "--set topicData[0].topicId=q1Sh-9_ISia_zwGINzRvyQ";

test.each([
  ["--preset realistic --set topicData[0].name=orders", 13, true],
  ["--preset realistic --set topicData[0].name=2024", 13, true],
  ["--set topicData[0].name=2024", 12, false],
  [`--set topicData[0].name=orders ${TOPIC_ID}`, 13, true],
  [`--preset realistic ${TOPIC_ID}`, 13, false],
])("Produce %s is sent in v%i. A warning names the dropped name: %s", async (flags, version, isWarned) => {
  const apiKeys = [{ apiKey: 0, minVersion: 0, maxVersion: 13 }];
  using broker = await startScripted((request) =>
    request.apiKey === 0
      ? responses.Produce(request.apiVersion as 12).encodeFrame(request, {})
      : responses.ApiVersions(request.apiVersion as 4).encodeFrame(request, { apiKeys }),
  );
  const { stdout, stderr } = await send(`Produce ${flags} --set acks=1 --json`, broker.to);
  expect([JSON.parse(stdout).version, stderr.includes("leaving out topicData[0].name")]).toEqual([version, isWarned]);
});

test("a name in a list isn't dropped silently either", async () => {
  const apiKeys = [{ apiKey: 20, minVersion: 1, maxVersion: 6 }];
  using broker = await startScripted((request) =>
    request.apiKey === 20
      ? responses.DeleteTopics(6).encodeFrame(request, {})
      : responses.ApiVersions(request.apiVersion as 4).encodeFrame(request, { apiKeys }),
  );
  const { stderr } = await send("DeleteTopics --preset realistic --set topicNames[0]=mine", broker.to);
  expect(stderr).toContain("leaving out topicNames[0], because v6 has topics instead. The versions 0-5 have it");
});
