// test/e2e/kafka checks the same table against a real broker, and `kafka-verdicts.test.ts` with `explain`.
import { gzipSync } from "node:zlib";
import { beforeAll, expect, test } from "vitest";
import { codecOf, loadCodecs } from "../../../src/core/compression/index.ts";
import { iterateRecords } from "../../../src/core/records/index.ts";
import { COMPRESSION_CASES } from "../../e2e/kafka/formats/compression-cases.ts";
import { inflateOnBoth } from "./platforms.ts";

/** Kafka refuses these, but all their records can be read. */
const READABLE = [
  "lz4: an announced content checksum that is missing",
  "gzip: a wrong offset delta",
  "lz4: an empty stored block first",
  "lz4: an empty compressed block first",
  "lz4: an empty compressed block between records",
  "lz4: an empty compressed block inside a value",
];

beforeAll(() => loadCodecs());

test.each(COMPRESSION_CASES)("kwire reads $type with $name if Kafka does", ({ type, name, batch, error }) => {
  const read = () => Array.from(iterateRecords(batch));
  if (error === "NONE" || READABLE.includes(`${type}: ${name}`)) expect(read()).toHaveLength(20);
  else expect(read).toThrow();
});

test.each(COMPRESSION_CASES.filter(({ type }) => type === "gzip"))(
  "a browser agrees with Node on $name",
  ({ batch }) => {
    const { node, browser } = inflateOnBoth(codecOf("gzip")!, batch.subarray(61), { maxBytes: 1e6 });
    expect([browser.error, browser.flaw, browser.bytes.length]).toEqual([node.error, node.flaw, node.bytes.length]);
  },
);

// @source Java 25, `GZIPInputStream.readTrailer`, which reads another member if a whole header follows
test.each([
  [9, undefined],
  [10, "malformed"],
  [18, "malformed"],
  [19, "malformed"],
])("a gzip member that is followed by %i bytes of another gives the error %s", (length, code) => {
  const member = gzipSync("The first member of this data is whole.");
  const bytes = Buffer.concat([member, member.subarray(0, length)]);
  const { node, browser } = inflateOnBoth(codecOf("gzip")!, bytes, { maxBytes: 1e6 });
  expect([node.error?.code, browser.error?.code]).toEqual([code, code]);
});

test.each(["gzip", "lz4", "snappy"] as const)("what is wrong with %s is named", async (wanted) => {
  const lines = COMPRESSION_CASES.filter(({ type }) => type === wanted).flatMap(({ name, batch }) => {
    const { error, flaw } = codecOf(wanted)!.inflate(batch.subarray(61), { maxBytes: 1e6 });
    // Sizes depend on the version of zlib.
    const reason = (error ?? flaw)?.reason.replace(/\b\d{2,}/g, "N");
    return reason ? `${name} (${error ? "error" : "flaw"}): ${reason}\n` : [];
  });
  await expect(lines.join("")).toMatchFileSnapshot(`golden/${wanted}.txt`);
});
