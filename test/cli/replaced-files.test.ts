// What the writer does to a file's readers, to the disk and after a signal.
import { execFileSync, type SpawnSyncReturns, spawnSync } from "node:child_process";
import { randomBytes } from "node:crypto";
import * as fs from "node:fs";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { LargeOutput } from "../../src/cli/io/large-output.ts";
import { CHECKED, RECORDING, writeOutput } from "../../src/cli/io/output-file.ts";
import { temporaryFiles } from "../live/client/temporary-files.ts";

const OTHER_ID = 54_321;
const IMPORTS = `
  import * as fs from "node:fs";
  import { LargeOutput } from "./src/cli/io/large-output.ts";
  import { CHECKED, RECORDING, writeOutput } from "./src/cli/io/output-file.ts";
  const path = process.argv[1];`;

const { folder: root } = temporaryFiles();
const isRoot = process.getuid!() === 0;
const read = (path: string): string => fs.readFileSync(path, "utf8");
const listNeighbors = (path: string): string[] => fs.readdirSync(dirname(path));

function createFile(mode: number, content = "the earlier content"): string {
  const path = join(fs.mkdtempSync(`${root}/`), "file");
  fs.writeFileSync(path, content);
  fs.chmodSync(path, mode);
  return path;
}

/** Runs code in a process of its own. */
function runScript(code: string, path: string, wrapper: readonly string[] = []): SpawnSyncReturns<string> {
  const [program, ...args] = [...wrapper, process.execPath, "--input-type=module", "-e", IMPORTS + code, path];
  return spawnSync(program!, args, { encoding: "utf8" });
}

test.each([
  ["644", "renamed"],
  ["600", "renamed"],
  ["640", "copied"],
  ["660", "copied"],
])("the draft for a file with mode %s is %s", (digits, way) => {
  const path = createFile(Number.parseInt(digits, 8));
  const { ino, mode } = fs.statSync(path);
  writeOutput(path, CHECKED, "new");
  expect([read(path), fs.statSync(path).mode, listNeighbors(path)]).toEqual(["new", mode, ["file"]]);
  expect(fs.statSync(path).ino === ino ? "copied" : "renamed").toBe(way);
});

test("a file keeps its other names", () => {
  const path = createFile(0o644);
  fs.linkSync(path, `${path}2`);
  writeOutput(path, CHECKED, "new");
  expect([read(`${path}2`), listNeighbors(path)]).toEqual(["new", ["file", "file2"]]);
});

test("only its owner can read a recording that was copied", () => {
  const path = createFile(0o644, "");
  fs.linkSync(path, `${path}2`);
  writeOutput(path, RECORDING, "new");
  expect([read(`${path}2`), fs.statSync(path).mode & 0o777]).toEqual(["new", 0o600]);
});

test("a file keeps its owner and group", () => {
  const path = createFile(0o644);
  const [uid, gid] = isRoot ? [OTHER_ID, OTHER_ID] : [process.getuid!(), process.getgroups!().at(-1)!];
  fs.chownSync(path, uid, gid);
  writeOutput(path, CHECKED, "new");
  expect(fs.statSync(path)).toMatchObject({ uid, gid, size: 3 });
});

test.runIf(isRoot)("a file keeps its owner if another user replaces it", () => {
  const path = createFile(0o666);
  fs.chmodSync(root, 0o755);
  fs.chmodSync(dirname(path), 0o777);
  const { stderr } = runScript(`process.setuid(${OTHER_ID}); writeOutput(path, CHECKED, "new");`, path);
  expect([stderr, read(path), fs.statSync(path).uid, listNeighbors(path)]).toEqual(["", "new", 0, ["file"]]);
});

test.runIf(isRoot)("a recording in place of another user's empty file is private", () => {
  const path = createFile(0o666, "");
  fs.chmodSync(root, 0o755);
  fs.chmodSync(dirname(path), 0o777);
  const { stderr } = runScript(`process.setuid(${OTHER_ID}); writeOutput(path, RECORDING, "new");`, path);
  const { uid, mode } = fs.statSync(path);
  expect([stderr, read(path), uid, mode & 0o777, listNeighbors(path)]).toEqual(["", "new", OTHER_ID, 0o600, ["file"]]);
});

test("a private file keeps the reader in its ACL", ({ skip }) => {
  const path = createFile(0o600);
  skip(spawnSync("setfacl", ["-m", `u:${OTHER_ID}:r`, path]).status !== 0, "needs setfacl");
  writeOutput(path, CHECKED, "new");
  expect(execFileSync("getfacl", ["-pn", path], { encoding: "utf8" })).toContain(`user:${OTHER_ID}:r--\ngroup::---`);
});

test("if the copy fails, the error names the complete draft", () => {
  const path = createFile(0o644);
  const replaceWithFolder = (): undefined => {
    fs.rmSync(path);
    fs.mkdirSync(path);
  };
  let hint = "";
  try {
    writeOutput(path, { findObjection: replaceWithFolder }, "new");
  } catch (error) {
    ({ hint } = error as { hint: string });
  }
  expect(read(hint.replace("The complete output is in ", ""))).toBe("new");
});

test.each([0, 1, 4, 7, 12])("a large output of %i pieces has them in order", async (count) => {
  const path = createFile(0o644);
  const pieces = Array.from({ length: count }, () => randomBytes(300_001));
  const output = new LargeOutput(path, CHECKED);
  for (const piece of pieces) output.write(piece);
  await output.finish();
  expect(fs.readFileSync(path).equals(Buffer.concat(pieces))).toBe(true);
});

test("a large output needs its size on the disk only once", ({ skip }) => {
  const folder = fs.mkdtempSync(`${root}/`);
  const onSmallDisk = ["-rm", "sh", "-c", 'mount -t tmpfs -o size=10m none "$0" && exec "$@"', folder];
  skip(spawnSync("unshare", [...onSmallDisk, "true"]).status !== 0, "needs a mount namespace");
  const code = `
    const output = new LargeOutput(path, CHECKED);
    for (let i = 0; i < 8; i++) output.write(Buffer.alloc(2 ** 20, 1));
    await output.finish();
    process.stdout.write(String(fs.statSync(path).size));`;
  expect(runScript(code, `${folder}/file`, ["unshare", ...onSmallDisk])).toMatchObject({ stdout: `${8 << 20}` });
});

test.each(["SIGINT", "SIGTERM"])("%s ends the process after a large output is in place", (signal) => {
  const path = createFile(0o644);
  const code = `
    const hasDraft = () => fs.readdirSync(${JSON.stringify(dirname(path))}).length > 1;
    const findObjection = () => void (hasDraft() && process.kill(process.pid, "${signal}"));
    const output = new LargeOutput(path, { findObjection });
    output.write(Buffer.from("new"));
    await output.finish();`;
  expect([runScript(code, path).signal, read(path), listNeighbors(path)]).toEqual([signal, "new", ["file"]]);
});

test("/dev/stdout can be a socket, as Node gives its children", () => {
  expect(runScript('writeOutput(path, CHECKED, "new");', "/dev/stdout")).toMatchObject({ stdout: "new", status: 0 });
});
