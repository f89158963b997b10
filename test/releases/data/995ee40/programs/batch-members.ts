// Uses the members of `record.batch`, and the spans of a value with the type `Batches`.
import { type Batches, encodeBatch, iterateRecords, readBatches } from "kwire/records";

const records = [1000n, 1005n].map((timestamp) => ({ timestamp, key: null, value: new Uint8Array([7]), headers: [] }));
for (const timestampType of ["CreateTime", "LogAppendTime"] as const) {
  const bytes = encodeBatch({ baseOffset: 40n, timestampType, records });
  for (const { batch } of iterateRecords(bytes))
    console.log(batch.offsetAt(1), batch.timestampAt(2), batch.logAppendTime, batch.viewOf(16, 1), batch.viewOf(0, -1));
  const read: Batches = readBatches(bytes);
  console.log(read.spans.map((span) => span.end).join(), read.spansLeft > 0);
}
