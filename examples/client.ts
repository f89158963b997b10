// A client: choose versions, find the leader of a partition, write records and read them back.
// Run: node client.ts [ADDRESS] [TOPIC]
import { connect, type Socket } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import {
  createFrameReader,
  type Input,
  negotiate,
  type RequestCodec,
  requests,
} from "kafka-wire/messages";
import { encodeBatch, readPartition } from "kafka-wire/records";

class Connection {
  readonly #socket: Socket;
  readonly #reader = createFrameReader("client");
  readonly #waiting = new Map<
    number,
    { resolve: (frame: Uint8Array) => void; reject: (error: unknown) => void }
  >();
  #correlationId = 0;

  constructor(host: string, port: number) {
    this.#socket = connect(port, host);
    this.#socket.on("data", (chunk: Buffer) => this.#read(chunk));
    this.#socket.on("error", (error) => this.#fail(error));
    this.#socket.on("close", () =>
      this.#fail(new Error("the broker closed the connection")),
    );
  }

  /** Sends a request and returns its response. */
  async call<Request, Response>(
    codec: RequestCodec<Request, Response>,
    body: Input<Request>,
  ): Promise<Response> {
    const correlationId = this.#correlationId++;
    const frame = codec.encodeFrame({ correlationId, clientId: "example" }, body);
    // The reader must know the request to decode its response.
    this.#reader.sent(frame);
    this.#socket.write(frame);
    const response = await new Promise<Uint8Array>((resolve, reject) => {
      this.#waiting.set(correlationId, { resolve, reject });
    });
    return codec.response.decodeFrame(response).body;
  }

  close(): void {
    this.#socket.end();
  }

  #read(chunk: Uint8Array): void {
    try {
      for (const frame of this.#reader.push(chunk)) {
        if (frame.kind !== "response") continue;
        this.#waiting.get(frame.correlationId)?.resolve(frame.bytes);
        this.#waiting.delete(frame.correlationId);
      }
    } catch (error) {
      // After an error, nothing more can be read from this connection.
      this.#fail(error);
      this.#socket.destroy();
    }
  }

  #fail(error: unknown): void {
    for (const { reject } of this.#waiting.values()) reject(error);
    this.#waiting.clear();
  }
}

const [address = "127.0.0.1:9092", topic = "orders"] = process.argv.slice(2);
const [host = "", port] = address.split(":");
let broker = new Connection(host, Number(port));

// Every broker supports version 0. The compiler knows which versions `negotiate` can return.
const supported = await broker.call(requests.ApiVersions(0), {});
const versions = negotiate(
  { Metadata: [4, 12], Produce: [3, 9], Fetch: [4, 12] },
  supported,
);
console.log(
  `Metadata v${versions.Metadata}, Produce v${versions.Produce}, Fetch v${versions.Fetch}`,
);

// A new topic gets its leader a little later.
async function findLeader() {
  for (;;) {
    const { brokers, topics } = await broker.call(requests.Metadata(versions.Metadata), {
      topics: [{ name: topic }],
      allowAutoTopicCreation: true,
    });
    const leader = brokers.find(
      ({ nodeId }) => nodeId === topics[0]?.partitions[0]?.leaderId,
    );
    if (leader) return leader;
    await sleep(200);
  }
}
const leader = await findLeader();
console.log(`${topic}-0 is led by broker ${leader.nodeId}`);
broker.close();
broker = new Connection(leader.host, leader.port);

const records = encodeBatch({
  records: ["one", "two"].map((value) => ({ timestamp: Date.now(), value })),
});
const produced = await broker.call(requests.Produce(versions.Produce), {
  acks: -1,
  timeoutMs: 10_000,
  topicData: [{ name: topic, partitionData: [{ index: 0, records }] }],
});
const { baseOffset, errorCode } = produced.responses[0]!.partitionResponses[0]!;
console.log(`written at offset ${baseOffset}, error ${errorCode}`);

const fetched = await broker.call(requests.Fetch(versions.Fetch), {
  maxWaitMs: 1000,
  minBytes: 1,
  maxBytes: 1 << 20,
  topics: [
    {
      topic,
      partitions: [{ partition: 0, fetchOffset: baseOffset, partitionMaxBytes: 1 << 20 }],
    },
  ],
});
const partition = fetched.responses[0]!.partitions[0]!;
for (const { offset, value } of readPartition(partition, baseOffset).records)
  console.log(`${offset}: ${new TextDecoder().decode(value!)}`);
broker.close();
