import { expect, test } from "vitest";
import { responses } from "../../../src/core/messages/index.ts";
import { kwire } from "../../cli/run.ts";
import { startScripted } from "./brokers.ts";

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

test("an error code is named after the tree, and isn't an error of the command", async () => {
  using broker = await startBroker();
  const { code, stderr } = await kwire(["send", "ListGroups", "--to", broker.to]);
  expect([code, stderr]).toEqual([0, "The broker returned CLUSTER_AUTHORIZATION_FAILED (31) in errorCode.\n"]);
});
