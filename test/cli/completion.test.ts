import { expect, test } from "vitest";
import { kwire } from "./run.ts";

const FILES = ":0";
const NO_FILES = ":4";

test.each([
  ["cap", ["capture", NO_FILES]],
  ["schema ", ["check", "help", NO_FILES]],
  ["capture --client", ["--client-id", NO_FILES]],
  ["capture ", [FILES]],
  ["capture --errors a.pcap ", [FILES]],
  ["capture a.pcap --keylog ", [FILES]],
  ["capture a.pcap --topic ", [NO_FILES]],
  ["capture a.pcap --api Fe", ["Fetch", "FetchSnapshot", NO_FILES]],
  ["capture a.pcap --api=Vo", ["Vote", NO_FILES]],
  ["show VoteR", ["VoteRequest", "VoteResponse", NO_FILES]],
  ["show Vote ", ["0", "1", "2", NO_FILES]],
  ["decode req", [FILES]],
  ["errors NOT_LEADER", ["NOT_LEADER_OR_FOLLOWER", NO_FILES]],
  ["encode Vote 2 --preset r", ["recorded", "refused", "realistic", NO_FILES]],
  ["compat 3.9", ["3.9", NO_FILES]],
  ["gotchas client-i", ["client-id", NO_FILES]],
  ["send --allow", ["--allow-changes", NO_FILES]],
  ["completion ", ["bash", "zsh", "fish", NO_FILES]],
  ["nothing ", [NO_FILES]],
])("kwire %j completes to %j", async (line, expected) => {
  const { stdout, code } = await kwire(["completion", "complete", "--", ...line.split(" ")]);
  expect([stdout.trimEnd().replace(/\t.*/g, "").split("\n"), code]).toEqual([expected, 0]);
});

test("an unknown shell is wrong usage", async () => {
  const { stderr, code } = await kwire(["completion", "csh"]);
  expect([code, stderr]).toEqual([2, expect.stringContaining("bash, zsh, fish")]);
});

test("version is the same as --version", async () => {
  expect(await kwire(["version"])).toEqual(await kwire(["--version"]));
});

test("schema check prints its problems as JSON", async () => {
  const { stdout, code } = await kwire(["schema", "check", "package.json", "--json"]);
  expect(code).toBe(1);
  expect(JSON.parse(stdout).problems[0]).toMatchObject({
    severity: "error",
    file: "package.json",
    line: expect.any(Number),
  });
});
