import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { strToU8, zipSync } from "fflate";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { fromHex } from "../../src/core/wire/index.ts";
import { responses } from "../core/protocol/api-versions-data.ts";
import { readRecordsVectors } from "../core/records/vectors.ts";
import { readData } from "../traffic/dissect/data.ts";
import { runPipeline } from "./pipeline.ts";
import { kwire, kwireBytes } from "./run.ts";

const COMMANDS = [
  ...["", "show", "diff", "list", "encode", "decode", "capture", "log", "explain", "errors", "compat"],
  ...["gotchas", "catalog", "generate ts", "schema check"],
];
const start = process.cwd();
const directory = mkdtempSync(join(tmpdir(), "kwire-examples-"));

/** The examples of a command's help, without their comments, up to the first program that isn't kwire. */
async function examplesOf(command: string): Promise<string[]> {
  const { stdout } = await kwire([...command.split(" ").filter(Boolean), "--help"]);
  const examples = /^Examples?:\n.*?\n\n/ms.exec(stdout)![0].matchAll(/^ {2}(\S.*?)(?: {3,}.*)?$/gm);
  return [...examples].map(([, example]) => example!.replace(/ (\| (?!kwire)|> ).*/, ""));
}

function write(file: string, content: string | Uint8Array): void {
  mkdirSync(dirname(join(directory, file)), { recursive: true });
  writeFileSync(join(directory, file), content);
}

beforeAll(async () => {
  const encoded = async (...args: string[]): Promise<Buffer> =>
    (await kwireBytes(["encode", ...args, "--binary"])).stdout;
  const schema = (await kwire(["show", "VoteRequest", "2", "--schema"])).stdout;
  const produce = await encoded("Produce", "9", "--preset", "realistic", "--frame");
  write("request.bin", await encoded("Fetch", "17", "--preset", "realistic", "--frame"));
  write("response.bin", await encoded("FetchResponse", "17", "--preset", "realistic", "--frame"));
  write("body.bin", await encoded("FetchResponse", "12", "--preset", "realistic"));
  write("record.bin", await encoded("RegisterBrokerRecord", "3"));
  write("00000000000000000000.log", fromHex(readRecordsVectors()[12]!.hex)!);
  write("questions.jsonl", '{"schema":"VoteRequest","version":2,"hex":"00ffffffff0100","json":{}}\n');
  write("api-versions.hex", responses.get("broker-v3")!);
  write("api-versions.bin", fromHex(responses.get("broker-v3")!)!);
  write("broker.pcap", readData("java-txn.pcap"));
  for (const folder of ["orders-0", "kafka-logs/orders-0", "__consumer_offsets-12"])
    write(`${folder}/00000000000000000000.log`, fromHex(readRecordsVectors()[12]!.hex)!);
  for (const file of ["ours.bin", "theirs.bin", "dump.bin"]) write(file, produce);
  for (const file of ["my/schemas", "clients/src/main/resources/common/message"])
    write(`${file}/VoteRequest.json`, schema);
  write("kafka-clients-4.0.0.jar", zipSync({ "common/message/VoteRequest.json": strToU8(schema) }));
  process.chdir(directory);
});
afterAll(() => {
  process.chdir(start);
  rmSync(directory, { recursive: true, force: true });
});

describe("every example of the help works", () => {
  test.each(COMMANDS)("kwire %s", async (command) => {
    // The server needs a built site, and doesn't end. test/e2e/package runs it. test/live/client has the commands that need a broker.
    const examples = (await examplesOf(command)).filter(
      (example) => !/^kwire serve$|(?:--to|test broker) \S+:\d/.test(example),
    );
    expect(examples.length).toBeGreaterThan(0);
    for (const example of examples) expect(await runPipeline(example).catch(String), example).not.toMatch(/^Error/);
  });
});
