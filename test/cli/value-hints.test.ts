import { expect, test } from "vitest";
import { kwire } from "./run.ts";

test.each([
  ["DescribeConfigs 4 --set resources[0].resourceType=TOPIC", "TOPIC is 2."],
  ["Fetch 12 --frame --set isolationLevel=read_committed", "READ_COMMITTED is 1."],
  ["HeartbeatResponse 4 --set errorCode=NOT_COORDINATOR", "NOT_COORDINATOR is 16."],
])("kwire encode %s gives the number of the name", async (line, hint) => {
  const { code, stderr } = await kwire(["encode", ...line.split(" ")]);
  expect([code, stderr.split("\n")[1]]).toEqual([1, `  ${hint}`]);
});

test("the error for records in --set has a command that prints their shape", async () => {
  const records = 'topicData[0].partitionData[0].records=[{"key":"k"}]';
  const { stderr } = await kwire(["encode", "Produce", "12", "--set", records]);
  const command = /run: kwire (.+)/.exec(stderr)![1]!;
  expect((await kwire(command.split(" "))).stdout).toContain('"magic": 2');
});

test.each([[{ key: "k" }], [{ records: [{ key: "k" }] }]])(
  "the error for the batch %j shows a batch",
  async (batch) => {
    const json = JSON.stringify({ topicData: [{ partitionData: [{ records: [batch] }] }] });
    expect((await kwire(["encode", "Produce", "12"], json)).stderr).toContain('{"magic": 2, "records": [{"key"');
  },
);

test.each([
  ["ShareFetch 1 --set maxRecords=many", "maxRecords"],
  ["FetchSnapshotResponse 1 --set topics[0].partitions[0].unalignedRecords=null", "unalignedRecords"],
])("kwire encode %s doesn't explain how to write batches", async (line, key) => {
  const { stderr } = await kwire(["encode", ...line.split(" ")]);
  expect(stderr).toContain(`${key}: `);
  expect(stderr).not.toContain("base64");
});
