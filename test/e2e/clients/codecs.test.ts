import { readFileSync } from "node:fs";
import { join, parse } from "node:path";
import { expect, test, vi } from "vitest";
import { TEST_COMMANDS } from "../../../site/src/testing/commands.ts";
import { listFolder } from "../../../src/live/folders/index.ts";
import { kwire } from "../../cli/run.ts";
import { elided } from "../../elided.ts";
import { readText } from "../../source-file.ts";
import { type CodecReport, prepareCodec } from "./codecs.ts";

vi.setConfig({ testTimeout: 5 * 60_000 });

const ADAPTERS = join(import.meta.dirname, "../../../adapters/codec");

/** Returns the smallest vector of each cause of failures. */
async function findFailures(library: string): Promise<string[]> {
  const adapter = await prepareCodec(library);
  const { stdout } = await kwire(["test", "codec", "--json", "--", ...adapter]);
  const { error, counts, causes }: CodecReport = JSON.parse(stdout);
  expect(error).toBeNull();
  expect(counts.pass).toBeGreaterThan(2000);
  return causes.flatMap(({ result, id }) => (result === "fail" ? id : [])).sort();
}

test.each(listFolder(ADAPTERS))("--print-adapter prints %s, which says how to run it", async (file) => {
  const { stdout } = await kwire(["test", "codec", "--print-adapter", parse(file).name]);
  expect(stdout).toBe(readFileSync(join(ADAPTERS, file), "utf8"));
  expect(stdout).toContain("kwire test codec -- ");
});

test("kmsg only fails StopReplica v4, where it swaps IsKRaftController and ControllerEpoch", async () => {
  expect(await findFailures("kmsg")).toEqual(["StopReplica/v4/request/plain"]);
});

test("aiokafka has one failure for each of its known bugs", async () => {
  expect(await findFailures("aiokafka")).toEqual([
    "DescribeAcls/v2/request/plain",
    "DescribeGroups/v3/response/plain",
    "ListOffsets/v4/request/plain",
  ]);
});

test("the page Test shows what kwire prints for kafkajs", async () => {
  const flags = TEST_COMMANDS.codec.split(" ").slice(1, -2);
  const { stdout } = await kwire([...flags, ...(await prepareCodec("kafkajs"))]);
  const shown = readText("site/src/testing/codec.txt");
  expect(elided(stdout, shown)).toBe(shown);
});

test("kafkajs has one failure, because it misreads the size of a tagged field", async () => {
  expect(await findFailures("kafkajs")).toEqual(["AlterPartitionReassignments/v0/response/unknown-tag/responses"]);
});
