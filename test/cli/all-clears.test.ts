// If one command sees a fault in an input, no other gives an all-clear, unless it names what it didn't check.
import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { afterAll, describe, expect, test } from "vitest";
import { IS_WINDOWS } from "../../src/live/process/index.ts";
import { batch, range, Script, seal } from "../troubleshoot/diagnosis/script.ts";
import { kwire } from "./run.ts";

type Spoil = (bytes: Buffer) => Buffer;

/** An input, with the words by which a command that exits with 0 must name what it left out. */
interface Input {
  name: string;
  write(path: string): void;
  caveat?: RegExp;
}

const root = mkdtempSync(join(tmpdir(), "kwire-all-clears-"));
afterAll(() => rmSync(root, { recursive: true }));

const flipByte = (bytes: Buffer, at: number): Buffer => bytes.fill(bytes[at]! ^ 1, at, at + 1);
const BATCH_FAULTS: Record<string, Spoil> = {
  "a flipped byte": (bytes) => flipByte(bytes, bytes.length - 3),
  "a wrong count": (bytes) => seal(bytes.fill(6, 60, 61)),
  "broken gzip": (bytes) => seal(bytes.fill(1, 22, 23)),
  "compression type 7": (bytes) => seal(bytes.fill(7, 22, 23)),
  "magic 3": (bytes) => bytes.fill(3, 16, 17),
};
const SOUND_BATCH = batch({ count: 3 });

function writeTraffic(written = SOUND_BATCH, fetched = SOUND_BATCH, script = new Script()): Buffer {
  script.connect("writer").produce(1, { count: 3, spoil: () => written });
  script.connect("reader").fetch(2, { offset: 0, end: 3, records: fetched });
  return script.bytes();
}

function toInput(name: string, makeBytes: () => Buffer, caveat?: RegExp): Input {
  return { name, write: (path) => writeFileSync(path, makeBytes()), ...(caveat && { caveat }) };
}

const packTraffic = (): Buffer => gzipSync(writeTraffic());
const DAMAGED_FILES = [
  toInput("a truncated file", () => writeTraffic().subarray(0, -20)),
  toInput("truncated gzip", () => packTraffic().subarray(0, -20)),
  toInput("a wrong gzip checksum", () => flipByte(packTraffic(), packTraffic().length - 8)),
  toInput("a wrong gzip length", () => flipByte(packTraffic(), packTraffic().length - 4)),
  toInput("a lost packet", () => writeTraffic(SOUND_BATCH, SOUND_BATCH, new Script().lose(3))),
];
const DAMAGED_BATCHES = Object.entries(BATCH_FAULTS).flatMap(([name, spoil]) => [
  toInput(
    `${name} in Produce`,
    () => writeTraffic(spoil(batch({ count: 3 }))),
    /1 exchange has a damaged batch.*--tree 1 /,
  ),
  toInput(
    `${name} in Fetch`,
    () => writeTraffic(SOUND_BATCH, spoil(batch({ count: 3 }))),
    /1 exchange has a damaged batch.*--tree 2 /,
  ),
]);
const LATE_DAMAGE = toInput(
  "broken gzip after many batches",
  () => {
    const batches = range(2048).map((offset) => batch({ offset, isCompressed: true }));
    return writeTraffic(
      SOUND_BATCH,
      Buffer.concat([...batches, BATCH_FAULTS["broken gzip"]!(batch({ offset: 2048 }))]),
    );
  },
  /The records inside 1 compressed.*kwire capture FILE --records/,
);

function toLogInput(name: string, change: (segment: string) => void, caveat?: RegExp): Input {
  const write = (path: string): void => {
    cpSync("examples/kafka-logs", path, { recursive: true });
    change(join(path, "java-txn-0/00000000000000000000.log"));
  };
  return { name, write, ...(caveat && { caveat }) };
}

function spoilSegment(spoil: Spoil): (segment: string) => void {
  return (segment) => {
    const bytes = readFileSync(segment);
    spoil(bytes.subarray(0, 12 + bytes.readInt32BE(8)));
    writeFileSync(segment, bytes);
  };
}

