// test/e2e/kafka checks the same table against a real broker.
import { beforeAll, expect, test } from "vitest";
import { loadCodecs } from "../../../src/core/compression/index.ts";
import { requests } from "../../../src/core/messages/index.ts";
import { kwire } from "../../cli/run.ts";
import { COMPRESSION_CASES, produceBody } from "../../e2e/kafka/formats/compression-cases.ts";

beforeAll(() => loadCodecs());

async function listFaults(batch: Uint8Array): Promise<string[]> {
  const frame = requests.Produce(9).encodeFrame({ correlationId: 1, clientId: "test" }, produceBody("orders", batch));
  const [summary] = (await kwire(["explain"], Buffer.from(frame))).stdout.split("Correlation ID");
  const remarks = summary!
    .replace(/\s+/g, " ")
    .split(/topicData\S+ /)
    .slice(1);
  return remarks.map((remark) => remark.trim()).filter((remark) => !remark.endsWith("Kafka doesn't check it"));
}

test.each(COMPRESSION_CASES)("kwire agrees with Kafka on $type with $name", async ({ batch, error }) => {
  expect((await listFaults(batch)).length === 0).toBe(error === "NONE");
});

test.each([
  ["the official stream format", "snappy: expected Java's framing or a raw block, got the official stream format"],
  ["zlib's framing", "expected gzip data, got zlib data, which has another header and trailer"],
  ["a stored block whose lengths differ", "gzip: invalid stored block lengths"],
  ["a low reserved bit of BD", "lz4: expected the reserved bits of the BD byte to be 0, got 0x41"],
])("%s is named, and the records aren't reported as missing", async (wanted, fault) => {
  expect(await listFaults(COMPRESSION_CASES.find(({ name }) => name === wanted)!.batch)).toEqual([fault]);
});
