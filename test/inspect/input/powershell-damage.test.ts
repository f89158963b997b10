import { expect, test } from "vitest";
import { findPowerShellDamage } from "../../../src/inspect/input/text-or-binary.ts";

const save = (text: string): Buffer => Buffer.from(`\ufeff${text}`, "utf16le");

test.each([
  ["24 bytes of UTF-16 with a zero", save("\0orders-0-1"), true],
  ["22 such bytes", save("\0orders-0-"), false],
  ["binary data without a byte order mark", Buffer.from("\0a request for the topic orders"), false],
])("%s looks like PowerShell's damage", (_, bytes, isDamage) => {
  expect(findPowerShellDamage(bytes) !== undefined).toBe(isDamage);
});
