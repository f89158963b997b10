import { expect, test } from "vitest";
import { fateOf } from "../../site/src/workbench/listing/records/fate.ts";
import type { StoryStep } from "../../src/troubleshoot/story/index.ts";

/** A `!` marks a problem. */
const stepOf = (word: string): StoryStep =>
  ({ kind: word.replace("!", ""), tone: word.endsWith("!") ? "problem" : "ok" }) as StoryStep;

test.each([
  ["sent confirmed transaction fetched", [4], undefined],
  ["sent confirmed transaction!", [4], "aborted"],
  ["dropped", [4], "aborted"],
  ["sent confirmed! sent confirmed!", [4, 5], "duplicated"],
  ["sent rejected!", [], "rejected"],
  ["sent rejected! sent confirmed", [4], "retried"],
  ["sent unconfirmed! sent rejected!", [], "unconfirmed"],
  ["sent confirmed lost!", [4], "lost"],
  ["sent confirmed lost! sent confirmed!", [4, 5], undefined],
])("a record with the steps %s at the offsets %j is called %s", (words, offsets, fate) => {
  expect(fateOf({ offsets, steps: words.split(" ").map(stepOf) })).toBe(fate);
});
