import { Worker } from "node:worker_threads";
import type { Job } from "./inflate-worker.ts";

/** How long one input may take, even on a busy machine. */
const DEADLINE_MS = 15_000;

/**
 * Runs a job in its own thread, so that an endless loop ends in an error.
 * @returns the worker's message
 */
export async function inWorker(job: Job): Promise<unknown> {
  const progress = new Int32Array(new SharedArrayBuffer(4)).fill(-1);
  const worker = new Worker(new URL("inflate-worker.ts", import.meta.url), { workerData: { job, progress } });
  let seen = Number.NaN;
  return new Promise((resolve, reject) => {
    const timer = setInterval(() => {
      if (progress[0] === seen) reject(new Error(`the job "${job.name}" does not get beyond input ${seen}`));
      seen = progress[0]!;
    }, DEADLINE_MS);
    worker.once("message", resolve).once("error", reject);
    worker.once("exit", () => clearInterval(timer));
  }).finally(() => worker.terminate());
}
