// `capture --tree` has its answer before the input ends. The rest only matters for a checksum.
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { createReadStream, createWriteStream, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PassThrough, Readable } from "node:stream";
import { constants, gunzipSync, gzipSync, zstdCompressSync } from "node:zlib";
import { afterAll, describe, expect, test } from "vitest";
import { MAIN } from "../built.ts";
import { posixTest } from "../posix.ts";
import { kwire } from "./run.ts";

const CAPTURE = gunzipSync(readFileSync("examples/rebalances.pcap.gz"));
const TREE = ["--tree", "3"];
const answer = await kwire(["capture", "-", ...TREE], CAPTURE);
const folder = mkdtempSync(join(tmpdir(), "kwire-tree-"));
afterAll(() => rmSync(folder, { recursive: true }));

function save(content: Uint8Array): string {
  const path = join(mkdtempSync(join(folder, "file-")), "capture");
  writeFileSync(path, content);
  return path;
}

const readFile = (content: Uint8Array, ...others: string[]) => kwire(["capture", save(content), ...others, ...TREE]);
const readPipe = (pipe: Readable) => kwire(["capture", "-", ...TREE], pipe);
function readOpenPipe(content: Uint8Array) {
  const pipe = new PassThrough();
  for (let at = 0; at < content.length; at += 9000) pipe.write(content.subarray(at, at + 9000));
  return readPipe(pipe);
}
const damaged = { code: 1, stdout: answer.stdout, stderr: expect.stringContaining("the file is damaged") };

describe.each([
  { name: "gzip", pack: gzipSync, checksumAt: -8 },
  {
    name: "zstd",
    pack: (bytes: Uint8Array) => zstdCompressSync(bytes, { params: { [constants.ZSTD_c_checksumFlag]: 1 } }),
    checksumAt: -4,
  },
])("with $name", ({ pack, checksumAt }) => {
  const sound = pack(CAPTURE);
  const truncated = sound.subarray(0, Math.floor(0.8 * sound.length));
  const wrong = Buffer.from(sound);
  wrong[wrong.length + checksumAt]! ^= 1;

  test.each([
    ["a truncated file", () => readFile(truncated)],
    ["a pipe that stays open", () => readOpenPipe(sound)],
    ["a pipe that stays open inside the data", () => readOpenPipe(truncated)],
    ["a damaged packet after the exchange", () => readFile(pack(Buffer.from(CAPTURE).fill(0xff, 30_000, 40_000)))],
    ["a missing file after it", () => readFile(sound, "missing.pcap")],
  ])("%s gives the tree", async (_name, read) => {
    expect(answer.stdout).toContain("request_api_key");
    expect(await read()).toEqual(answer);
  });

  test.each([
    ["a file", () => readFile(wrong)],
    ["a pipe that stays open", () => readOpenPipe(wrong)],
    ["a file that is truncated later", () => readFile(Buffer.concat([wrong, truncated]))],
  ])("a wrong checksum in %s fails after the tree", async (_name, read) => {
    expect(await read()).toEqual(damaged);
  });

  test("a file that is truncated before the exchange fails", async () => {
    expect((await readFile(sound.subarray(0, 200))).code).toBe(1);
  });
});

describe("a pipe without an end gives the tree", () => {
  const member = gzipSync(CAPTURE, { level: 0 });

  test.each([
    ["if it is fast", member, 0],
    ["if it trickles", Buffer.of(0), 20],
  ])("%s", async (_name, chunk, pauseMs) => {
    async function* repeat() {
      for (yield member; ; yield chunk) if (pauseMs) await new Promise((resolve) => setTimeout(resolve, pauseMs));
    }
    const { stdout, stderr, code } = await readPipe(Readable.from(repeat(), { objectMode: false }));
    expect([stdout, code]).toEqual([answer.stdout, 0]);
    expect(stderr.includes("didn't wait for the checksum")).toBe(pauseMs === 0);
  });
});

test("a long file on standard input is checked whole", async () => {
  const file = gzipSync(Buffer.concat([CAPTURE, Buffer.alloc(20 << 20)]), { level: 0 });
  file[file.length - 8]! ^= 1;
  expect(await readPipe(createReadStream(save(file)))).toEqual(damaged);
});

posixTest("a named pipe that stays open gives the tree", async () => {
  const path = join(folder, "pipe");
  execFileSync("mkfifo", [path]);
  const child = spawn(process.execPath, [MAIN, "capture", path, ...TREE], { timeout: 50_000 });
  const writer = createWriteStream(path).on("error", () => {});
  writer.write(gzipSync(CAPTURE));
  const [stdout, [code]] = await Promise.all([child.stdout.toArray(), once(child, "exit")]);
  writer.destroy();
  expect([stdout.join(""), code]).toEqual([answer.stdout, 0]);
});
