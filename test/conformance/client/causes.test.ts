import { globSync } from "node:fs";
import { beforeAll, expect, test } from "vitest";
import { CLIENT_CHECKS } from "../../../src/conformance/client/cases/all.ts";
import { listClientCauses } from "../../../src/conformance/client/causes.ts";
import type { ClientResult } from "../../../src/conformance/client/check.ts";
import { compareWithControls } from "../../../src/conformance/client/controls.ts";
import { readAssigned, readOwned } from "../../../src/conformance/client/ownership.ts";
import { RULE_TOPICS } from "../../../src/conformance/client/rule-topics.ts";
import { findStallLoop } from "../../../src/conformance/client/stall.ts";
import type { Transcript } from "../../../src/conformance/client/transcript.ts";
import { loadCodecs } from "../../../src/core/compression/index.ts";
import { checkModel } from "../../cli/conformance/with-model.ts";
import { readText } from "../../source-file.ts";
import {
  connect,
  deliver,
  exit,
  fetchFrom,
  print,
  reconnect,
  repeat,
  reportError,
  runHistory,
  type Step,
  wait,
} from "./made-up-client.ts";

const NO_CONTROLS = { isChosen: () => false, isWatched: () => false, getResult: async () => undefined };
const OUT_OF_RANGE = repeat(6, wait(), fetchFrom(0n), fetchFrom(999n), reportError);

beforeAll(() => loadCodecs());

async function runConsumer(name: string, steps: Step[]): Promise<ClientResult> {
  return compareWithControls(await runHistory(`consumer/${name}`, [connect, ...steps]), NO_CONTROLS);
}

function summarize(results: ClientResult[]): string[] {
  return listClientCauses(results).map(({ title, ruleId, failures }) => `${failures.length} ${ruleId}: ${title}`);
}

function readAll(pattern: string): string[] {
  return globSync(pattern, { cwd: `${import.meta.dirname}/../../..` }).map((path) => readText(path));
}

test("stalls with the same error are one entry, which comes before rarer stalls", async () => {
  const results = [
    await runConsumer("compaction/only-an-empty-batch", repeat(6, wait(), fetchFrom(0n))),
    await runConsumer("records/gzip", OUT_OF_RANGE),
    await runConsumer("connection/unknown-tags-in-body", OUT_OF_RANGE),
  ];
  expect(summarize(results)).toEqual([
    "2 reset-out-of-range: The consumer stalls after it gets OFFSET_OUT_OF_RANGE again and again.",
    "1 next-offset: The consumer stalls after it sends the same Fetch request again and again.",
  ]);
});

test("a stall's reason names the request that gets the error, although another is commoner", async () => {
  const { reason } = await runConsumer(
    "records/plain",
    repeat(7, wait(), fetchFrom(999n), ...repeat(3, fetchFrom(0n))),
  );
  expect(reason).toContain("the same Fetch request 7 times");
});

// biome-ignore format: a table
test.each<[string, string, Step[]]>([
  ["leader/classic/leader-moves", "keep-delivering: The consumer stalls.", []],
  ["bootstrap/classic/first-is-down", "resume-after-fault: The consumer stalls after a fault hits its Metadata request.", []],
  ["compaction/gaps", "next-offset: The consumer stalls after it sends the same Fetch request again and again.",
    [deliver([1, 4]), ...repeat(6, wait(), fetchFrom(5n))]],
  ["compaction/gaps", "skip-earlier-records: The consumer duplicates records: it mishandles a fetch offset inside a batch.",
    [fetchFrom(0n), deliver([1, 4]), fetchFrom(5n), deliver([1])]],
  ["records/plain", "deliver-in-order: The consumer duplicates records.", [fetchFrom(0n), deliver([0]), fetchFrom(0n), deliver([0])]],
  ["records/binary", "deliver-in-order: The consumer duplicates records.", [fetchFrom(0n), deliver([0]), fetchFrom(0n), deliver([0])]],
  ...["fetch/kafka-storage-error", "fetch/connection-lost"].flatMap((name): [string, string, Step[]][] => [
    [name, "keep-position: The consumer duplicates records: it mishandles a failed Fetch request.",
      [fetchFrom(0n), deliver([0, 1]), fetchFrom(2n), reconnect, fetchFrom(0n), deliver([0])]],
    // It never goes back, so the fault explains nothing.
    [name, "deliver-in-order: The consumer duplicates records.",
      [fetchFrom(0n), deliver([0, 1]), fetchFrom(2n), reconnect, fetchFrom(2n), fetchFrom(2n), deliver([2, 3, 2])]],
    [name, "deliver-in-order: The consumer duplicates records.",
      [fetchFrom(0n), deliver([0, 1]), fetchFrom(0n), reconnect, fetchFrom(0n), deliver([0])]],
  ]),
  ["records/binary", "reset-out-of-range: The consumer duplicates records: it mishandles an offset that is out of range.",
    [fetchFrom(0n), deliver([0]), fetchFrom(999n), fetchFrom(0n), deliver([0])]],
  ["records/binary", "deliver-in-order: The consumer duplicates records.",
    [fetchFrom(0n), deliver([0]), fetchFrom(1n), fetchFrom(0n), deliver([0])]],
])("an entry of %s says what happened: %s", async (name, summary, steps) => {
  expect(summarize([await runConsumer(name, steps)])).toEqual([`1 ${summary}`]);
});

