import { expect, test } from "vitest";
import { isOnlyOverLimit } from "../../site/src/workbench/over-limit.ts";
import { recognize } from "../../site/src/workbench/recognition.ts";
import { KwireError } from "../../src/core/error/index.ts";
import { fromHex } from "../../src/core/wire/index.ts";

test("a valid message with too many fields isn't wrong, but a truncated one is", () => {
  // Metadata v0 with 400,000 empty topic names.
  const frame = fromHex(`000c350e 0003 0000 00000001 0000 00061a80 ${"0000".repeat(400_000)}`.replaceAll(" ", ""))!;
  const expected = { name: "Metadata", version: 0, direction: "request" } as const;
  expect(recognize(frame, expected).opinions[0]).toMatchObject({ isOverLimit: true, fix: undefined });
  expect(recognize(frame.subarray(0, 99), expected).opinions[0]!.isOverLimit).toBe(false);
});

test("a fault before the limit still counts, and a message without faults is within the limit", () => {
  const toError = (code: "limit" | "syntax") => new KwireError("", { code });
  const findings = [{ path: "", finding: { code: "error", error: toError("syntax") } }] as never;
  expect([isOnlyOverLimit({ error: toError("limit"), findings }), isOnlyOverLimit({ findings: [] })]).toEqual([
    false,
    false,
  ]);
});
