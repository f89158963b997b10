// Choose the partition of each record, and fill batches up to a size, as a producer does.
import { choosePartition, createBatchBuilder } from "kafka-wire/records";

const PARTITION_COUNT = 2;
const startBatch = () => createBatchBuilder({ maxBytes: 16_384 });
const builders = Array.from({ length: PARTITION_COUNT }, startBatch);

function flush(partition: number): void {
  const builder = builders[partition]!;
  if (builder.count === 0) return;
  // Send these bytes as the partition's `records` in a Produce request.
  const batch = builder.build();
  console.log(`partition ${partition}: ${builder.count} records, ${batch.length} bytes`);
  builders[partition] = startBatch();
}

for (let order = 0; order < 400; order++) {
  // Records take strings, but `choosePartition` needs the key's bytes.
  const key = Buffer.from(`order-${order}`);
  // Without a timestamp, the batch gets the current time.
  const record = { timestamp: 1_700_000_000_000, key, value: "x".repeat(100) };
  // Java's producer chooses the same partition.
  const partition = choosePartition(key, PARTITION_COUNT);
  if (builders[partition]!.tryAppend(record)) continue;
  flush(partition);
  // An empty batch accepts a record of any size.
  builders[partition]!.tryAppend(record);
}
for (const partition of builders.keys()) flush(partition);
