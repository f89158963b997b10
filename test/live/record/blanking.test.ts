import { expect, test } from "vitest";
import { requests } from "../../../src/core/messages/index.ts";
import { record } from "../../troubleshoot/tap/record.ts";

const header = { correlationId: 1 };

test.each([4, 10_000])("a password of %i words is blanked byte for byte, also in a damaged message", (count) => {
  const frame = Buffer.from(
    requests.SaslAuthenticate(1).encodeFrame(header, { authBytes: Buffer.from("secret".repeat(count)) }),
  );
  const damaged = Buffer.from(frame.subarray(0, -1));
  damaged.writeInt32BE(damaged.length - 4);
  expect(record([[["request", frame]]]).includes(Buffer.from(frame).fill("x", 18))).toBe(true);
  expect(record([[["request", damaged]]]).includes("secret")).toBe(false);
});

test("the body of an unknown version is blanked, and its header stays", () => {
  const head = Buffer.from("000000100024006300000001000163", "hex");
  const capture = record([[["request", Buffer.concat([head, Buffer.from("\0pass")])]]]);
  expect([capture.includes(head), capture.includes("pass")]).toEqual([true, false]);
});
