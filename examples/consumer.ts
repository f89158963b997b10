// A consumer without a group: read the committed records of a topic, and wait for more.
// Run: node consumer.ts [ADDRESS] [TOPIC]
// It stops at the first error. A complete consumer finds the leader again, and retries.
import { realpathSync } from "node:fs";
import { connect } from "node:net";
import {
  createFrameReader,
  findErrorName,
  type Input,
  type RequestCodec,
  requests,
} from "kafka-wire/messages";
import { type LazyRecord, loadCodecs, readPartition } from "kafka-wire/records";

const EARLIEST = -2;
const READ_COMMITTED = 1;

/** Opens a connection for one request at a time. */
function openConnection(host: string, port: number) {
  const socket = connect(port, host);
  const reader = createFrameReader("client");
  const frames = (async function* () {
    for await (const chunk of socket) yield* reader.push(chunk);
  })();
  let correlationId = 0;
  return {
    async call<Request, Response>(
      codec: RequestCodec<Request, Response>,
      body: Input<Request>,
    ): Promise<Response> {
      const request = codec.encodeFrame({ correlationId: correlationId++ }, body);
      reader.sent(request);
      socket.write(request);
      const { value: response } = await frames.next();
      if (!response) throw new Error("the broker closed the connection");
      return codec.response.decodeFrame(response.bytes).body;
    },
    close: () => socket.end(),
  };
}

function checkError<Result extends { errorCode: number }>(result: Result): Result {
  if (result.errorCode === 0) return result;
  throw new Error(findErrorName(result.errorCode) ?? `error ${result.errorCode}`);
}

async function* followPartition(
  leader: { host: string; port: number },
  topic: string,
  partition: number,
): AsyncGenerator<LazyRecord> {
  const broker = openConnection(leader.host, leader.port);
  const listed = await broker.call(requests.ListOffsets(5), {
    replicaId: -1,
    isolationLevel: READ_COMMITTED,
    topics: [
      { name: topic, partitions: [{ partitionIndex: partition, timestamp: EARLIEST }] },
    ],
  });
  let fetchOffset = checkError(listed.topics[0]!.partitions[0]!).offset;
  for (;;) {
    const response = await broker.call(requests.Fetch(12), {
      maxWaitMs: 500,
      minBytes: 1,
      isolationLevel: READ_COMMITTED,
      topics: [
        { topic, partitions: [{ partition, fetchOffset, partitionMaxBytes: 1 << 20 }] },
      ],
    });
    // A throttled response has no topics.
    const fetched = checkError(response).responses[0]?.partitions[0];
    if (!fetched) continue;
    const { records, nextOffset } = readPartition(fetched, fetchOffset);
    yield* records;
    // The offset can advance without a record, after compaction or a transaction.
    fetchOffset = nextOffset;
  }
}

/** Reads each partition of a topic from its leader. */
export async function consume(
  address: string,
  topic: string,
  deliver: (record: LazyRecord, partition: number) => void,
): Promise<void> {
  await loadCodecs();
  const [host = "", port] = address.split(":");
  const bootstrap = openConnection(host, Number(port));
  const { brokers, topics } = await bootstrap.call(requests.Metadata(9), {
    topics: [{ name: topic }],
    allowAutoTopicCreation: false,
  });
  bootstrap.close();
  await Promise.all(
    checkError(topics[0]!).partitions.map(async ({ partitionIndex, leaderId }) => {
      const leader = brokers.find(({ nodeId }) => nodeId === leaderId);
      if (!leader) throw new Error(`${topic}-${partitionIndex} has no leader`);
      for await (const record of followPartition(leader, topic, partitionIndex))
        deliver(record, partitionIndex);
    }),
  );
}

// This part doesn't run if you import the file.
if (realpathSync(process.argv[1]!) === import.meta.filename) {
  const [address = "127.0.0.1:9092", topic = "orders"] = process.argv.slice(2);
  await consume(address, topic, ({ offset, value }, partition) => {
    const text = value && new TextDecoder().decode(value);
    console.log(`${topic}-${partition} at ${offset}: ${text}`);
  });
}
