import { expect, test } from "vitest";
import type { CheckState } from "../../../src/conformance/client/check-state.ts";
import { type ProducerCase, round } from "../../../src/conformance/client/producer-check.ts";
import { ProducerTest } from "../../../src/conformance/client/producer-test.ts";

test("a producer's missing step names the first record without a result", () => {
  const state = { markProgress() {} } as CheckState;
  const facts: ProducerCase = { id: "made-up", rule: "follow-leader", story: "", rounds: [round("a-0 a-0 a-0")] };
  const producer = new ProducerTest(state, facts);
  producer.addEvent({ event: "confirmed", id: 0, offset: null });
  expect(producer.describeMissing()).toEqual({ text: "the result of record 1", records: [1] });
});
