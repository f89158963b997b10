import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { kwire } from "../../cli/run.ts";

/** A message of a client or a broker, with invented hosts and names. */
interface PrintedError {
  id: string;
  text: string;
  meaning: string;
  /** Patterns that the output must match, and must not. */
  must: string[];
  mustNot: string[];
}

const read = (name: string): string => readFileSync(new URL(name, import.meta.url), "utf8");
const CASES: PrintedError[] = read("printed-errors.jsonl")
  .trim()
  .split("\n")
  .map((line) => JSON.parse(line));

test("there are 59 cases", () => expect(CASES).toHaveLength(59));

test.each(CASES)("$id", async ({ text, meaning, must, mustNot }) => {
  const { stdout } = await kwire(["explain"], text);
  for (const pattern of must) expect(stdout, meaning).toMatch(new RegExp(pattern));
  for (const pattern of mustNot) expect(stdout, meaning).not.toMatch(new RegExp(pattern));
});

test("librdkafka's underflow at the end of a Fetch response is harmless", async () => {
  const { stdout } = await kwire(["explain"], read("underflow-ok.txt"));
  expect(stdout).toMatch(/^A Fetch response ends within a batch[\s\S]*Harmless/);
  expect(stdout).not.toMatch(/Not harmless|tagged\s+fields/);
});
