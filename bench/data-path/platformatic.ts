// The column of @platformatic/kafka. It checks no CRC, and writes no request header here.
import { loadPeer } from "../peers/install.ts";
import { SAMPLED_BYTE } from "./checksum.ts";
import { makeTasks, serveTasks } from "./serve-tasks.ts";

const { fetchV17, produceV11, Reader } = loadPeer("@platformatic/kafka");
const { DynamicBuffer } = loadPeer("@platformatic/dynamic-buffer");
const RESPONSE_BODY_START = 9;

const tasks = makeTasks({
  prepare: (batches) =>
    batches.flatMap((records, partition) =>
      records.map(({ key, value, timestamp, headers }) => ({
        topic: "orders",
        partition,
        key,
        value,
        timestamp: BigInt(timestamp),
        headers: new Map(headers.map((header) => [Buffer.from(header.key), header.value])),
      })),
    ),
  produce: (messages, compression) => [produceV11.createRequest(-1, 30_000, messages, { compression }).buffer],
  bodyStart: 0,
  fetch(chunks) {
    const reader = new Reader(new DynamicBuffer([...chunks])).skip(RESPONSE_BODY_START);
    let sum = 0;
    for (const partition of fetchV17.parseResponse(1, 1, 17, reader).responses[0].partitions)
      for (const { firstOffset, firstTimestamp, records } of partition.records)
        for (const { offsetDelta, timestampDelta, key, value, headers } of records) {
          if (firstOffset + BigInt(offsetDelta) && firstTimestamp + timestampDelta)
            sum += key.length + value.length + value[SAMPLED_BYTE];
          for (const header of headers) sum += header[0].length + header[1].length;
        }
    return sum;
  },
});
await serveTasks(tasks);
