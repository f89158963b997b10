import { expect, test } from "vitest";
import { decode, encode } from "../../../src/core/codec/index.ts";
import { faultsIn } from "../../../src/core/trace/index.ts";
import { fc } from "../../fast-check.ts";
import { tilingProblems } from "../../trace.ts";
import { messages } from "./arbitrary.ts";

test("decode gives back what encode wrote, and the trace tiles it", { timeout: 60_000 }, async () => {
  await fc.assert(
    fc.property(messages, ({ layout, value }) => {
      const bytes = encode(layout, value as never);
      const decoded = decode(layout, bytes);
      expect(decoded.error).toBeUndefined();
      expect(decoded.end).toBe(bytes.length);
      expect(decoded.value).toEqual(value);
      expect(faultsIn(decoded.root)).toEqual([]);
      expect(tilingProblems(decoded.root)).toEqual([]);
    }),
    { numRuns: 1_000 },
  );
});

test("a failure names the message, its version and the value", async () => {
  const property = fc.property(messages, ({ layout }) => layout.name !== "SaslHandshakeRequest");
  await expect(fc.assert(property, { numRuns: 100_000 })).rejects.toThrow(
    /^Counterexample: \[SaslHandshakeRequest v\d \{"mechanism":""\}\]$/m,
  );
});
