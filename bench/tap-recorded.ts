// Reads the Produce traffic of a capture, for `tap.ts` to send again.
import { requests, responses } from "../src/public/messages.ts";
import { readCapture } from "../src/public/traffic.ts";

/** A request and the broker's response, as frames. */
export interface RecordedExchange {
  request: Uint8Array;
  response: Uint8Array;
}

const MAX_EXCHANGES = 30_000;
const MAX_BYTES = 500e6;
/** The byte of a batch that has the compression type in its lowest 3 bits. */
const COMPRESSION_AT = 22;

/**
 * Returns the first successful writes to one topic each, with their batches as they were sent.
 * They become Produce v12, because the IDs of later versions would need Metadata.
 */
export async function recordedWrites(file: string): Promise<Record<"plain" | "compressed", RecordedExchange[]>> {
  const writes: Record<"plain" | "compressed", RecordedExchange[]> = { plain: [], compressed: [] };
  let size = 0;
  for await (const exchange of readCapture(file, { filter: { api: ["Produce"] } })) {
    if (!exchange.is("Produce") || exchange.topics.length !== 1 || exchange.errors.length > 0) continue;
    const { request, response } = exchange.decode();
    if (!request || !response || request.transactionalId) continue;
    const [name, header] = [exchange.topics[0]!, { correlationId: 0, clientId: exchange.clientId }];
    const { partitionData } = request.topicData[0]!;
    const { partitionResponses } = response.responses[0]!;
    const list = partitionData[0]!.records![COMPRESSION_AT]! & 7 ? writes.compressed : writes.plain;
    if (list.length === MAX_EXCHANGES) continue;
    list.push({
      request: requests.Produce(12).encodeFrame(header, { acks: request.acks, topicData: [{ name, partitionData }] }),
      response: responses.Produce(12).encodeFrame(header, { responses: [{ name, partitionResponses }] }),
    });
    size += exchange.requestBytes;
    if (size > MAX_BYTES || writes.plain.length + writes.compressed.length === 2 * MAX_EXCHANGES) break;
  }
  return writes;
}
