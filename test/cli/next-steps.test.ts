import { expect, test } from "vitest";
import { kwire } from "./run.ts";

test.each([
  ["show", "MetadataResponse.Encode", "kwire show Metadata"],
  ["show", "PartitionProduceData", "kwire show Produce"],
  ["show", "at org.apache.kafka.common.requests.FetchResponse.parse(FetchResponse.java:12)", "kwire show Fetch"],
  ["show", "OffsetFetchResponseParser", "kwire show OffsetFetch"],
  ["show", "rd_kafka_txn_handle_TxnOffsetCommit_x", "kwire show TxnOffsetCommit"],
  ["show", "KafkaProducerFactory", undefined],
  ["errors", "RD_KAFKA_RESP_ERR__QUEUE_FULL", "kwire explain RD_KAFKA_RESP_ERR__QUEUE_FULL"],
  ["errors", "NoBrokersAvailable", "kwire explain no-broker-reachable"],
  ["errors", "ErrorCode.Local_MsgTimedOut", "kwire explain ErrorCode.Local_MsgTimedOut"],
  ["errors", "-195", undefined],
  ["errors", "RD_KAFKA_RESP_ERR__NO_SUCH_THING", undefined],
])("kwire %s %s fails, and suggests %s", async (command, name, suggestion) => {
  const { code, stdout, stderr } = await kwire([command, name]);
  const [, suggested] = /Try .*\n +(.*)/.exec(stderr) ?? [];
  expect([code, stdout, suggested]).toEqual([1, "", suggestion]);
});

test("a topic ID is shown in both forms", async () => {
  const { stdout } = await kwire(["explain", "q1Sh-9_ISia_zwGINzRvyQ"]);
  expect(stdout).toContain("q1Sh-9_ISia_zwGINzRvyQ");
  expect(stdout).toContain("ab54a1fb-dfc8-4a26-bfcf-018837346fc9");
});
