import { spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, openSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { startTap } from "../../../src/public/live.ts";
import { BROKER } from "./broker.ts";
import { FAILURES, type Failure } from "./failures.ts";
import type { Job } from "./job.ts";
import { CLIENT_ENV, LIBRARIES, type Library } from "./libraries.ts";
import { BROKER_IP } from "./network.ts";

/** Some libraries retry forever. A client is ended this long after its patience should have run out. */
const GRACE_MS = 15_000;

/** Runs a library's program into a failure, and returns all that it printed. */
export async function cause(failure: Failure, library: Library, directory: string): Promise<string> {
  const job = jobOf(failure, library);
  const outputFile = join(directory, `${library.id}-${failure.id}.log`);
  await failure.before?.(job);
  if (!failure.fault) return run(library, job, outputFile);

  await using tap = await startTap({ to: BROKER, listen: `${BROKER_IP}:0`, advertise: "kafka.test", onWarning() {} });
  const fault = tap.faults.add(failure.fault);
  // The wait fails if the rule gets no hit, which is reported below.
  const reaction = fault.waitForHits(1).then(
    () => failure.onHit?.(job),
    () => {},
  );
  const output = await run(library, { ...job, bootstrap: tap.address }, outputFile);
  if (fault.hits === 0) throw new Error(`expected a hit of the rule, got none\n${output}`);
  await reaction;
  return output;
}

/** Returns what a library's program does for a failure. */
export function jobOf(failure: Failure, library: Library): Job {
  const number = FAILURES.indexOf(failure) * LIBRARIES.length + LIBRARIES.indexOf(library);
  return { ...healthyJob(number), ...failure.job };
}

/** The number keeps the groups and transactions of the clients apart. */
function healthyJob(number: number): Job {
  return {
    action: "produce",
    bootstrap: BROKER,
    topic: "orders",
    requestTimeoutMs: 3000,
    patienceMs: 8000,
    recordCount: 1,
    valueBytes: 10,
    transactionalId: `checkout-${number}`,
    transactionTimeoutMs: 60_000,
    group: `billing-${number}`,
    sessionTimeoutMs: 10_000,
    maxPollIntervalMs: 30_000,
    handlerMs: 0,
    replicationFactor: 1,
  };
}

async function run(library: Library, job: Job, outputFile: string): Promise<string> {
  // One file for both streams keeps the lines in order.
  const output = openSync(outputFile, "a");
  const [program, ...args] = library.command();
  const child = spawn(program!, [...args, JSON.stringify(job)], {
    env: CLIENT_ENV,
    stdio: ["ignore", output, output],
    timeout: job.patienceMs + GRACE_MS,
    killSignal: "SIGKILL",
  });
  await once(child, "exit");
  closeSync(output);
  const text = readFileSync(outputFile, "utf8");
  rmSync(outputFile);
  return text;
}
