// `node consumer.ts simple|fast data|onread HEAP_MB RESPONSE_MB COMPRESSION`: reads 1 GB of 1 KB records over loopback,
// and prints its own CPU time.
import { equal, ok } from "node:assert/strict";
import { fork } from "node:child_process";
import { once } from "node:events";
import { connect } from "node:net";
import { join } from "node:path";
import type { CompressionType } from "../../src/core/compression/index.ts";
import type { ResponseFrame } from "../../src/core/messages/index.ts";
import { loadBuild } from "../data-path/calls.ts";
import { sumRecords } from "../data-path/checksum.ts";
import { CALLS } from "../data-path/kwire-library.ts";
import { makeBatches } from "../data-path/workloads.ts";

const ENTRIES_PER_MB = 11_000;
const WARM_UP_MB = 96;
const TIMED_MB = 1024;
const HEADER = { correlationId: 1 };

const [column, socketApi, heapMb, responseMb, compression] = process.argv.slice(2);
const build = await loadBuild();
const calls = CALLS[column!]!(build);
const batches = Array.from({ length: Number(responseMb) }, () => makeBatches("1KB")).flat();
const checksum = sumRecords(batches.flat(), "bytes");
const partitions = batches.map((records) => ({
  records: build.encodeBatch({ baseOffset: 5_000_000_000n, records, compression: compression as CompressionType }),
}));
const request = build.requests.Fetch(17).encodeFrame(HEADER, {});

const broker = fork(join(import.meta.dirname, "broker.ts"), { serialization: "advanced" });
broker.send(build.responses.Fetch(17).encodeFrame(HEADER, { responses: [{ partitions }] }));
const [port] = await once(broker, "message");

const reader = build.createFrameReader("client", calls.readerOptions);
let resolveResponse: (frame: ResponseFrame) => void;
const options = { host: "127.0.0.1", port, noDelay: true };
const buffer = new Uint8Array(65_536);
const socket =
  socketApi === "onread"
    ? connect({ ...options, onread: { buffer, callback: (size) => receive(buffer.subarray(0, size)) } })
    : connect(options).on("data", receive);

const entries = Array.from({ length: Number(heapMb) * ENTRIES_PER_MB }, (_, id) => ({
  id,
  state: { count: id },
  next: null,
}));

await read(WARM_UP_MB);
const start = process.cpuUsage();
await read(TIMED_MB);
const { user, system } = process.cpuUsage(start);
socket.destroy();
broker.disconnect();
// Using the entries here keeps them alive.
console.log(
  JSON.stringify({
    cpuSeconds: (user + system) / 1e6,
    entries: entries.length,
    heapBytes: process.memoryUsage().heapUsed,
  }),
);

async function read(totalMb: number): Promise<void> {
  for (let doneMb = 0; doneMb < totalMb; doneMb += Number(responseMb)) {
    const frame = await fetchResponse();
    ok(frame.is("Fetch", 17));
    let sum = 0;
    for (const partition of frame.decode().responses[0]!.partitions)
      sum += calls.consume.bytes(partition, { fetchOffset: 0n });
    equal(sum, checksum);
  }
}

/** The response stays valid until the next request, because no bytes arrive before that. */
function fetchResponse(): Promise<ResponseFrame> {
  reader.sent(request);
  socket.write(request);
  return new Promise((resolve) => {
    resolveResponse = resolve;
  });
}

/** Returns true, which tells `onread` to keep reading. */
function receive(chunk: Uint8Array): boolean {
  for (const frame of reader.push(chunk)) if (frame.kind === "response") resolveResponse(frame);
  return true;
}
