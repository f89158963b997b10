// Write a Produce request whose records are compressed.
import { createFrameReader, requests } from "kafka-wire/messages";
import { encodeBatch, loadCodecs, readBatches } from "kafka-wire/records";
import { fromHex, toHex } from "kafka-wire/wire";

const value = "0123456789abcdef-".repeat(9000);
const records = [{ timestamp: 1_700_000_000_000n, key: "large", value }];

const produce = (batch: Uint8Array): Uint8Array =>
  requests.Produce(9).encodeFrame(
    { correlationId: 8, clientId: "shop" },
    {
      acks: -1,
      timeoutMs: 30_000,
      topicData: [{ name: "orders", partitionData: [{ index: 0, records: batch }] }],
    },
  );

// Load the compression libraries once. After that, writing is synchronous.
await loadCodecs(["lz4", "zstd"]);
const ours = produce(encodeBatch({ compression: "lz4", records }));

// The same record in the same request, compressed with zstd, as Kafka's Java code writes it.
const kafka = fromHex(
  "000000a70000000900000008000473686f700000ffff0000753002076f726465727302000000008001000000000000000000000073ffff" +
    "ffff02c7d3afa90004000000000000018bcfe568000000018bcfe56800ffffffffffffffffffffffffffff0000000128b52ffd005854" +
    "01000402ead6120000000a6c61726765d0d612303132333435363738396162636465662d0100e8fea77c3e014c00001034000100b3d5" +
    "0e84010000000000",
)!;

// A server's reader can read both.
const reader = createFrameReader("server");
for (const frame of [ours, kafka].flatMap((chunk) => [...reader.push(chunk)])) {
  if (frame.kind !== "request" || !frame.is("Produce", 9)) continue;
  const batch = frame.decode().topicData[0]!.partitionData[0]!.records!;
  const [read] = readBatches(batch).batches;
  const [record] = read!.records!;
  console.log(
    `compressed by ${read!.compression}, to less than 1000 bytes of ${value.length}:`,
    batch.length < 1000,
  );
  console.log(
    "  the original record:",
    new TextDecoder().decode(record!.value!) === value,
  );
  console.log("  the request around it:", toHex(produce(batch)) === toHex(frame.bytes));
}
