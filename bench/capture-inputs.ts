// Makes the inputs of `captures.ts`: a producer writes records of 1,000 letters, and a consumer reads them, 1 MB at a time.
import { appendFileSync, existsSync, mkdirSync, renameSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { type CompressionType, loadCodecs } from "../src/core/compression/index.ts";
import { requests, responses } from "../src/core/messages/index.ts";
import { encodeBatch } from "../src/core/records/index.ts";
import { randomOf } from "../test/random.ts";
import { PCAP_HEAD, TcpScript } from "../test/traffic/capture/tcp-script.ts";
import { makeBatches } from "./data-path/workloads.ts";

/** The folder of the inputs. They stay there for the next run. */
export const WORK: string = join(import.meta.dirname, "../.cache/bench");

interface Shape {
  recordsEach: number;
  segmentBytes?: number;
  /** Produce v7 and Fetch v10, instead of v13 and v18. */
  isOld?: boolean;
  partitions?: number;
  clients?: number;
}

const SHAPES: Record<string, Shape> = {
  batches: { recordsEach: 64 },
  "batches-1448": { recordsEach: 64, segmentBytes: 1448 },
  old: { recordsEach: 64, isOld: true },
  requests: { recordsEach: 1 },
  partitions: { recordsEach: 1, partitions: 100_000 },
  clients: { recordsEach: 1, clients: 100_000 },
};

const SEGMENTS: Record<string, () => Generator<Uint8Array[]>> = {
  segment: () => segment({ recordsEach: 64 }),
  "segment-lz4": () => jsonSegment("100B", "lz4"),
  "segment-zstd": () => jsonSegment("1KB", "zstd"),
};

await loadCodecs();

const random = randomOf(7);
const LETTERS = Uint8Array.from({ length: 64_000 }, () => 97 + random() * 26);
const TOPIC = { name: "orders", topicId: "N4gBbtrPQKyacB4UIurH5g" };

/** Returns the path of an input, which it makes if necessary. Any other name is a path already. */
export function inputFile(name: string, megabytes: number): string {
  const shape = SHAPES[name];
  const content = shape ? capture(shape) : SEGMENTS[name]?.();
  if (!content) return name;
  const path = join(WORK, `${megabytes}`, shape ? `${name}.pcap` : `${name}/orders-0/${"0".repeat(20)}.log`);
  if (existsSync(path)) return path;
  console.error(`Writing ${megabytes} MB of "${name}"`);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(`${path}.part`, "");
  let size = 0;
  for (const parts of content) {
    const bytes = Buffer.concat(parts);
    appendFileSync(`${path}.part`, bytes);
    size += bytes.length;
    if (size >= megabytes * 1e6) break;
  }
  renameSync(`${path}.part`, path);
  return path;
}

function batchAt(offset: number, length: number): Uint8Array {
  const records = Array.from({ length }, (_, i) => {
    const at = Math.floor(random() * (LETTERS.length - 1000));
    return {
      key: Buffer.from(String(offset + i)),
      value: LETTERS.subarray(at, at + 1000),
      timestamp: BigInt(1.7e12 + offset),
    };
  });
  return encodeBatch({ baseOffset: BigInt(offset), records });
}

function* segment({ recordsEach }: Shape): Generator<Uint8Array[]> {
  for (let offset = 0; ; offset += recordsEach) yield [batchAt(offset, recordsEach)];
}

/** Repeats the JSON records of `data-path.ts`. */
function* jsonSegment(set: string, compression: CompressionType): Generator<Uint8Array[]> {
  const batches = makeBatches(set);
  for (let offset = 0; ;)
    for (const records of batches) {
      yield [encodeBatch({ baseOffset: BigInt(offset), records, compression })];
      offset += records.length;
    }
}

function* capture({ recordsEach, segmentBytes, isOld, partitions = 1, clients = 1 }: Shape): Generator<Uint8Array[]> {
  const producer = new TcpScript();
  const consumer = new TcpScript({ port: 50_001, clock: producer.clock });
  const exchange = (tcp: TcpScript, request: Uint8Array, response: Uint8Array): Buffer[] => [
    ...tcp.send("client", request, segmentBytes),
    ...tcp.send("broker", response, segmentBytes),
  ];
  const [produce, fetch] = [requests.Produce(isOld ? 7 : 13), requests.Fetch(isOld ? 10 : 18)];
  const named = { topic: TOPIC.name, topicId: TOPIC.topicId };
  let header = { correlationId: 0, clientId: "producer-0" };
  yield [PCAP_HEAD, ...producer.handshake(), ...consumer.handshake()];
  if (!isOld)
    yield exchange(
      producer,
      requests.Metadata(13).encodeFrame(header, {}),
      responses.Metadata(13).encodeFrame(header, { topics: [TOPIC] }),
    );
  for (let count = 0; ;) {
    const batches = Array.from({ length: 1024 / recordsEach }, () => {
      const [index, baseOffset] = [count % partitions, Math.floor(count / partitions) * recordsEach];
      return { index, baseOffset, records: batchAt(baseOffset, recordsEach), correlationId: ++count };
    });
    yield batches.flatMap(({ index, baseOffset, records, correlationId }) => {
      header = { correlationId, clientId: `producer-${correlationId % clients}` };
      const request = produce.encodeFrame(header, {
        acks: 1,
        timeoutMs: 30_000,
        topicData: [{ ...TOPIC, partitionData: [{ index, records }] }],
      });
      return exchange(
        producer,
        request,
        produce.response.encodeFrame(header, {
          responses: [{ ...TOPIC, partitionResponses: [{ index, baseOffset }] }],
        }),
      );
    });
    const byPartition = [...Map.groupBy(batches, ({ index }) => index)];
    const asked = byPartition.map(([partition, own]) => ({ partition, fetchOffset: own[0]!.baseOffset }));
    const got = byPartition.map(([partitionIndex, own]) => ({
      partitionIndex,
      highWatermark: own.at(-1)!.baseOffset + recordsEach,
      records: Buffer.concat(own.map(({ records }) => records)),
    }));
    header = { correlationId: count, clientId: "consumer" };
    yield exchange(
      consumer,
      fetch.encodeFrame(header, { maxWaitMs: 500, topics: [{ ...named, partitions: asked }] }),
      fetch.response.encodeFrame(header, { responses: [{ ...named, partitions: got }] }),
    );
  }
}