test("the library's error tells stops apart, whatever numbers it has", async () => {
  const stopWith = (message: string): Step[] => [print({ event: "error", message }), exit];
  const results = [
    await runConsumer("records/gzip", stopWith("port 4001 is closed")),
    await runConsumer("records/headers", stopWith("port 4002 is closed")),
    await runConsumer("records/snappy", stopWith("bad block")),
  ];
  expect(summarize(results)).toEqual([
    '2 keep-delivering: The consumer stops after it reports "port … is closed".',
    '1 compressed-records: The consumer stops after it reports "bad block".',
  ]);
});

test("an entry's example is a check that can happen on Kafka", async () => {
  const result = await runConsumer("records/plain", []);
  const latent = { ...result, check: { ...result.check, isLatent: true as const } };
  expect(listClientCauses([latent, result])[0]!.failures[0].check).toBe(result.check);
});

test("each rule that a client can break has its own topic", () => {
  const source = readAll("src/conformance/{client,cluster}/**/*.ts").join();
  const rules: { id: string }[] = readAll("catalog/rules/*.json").flatMap((text) => JSON.parse(text));
  // `move-leader` is also the name of a fault.
  const named = rules.map(({ id }) => id).filter((id) => source.includes(`"${id}"`) && id !== "move-leader");
  expect(new Set(Object.keys(RULE_TOPICS))).toEqual(new Set([...named, ...CLIENT_CHECKS.map(({ rule }) => rule)]));
  expect(Object.values(RULE_TOPICS)).not.toContain("");
  expect(new Set(Object.values(RULE_TOPICS)).size).toBe(named.length);
});

test.each([
  ["no bytes", readAssigned, "", []],
  ["no user data", readAssigned, "0000 00000001 000161 00000001 00000002", ["a-2"]],
  ["no topics and no user data", readAssigned, "0000 00000000", []],
  ["truncated user data", readAssigned, "0000 00000001 000161 00000001 00000002 ffff", ["a-2"]],
  ["no topics and spare bytes", readAssigned, "0000 00000000 ffffffff 00", []],
  ["a truncated list", readAssigned, "0000 00000001 000161 00000002 00000002", undefined],
  ["a version of four bytes", readAssigned, "00000000 00000001 000161 00000001 00000002 ffffffff", undefined],
  ["a negative version", readAssigned, "ffff 00000000 ffffffff", undefined],
  ["a subscription v0", readOwned, "0000 00000000 ffffffff", []],
  ["a subscription that ends before them", readOwned, "0001 00000000", undefined],
])("the partitions of %s", (_, read, hex, partitions) => {
  expect(read(Buffer.from(hex.replaceAll(" ", ""), "hex"))).toEqual(partitions);
});

test("an assignment without user data only fails the check of its encoding", async () => {
  const only = "consumer/mixed-group,consumer/cooperative";
  const { stdout } = await checkModel(`--only ${only} --json -- model no-user-data`);
  expect(JSON.parse(stdout).causes).toMatchObject([
    { ruleId: "embedded-version", checks: ["consumer/mixed-group/own-subscription"] },
  ]);
});

test("a leader whose assignment can't be decoded isn't blamed for assigning nothing", async () => {
  const { stdout } = await checkModel("--only consumer/mixed-group/other-topic --json -- model short-assignment");
  expect(JSON.parse(stdout).causes).toMatchObject([{ ruleId: "embedded-version" }]);
});

test.each(["Metadata Fetch", "Fetch Metadata"])("a loop of %s has the same name in any order", (apis) => {
  const repetitions = apis.split(" ").map((api) => ({ api, count: 9 }));
  const transcript = { listAttempts: () => [], listRepetitions: () => repetitions } as unknown as Transcript;
  expect(findStallLoop(transcript, 0)?.api).toBe("Fetch");
});
