import { expect, test } from "vitest";
import type { ApiName } from "../../../../src/core/messages/index.ts";
import { listed } from "../../../../src/core/text/index.ts";
import type { RoughFault } from "../rough-fault.ts";
import { hide } from "./faults.ts";
import { ALL, expectStop } from "./play-row.ts";

// biome-ignore format: a table
test.each<[string, ApiName[], string]>([
  ["topic-settings", ["DescribeConfigs", "IncrementalAlterConfigs", "AlterConfigs"], "Kafka Connect, kafka-topics, kafka-configs"],
  ["topic-settings", ["IncrementalAlterConfigs", "AlterConfigs"], "kafka-configs"],
  ["group-offsets", ["ListGroups", "DescribeGroups"], "kafka-consumer-groups"],
  ["group-offsets", ["LeaveGroup"], ""],
  ["read-process-write", ["TxnOffsetCommit", "AddOffsetsToTxn"], "Kafka Streams"],
])("%s without %j gets one entry, and sends nothing", async (row, apis, applications) => {
  const sent: string[] = [];
  const watch: RoughFault = {
    intercept({ api, header }) {
      if (header.clientId !== "kwire" || !["ApiVersions", "Metadata"].includes(api.name)) sent.push(api.name);
      return false;
    },
  };
  await expectStop(row, ["", [watch, hide(...apis)], ALL, `the broker doesn't advertise ${listed(apis)}`, applications]);
  expect(sent).toEqual([]);
});

test.each<[string, ApiName, string, string]>([
  ["topic-settings", "AlterConfigs", "kafkajs", ""],
  ["topic-settings", "IncrementalAlterConfigs", "java librdkafka franz-go", "kafka-configs"],
  ["read-process-write", "AddOffsetsToTxn", ALL, "Kafka Streams"],
  ["rebalance-commit", "JoinGroup", "java librdkafka", ""],
  ["rebalance-commit", "LeaveGroup", "librdkafka", ""],
])("%s without %s fails the cells of %s", async (row, api, libraries, applications) => {
  await expectStop(row, ["", hide(api), libraries, `the broker doesn't advertise ${api}`, applications]);
});
