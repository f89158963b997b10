// `encode` parses one document at a time, but invalid JSON anywhere still means no output.
import { expect, test } from "vitest";
import { kwire } from "./run.ts";

const COUNT = 10_000;
const VOTES = '{"message":"VoteRequest","version":0,"body":{}}\n'.repeat(COUNT);
const BYTES = "000100\n".repeat(COUNT);
const WRONG_VALUE = '{"message":"VoteRequest","version":0,"body":{"topics":1}}\n';
const EXTRA_KEY = '{"message":"VoteRequest","version":0,"body":{},"notes":1}\n';
const SYNTAX_ERROR = /^standard input, line 10002, column 2: invalid JSON.*\n$/;

test.each([
  ["a warning", EXTRA_KEY, `${BYTES}000100\n${BYTES}`, /^warning: ignoring unknown keys: "notes"\n$/],
  ["a wrong value", WRONG_VALUE, BYTES, /topics: expected/],
  ["invalid JSON after a warning", `${EXTRA_KEY}{no}`, "", SYNTAX_ERROR],
  ["invalid JSON after a wrong value", `${WRONG_VALUE}{no}`, "", SYNTAX_ERROR],
])("%s among many documents", async (_, middle, stdout, stderr) => {
  const run = await kwire(["encode"], VOTES + middle + VOTES);
  expect(run).toMatchObject({ stdout, stderr: expect.stringMatching(stderr) });
});

test("a repeated key is an error", async () => {
  const { stderr } = await kwire(["encode", "Vote", "2"], '{"voterId":1,"voterId":2}');
  expect(stderr).toContain("Duplicate key");
});

test("an integer keeps all its digits", async () => {
  const { stdout } = await kwire(["encode", "AllocateProducerIds", "0"], '{"brokerEpoch":9007199254740993}');
  expect(stdout).toBe("00000000002000000000000100\n");
});
