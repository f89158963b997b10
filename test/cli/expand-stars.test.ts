import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { matchingPaths } from "../../src/cli/io/expand-stars.ts";
import { posixTest } from "../posix.ts";
import { readData } from "../traffic/dissect/data.ts";
import { kwire } from "./run.ts";

const start = process.cwd();
const directory = mkdtempSync(join(tmpdir(), "kwire-stars-"));

beforeAll(() => {
  process.chdir(directory);
  for (const path of ["t-0/0.log", "t-1/0.log", "t-1/9.log", "t-1/.a.log", "t-file", "[x] (1)/aba"]) {
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, "");
  }
  for (const path of ["b.pcap", "a.pcap"]) writeFileSync(path, readData("java-txn.pcap"));
  writeFileSync("request.hex", "0000000e 0012 0000 00000001 0004 64656d6f");
  writeFileSync("vote.json", '{"voterId":3}');
});
afterAll(() => {
  process.chdir(start);
  rmSync(directory, { recursive: true });
});

test.each([
  ["t-*/*.log", ["t-0/0.log", "t-1/0.log", "t-1/9.log"]],
  ["*/9.log", ["t-1/9.log"]],
  ["t-*/", ["t-0/", "t-1/"]],
  ["t-1/.*", ["t-1/.a.log"]],
  ["t-0/../*.p*p", ["t-0/../a.pcap", "t-0/../b.pcap"]],
  ["[x] (1)/*", ["[x] (1)/aba"]],
  ["*/ab*ba", ["*/ab*ba"]],
  ["missing/*", ["missing/*"]],
])("%s is %j", (pattern, paths) => {
  expect(matchingPaths(pattern)).toEqual(paths);
});

test("a pattern can be absolute", () => {
  expect(matchingPaths(join(directory, "*.hex"))).toEqual([join(directory, "request.hex")]);
});

posixTest("a file with a star in its name is no pattern", () => {
  for (const path of ["x*", "xy"]) writeFileSync(path, "");
  expect(matchingPaths("x*")).toEqual(["x*"]);
});

test.each([
  ["capture *.pcap", "capture a.pcap b.pcap"],
  ["log t-1/*.log", "log t-1/0.log t-1/9.log"],
  ["decode *.hex", "decode request.hex"],
  ["decode ApiVersions 0 *.hex", "decode ApiVersions 0 request.hex"],
  ["explain *.hex", "explain request.hex"],
  ["diff --bytes *.hex r*", "diff --bytes request.hex request.hex"],
  ["schema check *.json", "schema check vote.json"],
  ["encode Vote 2 --from-json *.json", "encode Vote 2 --from-json vote.json"],
])("kwire %s is kwire %s", async (typed, expanded) => {
  expect(await kwire(typed.split(" "))).toEqual(await kwire(expanded.split(" ")));
});

test("a command for one file doesn't pick one of several", async () => {
  const stderr = "*.pcap: expected one file, got 2. Name one, such as a.pcap\n";
  expect(await kwire(["serve", "*.pcap"])).toEqual({ code: 2, stdout: "", stderr });
});

test("a star stays a star where no path is expected", async () => {
  expect((await kwire(["gotchas", "*.hex"])).stderr).toContain('"*.hex"');
});