const DAMAGED_LOGS = [
  toLogInput("a flipped byte", spoilSegment(BATCH_FAULTS["a flipped byte"]!)),
  toLogInput("magic 3", spoilSegment(BATCH_FAULTS["magic 3"]!)),
  toLogInput("broken gzip", spoilSegment(BATCH_FAULTS["broken gzip"]!), /--deep/),
  toLogInput("a compressed segment", (segment) => {
    writeFileSync(`${segment}.gz`, gzipSync(readFileSync(segment)));
    rmSync(segment);
  }),
  ...(IS_WINDOWS ? [] : [toLogInput("a broken link", (segment) => symlinkSync("lost", join(segment, "../../gone-0")))]),
];

async function runEach(commands: string[], { name, write }: Input) {
  const path = join(mkdtempSync(join(root, "input-")), "input");
  write(path);
  const runs = [];
  for (const command of commands) {
    const [subcommand, ...flags] = command.split(" ");
    const { code, stdout, stderr } = await kwire([subcommand!, path, ...flags]);
    runs.push({ name, command, code, output: stdout + stderr });
  }
  return runs;
}

const BATCH_READERS = ["diagnose", "capture --records", "capture --contains x", "capture --key x --ndjson"];
const LISTINGS = ["capture", "capture --summary", "capture --ndjson"];

describe.each([
  {
    kind: "the batches of a capture",
    commands: BATCH_READERS,
    inputs: [...DAMAGED_BATCHES, LATE_DAMAGE],
    sound: toInput("sound", writeTraffic),
  },
  {
    kind: "a capture file",
    commands: [...BATCH_READERS, ...LISTINGS],
    inputs: DAMAGED_FILES,
    sound: toInput("sound", packTraffic),
  },
  {
    kind: "a log folder",
    commands: ["log", "log --deep", "log --records"],
    inputs: DAMAGED_LOGS,
    sound: toLogInput("sound", (segment) => writeFileSync(`${segment}.gz`, "a backup")),
  },
])("the commands that read $kind", ({ commands, inputs, sound }) => {
  test("pass a sound input", async () => {
    const runs = await runEach(commands, sound);
    expect(runs.filter(({ code, output }) => code !== 0 || output.includes("damaged"))).toEqual([]);
  });

  test.each(inputs)("give no all-clear for $name", async (input) => {
    const runs = await runEach(commands, input);
    expect(runs.filter(({ code, output }) => code === 0 && !input.caveat?.test(output))).toEqual([]);
    expect(runs.filter(({ code }) => ![0, 1, 3].includes(code!))).toEqual([]);
    expect(runs.filter(({ code }) => code !== 0)).not.toEqual([]);
  });
});

test.each(DAMAGED_BATCHES.slice(0, 2))("a listing keeps its exit code for $name", async (input) => {
  expect((await runEach(LISTINGS, input)).map(({ code }) => code)).toEqual([0, 0, 0]);
});

test.each(DAMAGED_BATCHES.slice(2))("a search fails if it can't read a batch with $name", async (input) => {
  expect(await runEach(["capture --contains x"], input)).toMatchObject([{ code: 1 }]);
});

test.each([5, 16, 17, 70])("a search passes if Fetch has only %i bytes of its last batch", async (size) => {
  const fetched = Buffer.concat([SOUND_BATCH, batch({ offset: 3 }).subarray(0, size)]);
  const input = toInput("truncated", () => writeTraffic(SOUND_BATCH, fetched));
  expect(await runEach(["capture --contains absent"], input)).toMatchObject([{ code: 0 }]);
});

test("the evidence of a damaged batch is a command that shows its fault", async () => {
  const [run] = await runEach(["diagnose"], DAMAGED_BATCHES[0]!);
  const evidence = /Evidence: kwire (.*)/.exec(run!.output)![1]!.split(" ");
  expect(evidence.slice(-3)).toEqual(["--tree", "1", "--records"]);
  expect((await kwire(evidence)).stdout).toContain("the CRC is wrong");
});

test.each([
  ["sound", 0],
  ["damaged", 3],
])("a copy without values keeps the result of a %s capture", async (name, code) => {
  const path = join(root, `${name}.pcap`);
  const truncated = Buffer.concat([SOUND_BATCH, batch({ offset: 3 }).subarray(0, 70)]);
  writeFileSync(
    path,
    writeTraffic(code ? BATCH_FAULTS["a flipped byte"]!(batch({ count: 3 })) : SOUND_BATCH, truncated),
  );
  await kwire(["capture", path, "--write", `${path}ng`]);
  expect((await kwire(["diagnose", `${path}ng`])).code).toBe(code);
});
