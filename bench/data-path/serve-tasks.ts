import { readFileSync, writeFileSync } from "node:fs";
import { createInterface } from "node:readline";
import { setImmediate } from "node:timers/promises";
import type { CompressionType } from "../../src/core/compression/index.ts";
import { type Form, type InputRecord, makeBatches, parseTask, type Workload } from "./workloads.ts";

/** The data path of a JavaScript library. */
export interface Library<Input> {
  /** Converts records to the library's form. This isn't timed. */
  prepare(batches: InputRecord[][], form: Form): Input;
  /** Returns the pieces of a Produce request. */
  produce(input: Input, compression: CompressionType, form: Form): Uint8Array[];
  /** Where the body starts in those pieces. */
  bodyStart: number;
  /** Reads a Fetch response, and returns the checksum of its records. */
  fetch(chunks: Buffer[], form: Form): number;
}

const SOCKET_CHUNK = 65_536;

/** Work to time. It returns a size or a checksum. */
export type Task = () => number | Promise<number>;

type PrepareTask = (operation: string, workload: Workload) => Task;

/** Runs the tasks on standard input. `column.ts` has the protocol. */
export async function serveTasks(prepareTask: PrepareTask): Promise<void> {
  for await (const line of createInterface({ input: process.stdin })) {
    const { operation, workload, ms } = parseTask(line);
    await repeatTask(prepareTask(operation, workload), ms);
  }
}

/** Returns a library's operations `produce`, `save` and `fetch`. */
export function makeTasks<Input>(library: Library<Input>): PrepareTask {
  const inputs: Record<string, Input> = {};
  const responses: Record<string, Buffer[]> = {};

  return (operation, { set, compression, form }) => {
    if (operation === "fetch") {
      const file = `fetch-${set}-${compression}.bin`;
      responses[file] ??= splitIntoChunks(readFileSync(file));
      return () => library.fetch(responses[file]!, form);
    }
    const name = `${set} ${form}`;
    inputs[name] ??= library.prepare(makeBatches(set), form);
    return () => {
      const pieces = library.produce(inputs[name]!, compression, form);
      if (operation === "save") writeFileSync("produced.bin", Buffer.concat(pieces).subarray(library.bodyStart));
      return pieces.reduce((size, piece) => size + piece.length, 0);
    };
  };
}

async function repeatTask(run: Task, ms: number): Promise<void> {
  const start = process.cpuUsage();
  const end = performance.now() + ms;
  let count = 0;
  let result: number;
  do {
    result = await run();
    count++;
    // zlib frees its memory between turns of the event loop.
    await setImmediate();
  } while (performance.now() < end);
  const { user, system } = process.cpuUsage(start);
  console.log(`${count} ${(user + system) * 1000} ${result}`);
}

/** Each chunk has its own memory, as from a socket. */
export function splitIntoChunks(frame: Uint8Array): Buffer[] {
  const chunks: Buffer[] = [];
  for (let at = 0; at < frame.length; at += SOCKET_CHUNK)
    chunks.push(Buffer.from(frame.subarray(at, at + SOCKET_CHUNK)));
  return chunks;
}
