// `npm run bench -- application-steps [STEP...]`: proves the applications that a failed cell names. For each step of
// `APPLICATION_STEPS`, a proxy before Kafka 4.4 gets only that step wrong. kwire must blame the step, and each of its
// applications must fail. The control, `none`, runs them all through a proxy without a fault.
// You need Java 25 and Maven. It takes about 20 minutes.
import { mkdtempSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import {
  APPLICATION_LIBRARY,
  APPLICATION_STEPS,
  type ApplicationStep,
} from "../src/conformance/broker/results/application-steps.ts";
import { USE_CHECKS } from "../src/conformance/broker/uses/uses.ts";
import type { DecodedFrame } from "../src/core/protocol/index.ts";
import { startWatchingProxy } from "../test/e2e/clients/uses/watching-proxy.ts";
import { Cluster } from "../test/e2e/kafka/cluster.ts";
import { type Outcome, play } from "./applications/play.ts";
import { selectRuns } from "./applications/runs.ts";
import { imitate } from "./uses/imitate.ts";
import { STEP_FAULTS } from "./uses/step-faults.ts";

const LIMIT_SECONDS = 90;
const CHECKS = USE_CHECKS.filter(({ profile }) => profile.id === APPLICATION_LIBRARY);

await using kafka = new Cluster();
await kafka.start(1);

function runApplications(address: string, names?: string[]): AsyncIterable<Outcome> {
  const folder = mkdtempSync(join(tmpdir(), "kwire-applications-"));
  return play(selectRuns(names), { address, folder, limitSeconds: LIMIT_SECONDS });
}

function report(isAsExpected: boolean, text: string): void {
  console.log(`${isAsExpected ? "ok   " : "WRONG"} ${text}`);
  if (!isAsExpected) process.exitCode = 1;
}

async function runControl(): Promise<void> {
  using proxy = await startWatchingProxy(kafka.address());
  for await (const { name, works, seconds } of runApplications(proxy.to)) report(works, `none: ${name} (${seconds} s)`);
}

async function proveStep(step: ApplicationStep): Promise<void> {
  const { runs, edit, prepare } = STEP_FAULTS[step];
  // The clients that prepare a run get true responses.
  const editResponse = ({ api, body }: DecodedFrame, request: DecodedFrame): void => {
    if (!["kwire", "bench"].includes(`${request.header.clientId}`)) edit?.(api.name, body, request.body);
  };
  using proxy = await startWatchingProxy(kafka.address(), editResponse, async ({ api, body }) =>
    prepare?.(api.name, body, kafka.address()),
  );
  const cells = await imitate(CHECKS, proxy.to);
  const cell = cells.find(({ result, obstacle }) => result === "fail" && obstacle?.step === step);
  report(cell !== undefined, `${step}: kwire: ${cell?.reason ?? "no cell names it"}`);
  for (const [index, application] of APPLICATION_STEPS[step].applications.entries()) {
    for await (const { works, error = "works", logged = "" } of runApplications(proxy.to, [runs[index]!]))
      report(!works, `${step}: ${application} (${runs[index]}): ${error} ${logged}`);
  }
}

const names = process.argv.length > 2 ? process.argv.slice(2) : ["none", ...Object.keys(APPLICATION_STEPS)];
for (const name of names) await (name === "none" ? runControl() : proveStep(name as ApplicationStep));
