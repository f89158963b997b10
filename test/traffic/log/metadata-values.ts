import { encodeBatch } from "../../../src/core/records/index.ts";

/** The value of a ConfigRecord v0 that sets a password for broker 1. */
export const PASSWORD_RECORD = "\x01\x04\0\x04\x021\x11ssl.key.password\x08hunter2\0";

/** Returns a batch of records. Each has a value, or a key and a value, with one character for each byte. */
export function batchOf(records: readonly (string | readonly [string, string])[], baseOffset = 0): Uint8Array {
  const bytesOf = (text: string): Buffer => Buffer.from(text, "latin1");
  return encodeBatch({
    baseOffset,
    records: records.map((record) =>
      typeof record === "string"
        ? { key: null, value: bytesOf(record), timestamp: 1 }
        : { key: bytesOf(record[0]), value: bytesOf(record[1]), timestamp: 1 },
    ),
  });
}
