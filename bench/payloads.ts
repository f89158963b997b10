// `node bench/payloads.ts [COUNT]`: the CPU time for turning Avro and Protobuf values into lines of JSON, next to Confluent's
// deserializers for Python. Confluent's serializers write the values. Each time is the median of three rounds.
import { join } from "node:path";
import { decodePayload, loadPayloadReaders, PayloadSchemas } from "../src/core/payload/index.ts";
import { installLibraries, jsonLinesOf } from "../test/e2e/clients/python/payloads/python.ts";

interface PeerResult {
  format: "avro" | "protobuf";
  schema: string;
  values: string[];
  /** Time for deserializing alone, and with JSON. */
  objectSeconds: number;
  lineSeconds: number;
}

const count = Number(process.argv[2] ?? 50_000);
installLibraries();
await loadPayloadReaders();

for (const peer of jsonLinesOf<PeerResult>(join(import.meta.dirname, "payload-peer.py"), count)) {
  const { format, schema, values, objectSeconds, lineSeconds } = peer;
  const records = values.map((hex) => ({ key: null, value: Buffer.from(hex, "hex"), headers: [] }));
  const schemas = new PayloadSchemas({ find: () => ({ format, content: schema }), onProblem: console.error });
  const output = Buffer.alloc(1 << 16);
  const seconds = medianSeconds(() => {
    for (const record of records) {
      const { json, isGuess, error } = decodePayload(record, "value", schemas)!;
      if (json === undefined || isGuess) throw new Error(error ?? "a value wasn't decoded with its schema");
      output.write(`${json}\n`);
    }
  });
  const size = values.reduce((sum, hex) => sum + hex.length / 2, 0) / count;
  const each = (total: number): string => `${((total / count) * 1e6).toFixed(1)} µs`;
  console.log(
    `${format}, ${count} values of ${size.toFixed(0)} bytes: kwire ${each(seconds)}, Python ${each(lineSeconds)}`,
    `(${each(objectSeconds)} without JSON). kwire is ${(lineSeconds / seconds).toFixed(1)} times as fast.`,
  );
}

function medianSeconds(run: () => void): number {
  const times = Array.from({ length: 3 }, () => {
    const start = process.cpuUsage();
    run();
    const { user, system } = process.cpuUsage(start);
    return (user + system) / 1e6;
  });
  return times.sort((a, b) => a - b)[1]!;
}
