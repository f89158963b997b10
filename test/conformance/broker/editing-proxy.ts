import { connect, type Socket } from "node:net";
import type { Body } from "../../../src/conformance/broker/model/check.ts";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { type DecodedFrame, decodeFrame, encodeFrame } from "../../../src/core/protocol/index.ts";
import { BATCH, encodeBatch, type NewBatch, readBatches } from "../../../src/core/records/index.ts";
import { crc32c } from "../../../src/core/wire/index.ts";
import { outgoingOf } from "../../../src/live/client/index.ts";
import { startServer, type TestBroker } from "../../live/client/brokers.ts";

/** Starts a proxy for one broker on this machine, which changes the responses of some APIs. It rewrites no address. */
export function startEditingProxy(
  to: string,
  apis: readonly string[],
  edit: (response: DecodedFrame) => void,
): Promise<TestBroker> {
  const catalog = defaultCatalog();
  const apiKeys = apis.map((name) => catalog.api(name).apiKey);
  return startServer((client) => {
    const broker = connect({ host: "127.0.0.1", port: Number(to.split(":")[1]), noDelay: true });
    broker.on("error", () => {}).on("close", () => client.end());
    client.on("close", () => broker.destroy());
    const requests = new Map<number, DecodedFrame | undefined>();
    readFrames(client, (bytes) => {
      requests.set(bytes.readInt32BE(8), apiKeys.includes(bytes.readInt16BE(4)) ? outgoingOf(bytes).frame : undefined);
      broker.write(bytes);
    });
    readFrames(broker, (bytes) => {
      const request = requests.get(bytes.readInt32BE(4));
      const response = request && decodeFrame(catalog, request.api, "response", request.version, bytes);
      if (response) edit(response);
      client.write(response ? encodeFrame(catalog, response) : bytes);
    });
  });
}

/** Changes each batch of a Fetch response's partition, and gives it the right CRC. */
export function editBatches(partition: Body, edit: (batch: Body) => unknown): void {
  const { batches } = readBatches(partition.records ?? new Uint8Array(0));
  if (batches.length === 0 || batches.some(({ magic }) => magic !== 2)) return;
  for (const batch of batches) edit(batch);
  partition.records = Buffer.concat(batches.map(encodeWithAnyProducer));
}

/** The encoder refuses a producer whose fields don't fit together. */
function encodeWithAnyProducer(batch: Body): Buffer {
  const bytes = Buffer.from(encodeBatch({ ...(batch as NewBatch), producerId: 0, producerEpoch: 0, baseSequence: 0 }));
  bytes.writeBigInt64BE(batch.producerId, BATCH.producerId.at);
  bytes.writeInt16BE(batch.producerEpoch, BATCH.producerEpoch.at);
  bytes.writeInt32BE(batch.baseSequence, BATCH.baseSequence.at);
  bytes.writeUInt32BE(crc32c(bytes.subarray(BATCH.attributes.at)), BATCH.crc.at);
  return bytes;
}

export function readFrames(socket: Socket, take: (bytes: Buffer) => void): void {
  let held = Buffer.alloc(0);
  socket.on("data", (chunk: Buffer) => {
    held = Buffer.concat([held, chunk]);
    while (held.length >= 4 && held.length >= 4 + held.readInt32BE()) {
      const end = 4 + held.readInt32BE();
      take(held.subarray(0, end));
      held = held.subarray(end);
    }
  });
}
