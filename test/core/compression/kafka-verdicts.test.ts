// test/e2e/kafka checks the same table against a real broker.
import { beforeAll, expect, test } from "vitest";
import { loadCodecs } from "../../../src/core/compression/index.ts";
import { requests } from "../../../src/core/messages/index.ts";
import { kwire } from "../../cli/run.ts";
import { COMPRESSION_CASES, produceBody } from "../../e2e/kafka/formats/compression-cases.ts";

beforeAll(() => loadCodecs());

async function listFaults(batch: Uint8Array): Promise<string[]> {
  const frame = requests.Produce(9).encodeFrame({ correlationId: 1, clientId: "test" }, produceBody("orders", batch));
  const { stdout } = await kwire(["explain", "--json"], Buffer.from(frame));
  const faults: string[] = JSON.parse(stdout).verdicts[0].faults;
  return faults
    .map((fault) => fault.replace(/^topicData\S+ /, ""))
    .filter((remark) => !remark.endsWith("Kafka doesn't check it"));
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

test("the count isn't blamed for the records of a second lz4 frame", async () => {
  const { batch } = COMPRESSION_CASES.find(({ type, name }) => type === "lz4" && name === "two frames")!;
  expect(await listFaults(batch)).toEqual([expect.not.stringContaining("count of Records")]);
});
