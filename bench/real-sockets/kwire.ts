// `node kwire.ts simple|fast PORT`: a column of `real-sockets.ts`. The fast one also reuses the socket's read buffer.
import { equal, ok } from "node:assert/strict";
import { readFileSync } from "node:fs";
import { connect } from "node:net";
import type { ResponseFrame } from "../../src/core/messages/index.ts";
import { loadBuild } from "../data-path/calls.ts";
import { CALLS, makeLibrary } from "../data-path/kwire-library.ts";
import { makeTasks, serveTasks, type Task } from "../data-path/serve-tasks.ts";
import { convertBatches, formatTask, makeBatches, type Workload } from "../data-path/workloads.ts";

const HEADER = { correlationId: 1, clientId: "" };
const REQUESTS_PER_TURN = 32;
const MAX_RESPONSE_BYTES = 4 << 20;

const [column, port] = process.argv.slice(2);
const build = await loadBuild();
const calls = CALLS[column!]!(build);
const reader = build.createFrameReader("client", calls.readerOptions);
let resolveResponse: (frame: ResponseFrame) => void;

const options = { host: "127.0.0.1", port: Number(port), noDelay: true };
const buffer = new Uint8Array(1 << 20);
const socket =
  column === "fast"
    ? connect({ ...options, onread: { buffer, callback: (size) => receive(buffer.subarray(0, size)) } })
    : connect(options).on("data", receive);
socket.on("end", () => {
  throw new Error("the broker closed the connection");
});

const prepareWarmUp = makeTasks(makeLibrary(build, calls));
const OPERATIONS: Record<string, (workload: Workload) => Task> = { write: prepareWrite, read: prepareRead };
const tasks: Record<string, Task> = {};
await serveTasks((operation, workload) => {
  const name = formatTask(operation, workload);
  tasks[name] ??= OPERATIONS[operation]?.(workload) ?? prepareWarmUp(operation, workload);
  return tasks[name];
});
socket.destroy();

function prepareWrite({ set, compression, form }: Workload): Task {
  const batches = convertBatches(makeBatches(set), form);
  return async () => {
    for (let i = 0; i < REQUESTS_PER_TURN; i++) {
      const topicData = [{ name: `${set}-${compression}`, partitionData: calls.encode(batches, compression, form) }];
      const frame = await send(
        build.requests.Produce(11).encodeFramePieces(HEADER, { acks: -1, timeoutMs: 30_000, topicData }),
      );
      ok(frame.is("Produce", 11));
      for (const { errorCode } of frame.decode().responses[0]!.partitionResponses) equal(errorCode, 0);
    }
    return REQUESTS_PER_TURN;
  };
}

function prepareRead({ set, compression, form }: Workload): Task {
  const topicId = readFileSync(`${set}-${compression}.id`, "utf8");
  const batches = makeBatches(set);
  const partitionMaxBytes = MAX_RESPONSE_BYTES / batches.length;
  const positions = batches.map((_, partition) => ({ partition, fetchOffset: 0n, partitionMaxBytes }));
  return async () => {
    let sum = 0;
    for (let hasMore = true; hasMore;) {
      const frame = await send([
        build.requests.Fetch(17).encodeFrame(HEADER, { topics: [{ topicId, partitions: positions }] }),
      ]);
      ok(frame.is("Fetch", 17));
      hasMore = false;
      for (const partition of frame.decode().responses[0]!.partitions) {
        equal(partition.errorCode, 0);
        const position = positions[partition.partitionIndex]!;
        sum += calls.consume[form](partition, position);
        hasMore ||= position.fetchOffset < partition.highWatermark;
      }
    }
    return sum;
  };
}

/** Returns the response. It stays valid until the next request, because no bytes arrive before that. */
function send(pieces: Uint8Array[]): Promise<ResponseFrame> {
  reader.sent(pieces[0]!);
  socket.cork();
  for (const piece of pieces) socket.write(piece);
  socket.uncork();
  return new Promise((resolve) => {
    resolveResponse = resolve;
  });
}

/** Returns true, which tells `onread` to keep reading. */
function receive(chunk: Uint8Array): boolean {
  for (const frame of reader.push(chunk)) if (frame.kind === "response") resolveResponse(frame);
  return true;
}
