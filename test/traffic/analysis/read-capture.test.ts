import { createReadStream, readFileSync } from "node:fs";
import { expect, expectTypeOf, test } from "vitest";
import { iterateRecords } from "../../../src/public/records.ts";
import { type Capture, type CapturedExchange, readCapture } from "../../../src/public/traffic.ts";
import { writePcap } from "../../e2e/tools/wireshark/pcap.ts";
import { readData } from "../dissect/data.ts";

const PATH = "test/traffic/dissect/data/java-txn.pcap.gz";
const hex = (text: string) => Buffer.from(text.replaceAll(" ", ""), "hex");

async function all(capture: Capture, into: CapturedExchange[] = []) {
  for await (const exchange of capture) into.push(exchange);
  return into;
}

test.each([
  ["a path", () => PATH],
  ["bytes", () => readFileSync(PATH)],
  ["a Blob", () => new Blob([readFileSync(PATH)])],
  ["a stream", () => createReadStream(PATH, { highWaterMark: 100 })],
])("reads %s", async (_, source) => {
  const capture = readCapture(source());
  expect(await all(capture)).toHaveLength(71);
  expect(capture.notRead).toEqual([]);
});

test("an exchange stays valid although the memory of its chunk is used again", async () => {
  async function* reused() {
    const [file, memory] = [readData("java-none.pcap"), Buffer.alloc(9000)];
    for (let at = 0; at < file.length; at += memory.length) yield memory.subarray(0, file.copy(memory, 0, at));
    memory.fill(0);
  }
  const exchanges = await all(readCapture(reused()));
  const keysIn = (parts: { records: Uint8Array | null }[]) =>
    parts
      .flatMap(({ records }) => Array.from(iterateRecords(records!), ({ key }) => key && Buffer.from(key).toString()))
      .sort();
  const sent = exchanges.flatMap((own) => (own.is("Produce") ? own.decode().request!.topicData : []));
  const fetched = exchanges.flatMap((own) => (own.is("Fetch") ? (own.decode().response?.responses ?? []) : []));
  expectTypeOf(sent[0]!.topicId).toEqualTypeOf<string | undefined>();
  expectTypeOf(fetched[0]!.partitions[0]!.highWatermark).toEqualTypeOf<bigint>();
  const keys = keysIn(sent.flatMap(({ partitionData }) => partitionData));
  expect(keys).toContain("key-1");
  expect(keysIn(fetched.flatMap(({ partitions }) => partitions))).toEqual(keys);
});

test("an error knows its group, topic and partition", async () => {
  // OffsetCommit v0 of group g, for t-3 and t-4.
  const request = hex(
    `00000035 0008 0000 00000009 0001 63 0001 67 00000001 0001 74 00000002 00000003 ${"00".repeat(10)} 00000004 ${"00".repeat(10)}`,
  );
  const response = hex("0000001b 00000009 00000001 0001 74 00000002 00000003 0000 00000004 0003");
  const [exchange] = await all(
    readCapture(writePcap([request, response].map((bytes, i) => ({ stream: 0, isFromClient: i === 0, bytes })))),
  );
  expect(exchange).toMatchObject({
    broker: "10.0.0.0:9092",
    groups: ["g"],
    partitions: [
      { topic: "t", partition: 3 },
      { topic: "t", partition: 4 },
    ],
    errors: [{ code: 3, name: "UNKNOWN_TOPIC_OR_PARTITION", topic: "t", partition: 4, group: "g" }],
  });
});

test("a response can be larger than the limit for requests", async () => {
  const request = hex("0000000f 0024 0000 00000009 0001 63 00000000");
  const response = Buffer.alloc(109e6);
  hex("00000000 00000009 0000 ffff").copy(response);
  response.writeInt32BE(response.length - 4);
  response.writeInt32BE(response.length - 16, 12);
  const exchanges = await all(
    readCapture(writePcap([request, response].map((bytes, i) => ({ stream: 0, isFromClient: i === 0, bytes })))),
  );
  expect(exchanges.map(({ responseBytes, warnings }) => [responseBytes, warnings])).toEqual([[109e6, []]]);
});

test("a damaged file throws after its exchanges", async () => {
  const found: CapturedExchange[] = [];
  await expect(all(readCapture(readData("java-txn.pcap").subarray(0, -5)), found)).rejects.toThrow(
    "ends inside a packet",
  );
  expect(found).toHaveLength(71);
  await expect(all(readCapture("no-such.pcap"))).rejects.toMatchObject({ code: "file", location: "no-such.pcap" });
});
