import { stripVTControlCharacters } from "node:util";
import { expect, test } from "vitest";
import { kwire } from "./run.ts";

const BROKER = "examples/broker.pcap.gz";

async function shown(columns: number, ...args: string[]): Promise<string[]> {
  const { stdout } = await kwire(["capture", ...args], "", { isTTY: true, columns });
  return stripVTControlCharacters(stdout).trimEnd().split("\n");
}

test.each([
  [20, "InitProducerId producer 12, epoch 0"],
  [23, "Produce java-txn-1 +1, 5 records"],
  [24, "EndTxn commit"],
  [29, "EndTxn abort"],
  [33, "FindCoordinator java-txn-group: broker 1"],
])("row %i says what happened: %s", async (number, text) => {
  const rows = await shown(80, BROKER);
  expect(rows.find((row) => Number.parseInt(row, 10) === number)?.split(" b1 ")[1]).toBe(text);
});

test.each([80, 120])("rows fit %i columns, and have whole API names", async (columns) => {
  const rows = await shown(columns, BROKER);
  expect(rows.filter((row) => row.length > columns)).toEqual([]);
  expect(rows.join("\n")).toContain("GetTelemetrySubscriptions");
});

test("a pipe keeps its columns, and gets the summary with --describe", async () => {
  const args = ["capture", BROKER, "--api", "Produce"];
  expect((await kwire(args)).stdout).toMatch(/^ +23 .* Produce v13 +827 127.0.0.1:19092 java-txn$/m);
  expect((await kwire([...args, "--describe"])).stdout).toMatch(/^ +23 .* Produce v13 java-txn-1 \+1, 5 records$/m);
});

test("counts and offsets in rows are those of the records", async () => {
  const file = "test/troubleshoot/diagnosis/data/duplicates-java.pcap.gz";
  const rows = (await shown(200, file, "--api", "Produce", "--api", "Fetch")).slice(2);
  const json = await kwire(["capture", file, "--api", "Produce", "--api", "Fetch", "--ndjson", "--records"]);
  let compared = 0;
  for (const [i, line] of json.stdout.trimEnd().split("\n").entries()) {
    const { apiName, request, response } = JSON.parse(line);
    const { records = [] } =
      (apiName === "Produce" ? request.topicData[0].partitionData[0] : response?.responses[0]?.partitions[0]) ?? {};
    if (!response || !records?.length) continue;
    const offset = apiName === "Produce" ? response.responses[0].partitionResponses[0].baseOffset : records[0].offset;
    expect(rows[i]).toMatch(new RegExp(`-0, ${records.length} records?, offset ${offset}(?: \\(long poll.*)?$`));
    compared++;
  }
  expect(compared).toBeGreaterThan(50);
});
