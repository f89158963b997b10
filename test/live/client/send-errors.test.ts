import { expect, test, vi } from "vitest";
import { errorCodes, responses } from "../../../src/core/messages/index.ts";
import { kwire } from "../../cli/run.ts";
import { startScripted, startServer } from "./brokers.ts";

/** Closes the connection for all but ApiVersions and ListGroups v0. */
function startBroker() {
  return startScripted((request) => {
    const apiKeys = [{ apiKey: 3, maxVersion: 11 }, { apiKey: 16 }, { apiKey: 18, maxVersion: 4 }];
    if (request.is("ListGroups", 0)) return responses.ListGroups(0).encodeFrame(request, { errorCode: 31 });
    if (request.api !== "ApiVersions") return undefined;
    return responses.ApiVersions(request.apiVersion as 0).encodeFrame(request, { apiKeys });
  });
}

test.each([
  ["Metadata 12", " after Metadata v12. It has v0 to v11"],
  ["ListGroups 2", " after ListGroups v2. It only has v0"],
  ["DescribeCluster 0", " after DescribeCluster v0. It doesn't advertise this API"],
  ["Metadata 11", ""],
])("a closed connection after %s says what the broker lacks", async (request, cause) => {
  using broker = await startBroker();
  const { code, stderr } = await kwire(["send", ...request.split(" "), "--to", broker.to]);
  expect([code, stderr]).toEqual([1, `${broker.to}: no response: the broker closed the connection${cause}\n`]);
});

test("an error code is named after the tree, and exits with 3", async () => {
  using broker = await startBroker();
  const { code, stderr } = await kwire(["send", "ListGroups", "--to", broker.to]);
  expect([code, stderr]).toEqual([3, "The broker returned CLUSTER_AUTHORIZATION_FAILED (31) in errorCode.\n"]);
});

const sendChange = (line: string, to: string) => kwire(["send", ...line.split(" "), "--allow-changes", "--to", to]);

test("the error comes from the version that has the fields", async () => {
  const apiKeys = [{ apiKey: 0, minVersion: 0, maxVersion: 13 }];
  using broker = await startScripted((request) =>
    responses.ApiVersions(request.apiVersion as 4).encodeFrame(request, { apiKeys }),
  );
  const { stderr } = await sendChange(
    "Produce --set topicData[0].name=a --set topicData[0].partitionData[0].records=[{}]",
    broker.to,
  );
  expect(stderr).toContain("v12, topicData[0].partitionData[0].records: expected bytes");
});

test.each([
  ["records=null", true],
  ['records=""', false],
])("silence after Produce with %s is blamed on null records: %s", async (set, isBlamed) => {
  using broker = await startServer(() => {});
  const partition = `--set topicData[0].name=a --set topicData[0].partitionData[0].index=0`;
  const line = `Produce 12 --timeout 1 ${partition} --set topicData[0].partitionData[0].${set}`;
  const { code, stderr } = await sendChange(line, broker.to);
  expect([code, stderr.includes("records are null")]).toEqual([1, isBlamed]);
});

test.each([
  ["--values", /^ListGroups response v0\nErrorCode 31/],
  ["--json", /"errorCode": ?31/],
  ["--kafka-json", /"errorCode": ?31/],
  ["--binary", "\u001f"],
])("with %s, an error code exits with 3, and the response is printed", async (flag, response) => {
  using broker = await startBroker();
  expect(await kwire(["send", "ListGroups", flag, "--to", broker.to])).toEqual({
    code: 3,
    stdout: expect.stringMatching(response),
    stderr: "The broker returned CLUSTER_AUTHORIZATION_FAILED (31) in errorCode.\n",
  });
});

test.each([
  ["JoinGroup", 4, "MEMBER_ID_REQUIRED", 0],
  ["JoinGroup", 4, "UNSUPPORTED_VERSION", 3],
  ["ApiVersions", 0, "UNSUPPORTED_VERSION", 0],
  ["ApiVersions", 0, "INVALID_REQUEST", 3],
] as const)("%s v%i with %s exits with %i", async (api, version, error, exitCode) => {
  using broker = await startScripted((request) =>
    responses[api as "JoinGroup"](version as 4).encodeFrame(request, { errorCode: errorCodes[error] }),
  );
  const { code, stderr } = await sendChange(`${api} ${version} --preset realistic`, broker.to);
  expect([code, stderr]).toEqual([exitCode, expect.stringContaining(error)]);
});

test.each([
  ["DeleteGroups 2 --set groupsNames[0]=a", 10],
  ["CreateTopics 7 --set topics[0].name=a", 40],
  ["CreateTopics 7 --set topics[0].name=a --set timeoutMs=-1", 10],
  ["CreateTopics 7 --set topics[0].name=a --set timeoutMs=2000000000", 70],
  ["CreateTopics 7 --set topics[0].name=a --timeout 20", 20],
])("send %s waits %i s for the response", async (line, seconds) => {
  using broker = await startServer((socket) => socket.once("data", () => vi.runOnlyPendingTimers()));
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  const { stderr } = await sendChange(line, broker.to).finally(() => vi.useRealTimers());
  expect(stderr).toContain(`no response within ${seconds} s`);
});
