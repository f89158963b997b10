import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gunzipSync, gzipSync, zstdCompressSync } from "node:zlib";
import { describe, expect, onTestFinished, test } from "vitest";
import { writePcap } from "../e2e/tools/wireshark/pcap.ts";
import { posixTest } from "../posix.ts";
import { kwire } from "./run.ts";

const CAPTURE = gunzipSync(readFileSync("examples/orders.pcap.gz"));
const DAMAGED = "the file is damaged: its gzip checksum doesn't match its content";

function newFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), "kwire-unread-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

function gzipWithWrongChecksum(content: Uint8Array | string): Buffer {
  const file = gzipSync(content);
  file[file.length - 8]! ^= 1;
  return file;
}

describe("a .gz file with a wrong checksum", () => {
  test.each(["capture", "capture --summary", "capture --tree 1"])("fails %s after its output", async (line) => {
    const args = [...line.split(" "), "-"];
    const sound = await kwire(args, gzipSync(CAPTURE));
    const { stdout, stderr, code } = await kwire(args, gzipWithWrongChecksum(CAPTURE));
    expect([sound.code, code]).toEqual([0, 1]);
    expect(stdout).toBe(sound.stdout);
    expect(stderr).toContain(DAMAGED);
    expect(stderr).not.toContain("wasn't read");
  });

  test("fails diagnose", async () => {
    const { stdout, code } = await kwire(["diagnose", "-"], gzipWithWrongChecksum(CAPTURE));
    expect(stdout).toContain(DAMAGED);
    expect(code).toBe(1);
  });

  test("fails explain, and so does a truncated log", async () => {
    const log = "2026-03-01 10:00:01 ERROR Topic parcels not present in metadata after 60000 ms.\n".repeat(3);
    const sound = await kwire(["explain"], gzipSync(log));
    const damaged = await kwire(["explain"], gzipWithWrongChecksum(log));
    const truncated = await kwire(["explain"], gzipSync(log).subarray(0, -8));
    expect([sound.code, damaged.code, truncated.code]).toEqual([0, 1, 1]);
    expect(damaged).toMatchObject({ stdout: sound.stdout, stderr: expect.stringContaining(DAMAGED) });
  });
});

describe("a packed capture", () => {
  const tar = Buffer.concat([Buffer.alloc(512).fill("a.pcap", 0, 6).fill("ustar", 257, 262), CAPTURE]);
  const afterMagic = (hex: string) => Buffer.concat([Buffer.from(hex, "hex"), CAPTURE]);

  test.each([
    ["a zip archive", afterMagic("504b0304")],
    ["a tar archive", tar],
    ["a tar archive", gzipSync(tar)],
    ["an lz4 file", afterMagic("04224d18")],
    ["an xz file", afterMagic("fd377a585a00")],
    ["a bzip2 file", afterMagic("425a6839")],
  ])("is refused as %s", async (name, file) => {
    const { stderr, code } = await kwire(["capture", "-"], file);
    expect(stderr).toContain(`expected a capture, got ${name}\n  unpack it with`);
    expect(code).toBe(1);
  });

  test.each(["502a4d18", "5f2a4d18"])("may begin with the skippable zstd frame %s", async (magic) => {
    const file = Buffer.concat([Buffer.from(`${magic}0400000001020304`, "hex"), zstdCompressSync(CAPTURE)]);
    expect(await kwire(["capture", "-"], file)).toEqual(await kwire(["capture", "-"], CAPTURE));
    expect((await kwire(["decode"], file)).stderr).toContain("this is compressed");
  });
});

describe("a search", () => {
  /** The positions of the first batch that the capture has twice: produced, then fetched. */
  function findBatchCopies(): number[] {
    for (let at = 0; at + 61 < CAPTURE.length; at++) {
      const isBatch = CAPTURE[at + 16] === 2 && CAPTURE.readBigInt64BE(at) === 0n && CAPTURE.readInt32BE(at + 57) === 3;
      const copy = isBatch ? CAPTURE.indexOf(CAPTURE.subarray(at + 16, at + 61), at + 61) : -1;
      if (copy >= 0) return [at, copy - 16];
    }
    throw new Error("no batch");
  }
  const searches = ["--contains absent", "--key absent --json", "--contains absent --ndjson", "--key absent --records"];

  test.each(searches)("%s fails if a copy of a batch can't be read", async (search) => {
    const args = ["capture", "-", ...search.split(" ")];
    expect((await kwire(args, CAPTURE)).code).toBe(0);
    for (const at of findBatchCopies()) {
      const withWrongCount = Buffer.from(CAPTURE).fill(6, at + 60, at + 61);
      expect((await kwire(args, withWrongCount)).code).toBe(1);
    }
  });

  test("doesn't fail if the capture ends inside a request", async () => {
    // A Produce v3 request of 256 bytes, up to the length of its topic's name.
    const start = Buffer.from(
      "00000100 0000 0003 00000002 0001 63 ffff ffff 00007530 00000001 0006".replaceAll(" ", ""),
      "hex",
    );
    const apiVersions = Buffer.from("0000000b0012000000000001000163", "hex");
    const capture = writePcap([apiVersions, start].map((bytes) => ({ stream: 0, isFromClient: true, bytes })));
    const { stderr, code } = await kwire(["capture", "-", "--contains", "absent"], capture);
    expect(stderr).toContain("Couldn't search 1");
    expect(code).toBe(0);
  });
});

describe.each(["", "--deep", "--records", "--ndjson", "--key absent", "--offset 3"])("log %s", (flags) => {
  const SEGMENT = "00000000000000000002.log";
  const source = `test/cli/logdir/java-txn-0/${SEGMENT}`;
  const run = (folder: string) => kwire(["log", folder, ...flags.split(" ").filter(Boolean)]);

  function newLog(): string {
    const folder = newFolder();
    mkdirSync(join(folder, "orders-0"));
    copyFileSync(source, join(folder, "orders-0", SEGMENT));
    return folder;
  }

  posixTest.each([
    ["orders-1", "missing"],
    ["orders-1", "orders-1"],
    ["orders-0/00000000000000000000.log", "missing"],
  ])("fails for the broken link %s to %s", async (name, target) => {
    const folder = newLog();
    rmSync(join(folder, "orders-0", SEGMENT));
    writeFileSync(join(folder, "log-start-offset-checkpoint"), "0\n0\n");
    symlinkSync(target, join(folder, name));
    expect(await run(folder)).toMatchObject({ stderr: expect.stringContaining(join(folder, name)), code: 1 });
  });

  test.each(["gz", "zst"])("fails for a segment that ends with .%s", async (ending) => {
    const folder = newLog();
    writeFileSync(join(folder, `orders-0/00000000000000000000.log.${ending}`), gzipSync(""));
    expect(await run(folder)).toMatchObject({ stderr: expect.stringContaining("got a compressed file"), code: 1 });
  });

  posixTest("passes with stray files", async () => {
    const folder = newLog();
    symlinkSync("missing", join(folder, "latest"));
    for (const name of [`${SEGMENT}.gz`, "server.log.gz", "00000000000000000000.log.bak"])
      writeFileSync(join(folder, "orders-0", name), gzipSync(""));
    expect((await run(folder)).code).toBe(0);
  });
});
