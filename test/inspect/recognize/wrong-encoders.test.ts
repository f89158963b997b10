import { expect, test } from "vitest";
import { explainAndFix, hintOf, readWrongFrames } from "./wrong-frames.ts";

// These lists should only get shorter.
test.each([
  ["wrong-encoders.jsonl", ["a14", "a20", "a38", "a40", "a41"]],
  ["unseen-encoders.jsonl", ["b10", "b14", "b18", "b30", "b31", "b37"]],
])("the frames of %s are corrected, except for %j", (file, missed) => {
  const wrong = readWrongFrames(file).filter(
    (frame) =>
      frame.pattern && !new RegExp(`^${frame.pattern}$`).test(explainAndFix(frame.hex, hintOf(frame)).fixed ?? ""),
  );
  expect(wrong.map(({ id }) => id)).toEqual(missed);
});

test("bytes that are no attempt at the message get no fix", () => {
  const placeholders = readWrongFrames("wrong-encoders.jsonl").filter(({ pattern }) => !pattern);
  expect(placeholders.map((frame) => explainAndFix(frame.hex, hintOf(frame)).fixed)).toEqual([
    undefined,
    undefined,
    undefined,
  ]);
});
