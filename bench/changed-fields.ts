// Lets a proxy change one field in all responses of one API, and counts the changes that fail a check.
// Needs a single test broker on this machine: see test/e2e/kafka/broker.sh.
// Run: npm run bench -- changed-fields 127.0.0.1:PORT [SEED=1] [COUNT=200] [CHECKOUT whose checks run]
//
// It leaves out the changes in `changed-fields/harmless.ts` (model-labelled). A fault in only one version or on only
// one node is harder to catch, and isn't measured.
import { resolve } from "node:path";
import * as current from "../src/conformance/broker/index.ts";
import { targetOf } from "../src/live/client/index.ts";
import { startEditingProxy } from "../test/conformance/broker/editing-proxy.ts";
import { randomOf } from "../test/random.ts";
import { offerChanges } from "./changed-fields/changes.ts";
import { isNoticeable } from "./changed-fields/harmless.ts";

const [broker, seed = "1", count = "200", checkout] = process.argv.slice(2);
if (!broker?.startsWith("127.0.0.1:")) throw new Error("expected the address of a test broker, as 127.0.0.1:PORT");
const measured: typeof current = checkout
  ? await import(resolve(checkout, "src/conformance/broker/index.ts"))
  : current;

/** Runs checks until the first one fails. */
async function runChecks(
  tool: typeof current,
  to: string,
  isWanted: (id: string) => boolean,
): Promise<current.CheckResult[]> {
  const stop = new AbortController();
  const { checks } = await tool.runConformance(targetOf({ to, write: true, timeoutMs: 5000 }), {
    expectations: await tool.recordedExpectations(),
    suite: current.LATEST_BROKER_SUITE,
    isWanted,
    signal: stop.signal,
    onResult: ({ result }) => result === "fail" && stop.abort(),
  });
  return checks;
}

/** Returns the changes that would alter a response of a `behaviour` check. It also proves that the proxy is harmless. */
async function listChanges(apis: string[]): Promise<string[]> {
  const names = new Set<string>();
  using proxy = await startEditingProxy(broker!, apis, (response) =>
    offerChanges(response, (name) => !names.add(name)),
  );
  requireSuccess(await runChecks(current, proxy.to, (id) => id.startsWith("behaviour/")));
  return [...names].sort();
}

function nameScenario(id: string): string {
  return id.split("/", 2).join("/");
}

function requireSuccess(checks: readonly current.CheckResult[]): void {
  const failed = checks.find(({ result }) => result === "fail");
  if (failed) throw new Error(`${failed.id} fails without a change: ${failed.reason}`);
}

/** Runs the checks of the change's API. If they pass, it runs the other checks that depend on that API. */
async function findFailure(change: string): Promise<current.CheckResult | undefined> {
  const [api = ""] = change.split(" ");
  using proxy = await startEditingProxy(broker!, [api], (response) =>
    offerChanges(response, (name) => name === change),
  );
  const ids = new Set(control.filter((check) => check.api === api).map(({ id }) => id));
  const scenarios = new Set([...ids].map(nameScenario));
  const isSetUp = api === "Metadata" || api === "CreateTopics";
  const dependsOnApi = (id: string): boolean => !ids.has(id) && (isSetUp || scenarios.has(nameScenario(id)));
  for (const isWanted of [(id: string) => ids.has(id), dependsOnApi]) {
    const checks = await runChecks(measured, proxy.to, isWanted);
    const failed = checks.find(({ result }) => result === "fail");
    if (failed) return failed;
  }
  return undefined;
}

const control = await runChecks(current, broker, () => true);
requireSuccess(control);
const apis = new Set(control.flatMap(({ id, api }) => (id.startsWith("behaviour/") && api ? api : [])));
const changes = await listChanges([...apis]);
const random = randomOf(Math.imul(Number(seed), 0x9e3779b1));
const ranked = changes.map((name) => ({ name, rank: random() })).sort((a, b) => a.rank - b.rank);
const chosen = ranked.slice(0, Number(count)).map(({ name }) => name);
const noticeable = chosen.filter(isNoticeable);
console.log(`${chosen.length} of ${changes.length} changes in ${apis.size} APIs, ${noticeable.length} noticeable`);
let caught = 0;
const queue = noticeable.values();
async function work(): Promise<void> {
  for (const change of queue) {
    const failed = await findFailure(change);
    if (failed) caught++;
    console.log(failed ? `caught  ${change}: ${failed.id}: ${failed.reason}` : `MISSED  ${change}`);
  }
}
// Runs mostly wait for the broker.
await Promise.all(Array.from({ length: 8 }, work));
console.log(`Seed ${seed}: ${caught} of ${noticeable.length} caught`);
