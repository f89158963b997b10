import { expect, test } from "vitest";
import { responses } from "../../../src/core/messages/index.ts";
import { kwire } from "../../cli/run.ts";
import { startScripted } from "./brokers.ts";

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
