// `npm run bench -- uses [--count N] [--seed N]`: compares the table of uses with the real libraries, on a Kafka 4.4 behind
// a proxy that changes one field of its responses. It draws the fields at random. You need Java 17, Maven, Python and Go.
import { parseArgs } from "node:util";
import type { Body } from "../src/conformance/broker/check.ts";
import { Cluster as BrokerCluster } from "../src/conformance/broker/cluster.ts";
import { Links } from "../src/conformance/broker/links.ts";
import { playUses } from "../src/conformance/broker/uses/play-uses.ts";
import { CLIENT_PROFILES } from "../src/conformance/broker/uses/profiles.ts";
import { UseStage } from "../src/conformance/broker/uses/stage.ts";
import { USE_CHECKS, type UseCheck } from "../src/conformance/broker/uses/uses.ts";
import { defaultCatalog } from "../src/core/catalog/index.ts";
import { type DecodedFrame, encodeFrame } from "../src/core/protocol/index.ts";
import { targetOf } from "../src/live/client/index.ts";
import { playRealUse, prepareRealClient, type RealClient } from "../test/e2e/clients/uses/real-clients.ts";
import { startWatchingProxy } from "../test/e2e/clients/uses/watching-proxy.ts";
import { Cluster } from "../test/e2e/kafka/cluster.ts";
import { Dice } from "../test/troubleshoot/ledger/simulation/dice.ts";
import { shuffled } from "./mutants/shuffled.ts";

/** A real library that hasn't finished by then has stopped. */
const REAL_LIMIT_MS = 40_000;

type Edit = (response: DecodedFrame, request: DecodedFrame) => void;

const { values } = parseArgs({
  options: { count: { type: "string", default: "30" }, seed: { type: "string", default: "1" } },
});
await using kafka = new Cluster();
await kafka.start(1);
const clients = new Map<string, RealClient>();
for (const { id } of CLIENT_PROFILES) clients.set(id, await prepareRealClient(id));
let runCount = 0;

const changes = await listChanges();
const tally = { right: 0, wrong: 0, unclear: 0 };
for (const [change, checks] of shuffled([...changes], new Dice(Number(values.seed))).slice(0, Number(values.count))) {
  const [cells, finished] = await Promise.all([
    imitate([...checks], makeEdit(change)),
    playReal([...checks], makeEdit(change)),
  ]);
  const verdicts = cells.map(({ id, result, reason = "" }, index) => {
    const kind = result === "note" ? "unclear" : (result === "pass") === finished[index] ? "right" : "wrong";
    tally[kind]++;
    return kind === "right" ? "" : `\n  ${kind}: ${id}, which ${finished[index] ? "finishes" : "stops"}. ${reason}`;
  });
  console.log(
    `${change}: the libraries finish ${finished.filter(Boolean).length} of ${finished.length}${verdicts.join("")}`,
  );
}
console.log(`${tally.right} cells are right, ${tally.wrong} wrong and ${tally.unclear} unclear.`);

/** Plays each use once, and returns each possible change with the uses that would see it: `Fetch.sessionId = -1`. */
async function listChanges(): Promise<Map<string, Set<UseCheck>>> {
  const found = new Map<string, Set<UseCheck>>();
  const listIn = (value: unknown, path: string): string[] => {
    if (typeof value === "number" || typeof value === "bigint") return value < 0 ? [] : [`${path} = -1`];
    if (typeof value !== "string" && (typeof value !== "object" || value === null)) return [];
    const isList = typeof value === "string" || value instanceof Uint8Array || Array.isArray(value);
    const ofList = isList && value.length > 0 ? [`${path} = empty`, `${path} = null`] : [];
    if (Array.isArray(value)) return [...ofList, ...value.flatMap((entry) => listIn(entry, path))];
    return isList ? ofList : Object.entries(value).flatMap(([key, inner]) => listIn(inner, `${path}.${key}`));
  };
  // The second member sees the same fields as the first, and a real rebalance would take most of the time.
  const checks = USE_CHECKS.filter(({ use }) => use.clientCount === 1);
  const note =
    (check: UseCheck): Edit =>
    (response) => {
      for (const change of listIn(response.body, response.api.name).filter((change) => canEncode(response, change)))
        found.set(change, (found.get(change) ?? new Set()).add(check));
    };
  await Promise.all(checks.map((check) => imitate([check], note(check))));
  return new Map(
    [...found].filter(([change]) => !change.startsWith("ApiVersions")).sort(([a], [b]) => (a < b ? -1 : 1)),
  );
}

/** Only some fields can be null. */
function canEncode(response: DecodedFrame, change: string): boolean {
  const changed = { ...response, body: structuredClone(response.body) };
  makeEdit(change)(changed, response);
  try {
    return encodeFrame(defaultCatalog(), changed).length > 0;
  } catch {
    return false;
  }
}

function makeEdit(change: string): Edit {
  const [path, text] = change.split(" = ") as [string, string];
  const [apiName, ...keys] = path.split(".");
  const set = (parent: Body | Body[] | undefined, [key, ...rest]: string[]): void => {
    if (Array.isArray(parent)) for (const entry of parent) set(entry, [key!, ...rest]);
    else if (rest.length > 0) set(parent?.[key!], rest);
    else if (parent?.[key!] === undefined || parent[key!] === null) return;
    else if (text === "null") parent[key!] = null;
    else if (text === "empty") parent[key!] = parent[key!].slice(0, 0);
    else parent[key!] = typeof parent[key!] === "bigint" ? BigInt(text) : Number(text);
  };
  return ({ api, body }) => api.name === apiName && set(body, keys);
}

async function connect(to: string): Promise<{ links: Links; cluster: BrokerCluster } & Disposable> {
  const links = new Links(targetOf({ to, write: true }));
  await links.start();
  const cluster = new BrokerCluster(links, undefined);
  await cluster.describe();
  return { links, cluster, [Symbol.dispose]: () => links.close() };
}

async function imitate(
  checks: readonly UseCheck[],
  edit: Edit,
): Promise<Awaited<ReturnType<typeof playUses>>["results"]> {
  // As for the real libraries, kwire prepares the topics with true responses.
  using proxy = await startWatchingProxy(kafka.address(), (response, request) => {
    if (request.header.clientId !== "kwire") edit(response, request);
  });
  using connection = await connect(proxy.to);
  return (await playUses(connection, checks, { prefix: `imitated-${++runCount}`, allTraces: [] })).results;
}

async function playReal(checks: readonly UseCheck[], edit: Edit): Promise<boolean[]> {
  using proxy = await startWatchingProxy(kafka.address(), edit);
  using connection = await connect(kafka.address());
  const clock = { deadline: Date.now() + REAL_LIMIT_MS, lastingMs: 0, signal: undefined };
  const stage = new UseStage(connection.links, connection.cluster, clock);
  const played = await Promise.all(
    checks.map(({ profile, use }) =>
      playRealUse(clients.get(profile.id)!, use, { stage, bootstrap: proxy.to, name: `real-${++runCount}` }),
    ),
  );
  return played.map(({ isFinished }) => isFinished);
}
