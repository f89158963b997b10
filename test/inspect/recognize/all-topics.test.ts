import { expect, test } from "vitest";
import { kwire } from "../../cli/run.ts";
import { withSize } from "../../site/wrong-messages.ts";
import { explainAndFix } from "./wrong-frames.ts";

/** The correlation ID 3, the client `rdkafka`, and the tag buffer. */
const HEADER_END = "00000003" + "000772646b61666b61" + "00";

// Kafka 4.4 responded to each with all topics.
test.each([
  ["Metadata v13 of 2.16", `0003000d${HEADER_END}00000000010000`, "lists all topics, and ignores 3 bytes"],
  ["Metadata v12 of 2.8", `0003000c${HEADER_END}00000000000000`, "lists all topics, and ignores 3 bytes"],
  ["Metadata v9 of 2.2", `00030009${HEADER_END}0000000001000000`, "lists all topics, and ignores 1 byte"],
  ["OffsetFetch v7 of 2.2", `00090007${HEADER_END}056c616773000000000000`, "the offsets of all topics"],
])("librdkafka's %s gets no fix", async (_, hex, meaning) => {
  for (const paste of [withSize(hex), hex])
    expect(explainAndFix(paste)).toEqual({
      faults: [expect.stringContaining(meaning), expect.stringContaining("to ask for no topics")],
      fixed: undefined,
    });
  const { stderr } = await kwire(["decode"], withSize(hex));
  expect(stderr).toContain("Kafka reads Topics as null");
  expect(stderr).not.toMatch(/Fix|mistake/);
});

test.each([
  ["a count with a topic", `00030009${HEADER_END}`, "00000001", "02", "076f72646572730001000000"],
  ["a count of another API", `002e0000${HEADER_END}00007530`, "00000000", "01", "00"],
])("%s keeps its fix", (_, start, wrong, right, end) => {
  expect(explainAndFix(withSize(start + wrong + end)).fixed).toBe(withSize(start + right + end));
});
