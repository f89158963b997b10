import { expect, test } from "vitest";
import { encodeBatch, encodeMessageSet, readBatches } from "../../../src/core/records/index.ts";

const records = [{ timestamp: 1n, key: null, value: Buffer.from("value") }];

// The `slice` of a Buffer is a view, so code that changes "its copy" changes the input.
test.each([
  ["a batch", encodeBatch({ records })],
  ["a message set", encodeMessageSet({ magic: 1, records })],
])("reading %s with any damaged byte doesn't change a Buffer", (_, whole) => {
  for (let at = 0; at < whole.length; at++) {
    const damaged = whole.with(at, whole[at]! ^ 0xff);
    const input = Buffer.from(damaged);
    readBatches(input);
    expect(input, `byte ${at}`).toEqual(Buffer.from(damaged));
  }
});
