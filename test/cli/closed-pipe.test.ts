// What each command does if nobody reads its output, as after `| head`.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { afterAll, describe, expect, test } from "vitest";
import { Terminal } from "../../src/cli/io/terminal.ts";
import { createProgram } from "../../src/cli/program.ts";
import { MAIN } from "../built.ts";
import { startExample } from "../live/client/brokers.ts";
import { exampleFixture } from "../live/client/example-fixture.ts";

const { broker, folder } = await exampleFixture();
const wrongBroker = await startExample("mock-broker", (source) =>
  source.replace("return { baseOffset };", "return { baseOffset: baseOffset + 1n };"),
);
afterAll(() => wrongBroker[Symbol.dispose]());
const PLACEHOLDERS: Record<string, string> = {
  BROKER: broker.to,
  WRONG_BROKER: wrongBroker.to,
  NODE: process.execPath,
};
const SEGMENT = "logs/java-txn-0/00000000000000000002.log";
const CAPTURE = gunzipSync(readFileSync("examples/rebalances.pcap.gz"));
const BATCHES = readFileSync(SEGMENT.replace("logs", "examples/kafka-logs"));
const REQUEST = "0000000a0012000000000001ffff";
const UNKNOWN_REQUEST = "0000000a7777000000000001ffff";
const LINE = '{"schema":"ApiVersionsRequest","version":0,"hex":"","json":{}}\n';
const FOUND_ERROR = "The output was closed after kwire had found an error. Read all of it to see why.\n";

const save = (name: string, content: string | Uint8Array) => writeFileSync(join(folder, name), content);
const spoil = (bytes: Buffer, at: number) => Buffer.from(bytes).fill(0x77, at, at + 1);
/** Repeats the first batch with rising offsets, so that its rows fill the output's buffer. */
function repeatBatch(count: number): Buffer {
  const batch = BATCHES.subarray(0, 12 + BATCHES.readInt32BE(8));
  const copies = Array.from({ length: count }, () => Buffer.from(batch));
  for (const [i, copy] of copies.entries()) copy.writeBigInt64BE(BigInt(i * batch.readInt32BE(57)));
  return Buffer.concat(copies);
}
const LONG_SEGMENT = repeatBatch(5000);

cpSync("examples/kafka-logs", join(folder, "logs"), { recursive: true });
cpSync("examples/stuck-group.pcap.gz", join(folder, "stuck.pcap.gz"));
save(SEGMENT, spoil(BATCHES, 70));
save("truncated.pcap", CAPTURE.subarray(0, -9));
save("damaged-early.log", spoil(LONG_SEGMENT, 70));
save("damaged-late.log", spoil(LONG_SEGMENT, LONG_SEGMENT.length - 5));
save("wrong-count.log", spoil(LONG_SEGMENT, 60));
save("requests.hex", REQUEST + UNKNOWN_REQUEST);
save("a.hex", REQUEST);
save("b.hex", REQUEST.replace("0001ffff", "0002ffff"));
save("messages.json", '{"message":"VoteRequest","version":0,"body":{}} {"message":"Nothing","version":0}');
save("schema.json", "{}");
cpSync("test/cli/data/wrong.pcap", join(folder, "wrong.pcap"));

/** The arguments, the exit code, and a file that the command must still write. */
const FINISHING: [line: string, code: number, file?: string][] = [
  ["show Vote 2", 0],
  ["list", 0],
  ["errors", 0],
  ["gotchas", 0],
  ["catalog --json", 0],
  ["completion bash", 0],
  ["diff --bytes a.hex b.hex", 1],
  ["compat 3.9 4.0", 0],
  ["explain nothing-that-kwire-knows-about", 1],
  ["encode messages.json", 1],
  ["send Metadata --to BROKER", 0],
  ["send Metadata --sample --to BROKER", 3],
  ["schema check schema.json", 1],
  ["generate ts --messages Vote:2 --out generated", 0, "generated/index.ts"],
  ["test broker WRONG_BROKER --allow-changes --only behaviour/records --json --junit broker.xml", 3, "broker.xml"],
  ["test client --list", 0],
  ["test cluster --list", 0],
  ["test broker --to WRONG_BROKER --allow-changes --only behaviour/records --json", 3],
  ["diagnose stuck.pcap.gz --json", 3],
  ["diagnose stuck.pcap.gz --html page.html", 3, "page.html"],
  ["capture truncated.pcap --summary", 1],
  ["capture truncated.pcap --contains 1", 1],
  ["capture truncated.pcap --upgrade-to 4.0", 1],
  ["capture truncated.pcap --write copy.pcapng", 1, "copy.pcapng"],
  ["capture truncated.pcap --parquet tables", 1, "tables"],
  ["log logs", 1],
  ["log damaged-late.log --deep", 1],
  ["log damaged-late.log logs", 1],
  ["tap --to BROKER -- NODE -e process.exit(7)", 7],
];

/** The arguments, the exit code, and standard input. That stays open, so a command that reads on never ends. */
const LISTINGS: [line: string, code: number, input?: string | Uint8Array][] = [
  ["capture -", 0, CAPTURE],
  ["capture - --ndjson", 0, CAPTURE],
  ["capture - --describe", 0, CAPTURE],
  ["capture truncated.pcap --ndjson", 0],
  ["capture wrong.pcap", 1],
  ["log damaged-late.log", 0],
  ["log damaged-late.log --ndjson", 0],
  ["log damaged-early.log", 1],
  ["log damaged-early.log --records", 1],
  ["log logs --ndjson", 0],
  ["decode requests.hex", 0],
  ["decode damaged-late.log --json", 0],
  [`decode ${UNKNOWN_REQUEST}`, 1],
  [`decode ${REQUEST.slice(0, -2)}`, 1],
  ["decode wrong-count.log", 1],
  ["decode wrong-count.log --json", 1],
  ["decode --lines", 0, LINE],
  ["encode --lines", 0, LINE],
  ["explain --lines", 0, `{"text":"${REQUEST}"}\n`],
];

/** `serve` only prints its address, and runs until you stop it. */
const SERVERS = ["serve"];

async function runUnread(line: string, input?: string | Uint8Array) {
  const words = line.split(" ").map((word) => PLACEHOLDERS[word] ?? word);
  const child = spawn(process.execPath, [MAIN, ...words], { cwd: folder, timeout: 100_000 });
  child.stdout.destroy();
  child.stdin.on("error", () => {});
  if (input) child.stdin.write(input);
  else child.stdin.end();
  const [stderr, [code]] = await Promise.all([child.stderr.toArray(), once(child, "exit")]);
  return { code, stderr: stderr.join("") };
}

describe.concurrent("with a closed output", { timeout: 120_000 }, () => {
  test.for(FINISHING)("kwire %s finishes with %i", async ([line, code, file], { expect }) => {
    const run = await runUnread(line);
    expect(run.code, run.stderr).toBe(code);
    expect(run.stderr).not.toContain(FOUND_ERROR);
    if (file) expect(existsSync(join(folder, file))).toBe(true);
  });

  test.for(LISTINGS)("kwire %s ends early with %i", async ([line, code, input], { expect }) => {
    expect(await runUnread(line, input)).toEqual({ code, stderr: code === 0 ? "" : FOUND_ERROR });
  });
});

test("each command is in a table", async () => {
  const { commands } = await createProgram(new Terminal({ ...process, colours: false }), undefined);
  const names = [...FINISHING, ...LISTINGS].map(([line]) => line.split(" ")[0]);
  expect(new Set([...names, ...SERVERS])).toEqual(new Set(commands.map((command) => command.name())));
});
