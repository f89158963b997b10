// Lets real clients write records, and keeps the bytes of their Produce requests.
import { API_KEYS } from "../../../src/core/catalog/index.ts";
import { COMPRESSION_TYPES, loadCodecs } from "../../../src/core/compression/index.ts";
import type { StructValue } from "../../../src/core/layout/index.ts";
import { requests } from "../../../src/core/messages/index.ts";
import { readBatches } from "../../../src/core/records/index.ts";
import { startTap } from "../../../src/public/live.ts";
import { startEditingProxy } from "../../../test/conformance/broker/editing-proxy.ts";
import { run } from "../../../test/e2e/clients/install.ts";
import { LIBRARIES } from "../../../test/e2e/clients/libraries.ts";
import type { Cluster } from "../../../test/e2e/kafka/cluster.ts";
import type { TestBroker } from "../../../test/live/client/brokers.ts";
import { ask } from "../../../test/troubleshoot/tap/sockets.ts";

/** The bytes of one vector. Its ID is `setId/name`. */
export interface Recording {
  setId: string;
  name: string;
  writer: string;
  bytes: Uint8Array;
}

/** 140 kB are several blocks in lz4, zstd and Java's snappy. The parts differ, so a repeated block shows. */
const LARGE_VALUE = Array.from({ length: 7 }, (_, part) => `part-${part}, `.repeat(2500)).join("");
const SMALL_VALUES = ["value-1", "value-2"];
const OLD_COMPRESSION_TYPES = ["gzip", "snappy", "lz4"];

/** Yields the records of each library in each compression type, and in the old formats. */
export async function* recordRecords(cluster: Cluster, broker: string): AsyncGenerator<Recording> {
  await loadCodecs();
  for (const { name, version, prepare } of LIBRARIES) {
    const adapter = await prepare();
    const writer = `${name} ${version}`;
    for (const compression of COMPRESSION_TYPES) {
      const topic = await cluster.createTopic();
      const values = compression === "none" ? SMALL_VALUES : [LARGE_VALUE, ...SMALL_VALUES];
      const produce = (to: string, written = values, hasHeaders = true): Promise<Uint8Array | undefined> =>
        captureProduce(to, (bootstrap) =>
          runWith(adapter, formatJob(bootstrap, topic, compression, written, hasHeaders)),
        );
      const bytes = await produce(cluster.address());
      if (!bytes) continue;
      yield nameRecords(name, writer, bytes);
      // Java also compresses what doesn't get smaller, which gives blocks that are only stored.
      if (name === "java" && compression !== "none")
        yield nameRecords("java-small", writer, (await produce(cluster.address(), ["value-1"], false))!);
      if (!OLD_COMPRESSION_TYPES.includes(compression) || name !== "librdkafka") continue;
      for (const magic of [0, 1]) {
        using oldBroker = await limitProduce(cluster.address(), magic + 1);
        yield nameRecords(name, writer, setWrapperOffset((await produce(oldBroker.to, values, false))!));
        yield nameRecords("kafka", broker, await fetchConverted(cluster, topic, magic));
      }
    }
  }
  yield* recordKcat(cluster);
}

async function* recordKcat(cluster: Cluster): AsyncGenerator<Recording> {
  const [, version] = /Version (\S+)/.exec((await run("kcat", ["-V"])).stdout)!;
  const flags = ["-P", "-t", await cluster.createTopic(), "-p", "0", "-z", "snappy", "-X", "linger.ms=500"];
  const bytes = await captureProduce(cluster.address(), (bootstrap) =>
    runWith(["kcat", "-b", bootstrap, ...flags], "a line of text\n".repeat(20)),
  );
  yield nameRecords("kcat", `kcat ${version}`, bytes!);
}

function nameRecords(name: string, writer: string, bytes: Uint8Array): Recording {
  const { magic, compression } = readBatches(bytes).batches[0]!;
  const change = compression === "none" ? "real-batch" : `real-${compression}`;
  return { setId: `records/v${magic}`, name: `${change}/${name}`, writer, bytes };
}

function formatJob(
  bootstrap: string,
  topic: string,
  compression: string,
  values: string[],
  hasHeaders: boolean,
): string {
  const toHex = (text: string): string => Buffer.from(text).toString("hex");
  const records = values.map((value, id) => ({
    id,
    topic,
    partition: 0,
    timestamp: Date.now() + id,
    key: toHex(`key-${id}`),
    value: toHex(value),
    headers: hasHeaders ? [{ key: `header-${id}`, value: toHex(`content-${id}`) }] : [],
  }));
  const needs = compression === "none" ? [] : [compression];
  const settings = { bootstrap, sasl: null, idempotent: false, transactionalId: null, compression };
  const rounds = [{ pauseMs: 0, end: "wait", records }];
  return JSON.stringify({ contract: 1, action: "produce", needs, ...settings, rounds });
}

function runWith([program, ...args]: string[], input: string): Promise<unknown> {
  const running = run(program!, args, { timeout: 120_000 });
  running.child.stdin!.end(input);
  return running;
}

/** Returns the first records that Kafka accepted, or undefined if the client lacks the compression type. */
async function captureProduce(
  to: string,
  produce: (bootstrap: string) => Promise<unknown>,
): Promise<Uint8Array | undefined> {
  await using tap = await startTap({ to });
  await produce(tap.address);
  const [exchange] = tap.exchanges({ api: ["Produce"] });
  if (!exchange?.is("Produce")) return undefined;
  const { request, response } = exchange.decode();
  const { errorCode } = response!.responses[0]!.partitionResponses[0]!;
  if (errorCode !== 0) throw new Error(`Kafka refused the records with the error code ${errorCode}`);
  return Uint8Array.from(request!.topicData[0]!.partitionData[0]!.records!);
}

/** Starts a proxy that hides the later versions of Produce. */
async function limitProduce(to: string, maxVersion: number): Promise<TestBroker> {
  const proxy = await startEditingProxy(to, ["ApiVersions", "Metadata"], ({ body }) => {
    const { apiKeys = [], brokers = [] } = body as Record<string, StructValue[]>;
    for (const api of apiKeys) if (api.apiKey === API_KEYS.Produce) api.maxVersion = maxVersion;
    for (const broker of brokers) broker.port = Number(proxy.to.split(":")[1]);
  });
  return proxy;
}

/** A broker gives a compressed message the offset of its last record, and consumers rely on that. */
function setWrapperOffset(bytes: Uint8Array): Uint8Array {
  new DataView(bytes.buffer).setBigInt64(0, BigInt(readBatches(bytes).batches[0]!.records!.length - 1));
  return bytes;
}

/** Returns the topic's second batch, as Kafka converts it for an old consumer. */
async function fetchConverted(cluster: Cluster, topic: string, magic: number): Promise<Uint8Array> {
  const partitions = [{ partition: 0, fetchOffset: BigInt(SMALL_VALUES.length + 1), partitionMaxBytes: 1 << 20 }];
  const { responses } = await ask(cluster.address(), requests.Fetch(magic === 0 ? 1 : 2), {
    topics: [{ topic, partitions }],
  });
  const bytes = responses[0]!.partitions[0]!.records!;
  return bytes.subarray(0, readBatches(bytes).nodes[0]!.end);
}
