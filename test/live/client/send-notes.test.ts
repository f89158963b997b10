import { expect, test } from "vitest";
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
