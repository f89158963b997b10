// Serves the scripted cluster with the faults of each job that its parent sends, and runs kwire on it.
import { execFile } from "node:child_process";
import type { NodeCall } from "../../src/conformance/cluster/index.ts";
import { loadCodecs } from "../../src/core/compression/index.ts";
import { plantHandlerMutants } from "../broker-mutants/handlers.ts";
import { Switchboard } from "../mutants/switchboard.ts";
import { HELD_OUT_FAULTS } from "./held-out-faults.ts";
import { indexMutants } from "./mutant-texts.ts";
import { TUNING_FAULTS } from "./tuning-faults.ts";

/** One run of kwire. */
export interface Job {
  /** It lacks only the address. */
  command: string[];
  /** The names of small faults, and the texts of mutants. */
  faults: string[];
  /** Ends the run if the cluster throws an error. Otherwise, that request gets no response. */
  stopsOnError?: boolean;
}

/** What a job printed. */
export interface Outcome {
  stdout: string;
  stderr: string;
  /** The texts of the mutants whose code ran. */
  reached: string[];
}

const SMALL_FAULTS = { ...TUNING_FAULTS, ...HELD_OUT_FAULTS };
/** Ends an endless loop. */
const MAX_STEPS = 50_000_000;
const LIMITS = { timeout: 900_000, maxBuffer: 64 << 20, killSignal: "SIGKILL" } as const;

const switchboard = new Switchboard();
Object.assign(globalThis, { switchboard });
await loadCodecs();
await plantHandlerMutants();
const mutantIds = await indexMutants();
const { createCluster, serveCluster } = await import("../broker-mutants/cluster.ts");

let stop = new AbortController();
process.on("disconnect", () => {
  stop.abort();
  process.exit();
});
process.on("message", async (job: Job) => process.send!(await run(job)));
process.send!("ready");

async function run({ command: [program, ...args], faults, stopsOnError }: Job): Promise<Outcome> {
  const ownStop = new AbortController();
  stop = ownStop;
  const smallFaults = faults.flatMap((name) => SMALL_FAULTS[name] ?? []);
  switchboard.turnOn([]);
  const cluster = createCluster();
  const reachedIds = switchboard.turnOn(
    faults.flatMap((text) => mutantIds.get(text) ?? []),
    MAX_STEPS,
  );
  for (const { api, before, after } of smallFaults) {
    if (before) cluster.script.before(api, "each", (request, call) => before(request, call, cluster));
    if (after) cluster.script.after(api, "each", after);
  }
  const server = await serveCluster(cluster, {
    onCall(call) {
      for (const { api, spareBytes } of smallFaults) if (spareBytes && api === call.api) padResponse(call, spareBytes);
    },
    onError: () => stopsOnError && ownStop.abort(),
  });
  const output = await new Promise<Omit<Outcome, "reached">>((resolve) =>
    execFile(
      program!,
      [...args, "--to", server.bootstrap],
      { ...LIMITS, signal: ownStop.signal },
      (error, stdout, stderr) => resolve({ stdout, stderr: stderr || (error?.message ?? "") }),
    ),
  );
  server.close();
  return { ...output, reached: [...mutantIds].flatMap(([text, id]) => (reachedIds.has(id) ? text : [])) };
}

function padResponse(call: NodeCall, count: number): void {
  if (!call.responseBytes) return;
  const frame = Buffer.concat([call.responseBytes, Buffer.alloc(count)]);
  frame.writeInt32BE(frame.length - 4);
  call.responseBytes = frame;
}
