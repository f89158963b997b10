// Records the responses of real Kafka brokers that `kwire test broker` expects. Needs Java 25 and Maven.
// Run: npm run script -- record/conformance [--only ID] [--to HOST:PORT --release 4.4]
// With --only, the other checks keep their recordings. With --to, it records a running broker, but no logins.

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { runConformance } from "../../src/conformance/broker/index.ts";
import type { Expectations, StoredResponse } from "../../src/conformance/broker/model/expectations.ts";
import { compilePatterns } from "../../src/conformance/shared/index.ts";
import { type BrokerTarget, targetOf } from "../../src/live/client/index.ts";
import { Cluster } from "../../test/e2e/kafka/cluster.ts";
import { NEWEST_RELEASE, RELEASES, type Release } from "../catalog/releases.ts";

const FILE = join(import.meta.dirname, "../../src/conformance/broker/model/recorded.json");
/** At the level `bytes`, the rows are only shown. */
const SHOWN_ROWS = 16;

const { values: flags } = parseArgs({
  options: {
    only: { type: "string", default: "*" },
    to: { type: "string" },
    release: { type: "string", default: NEWEST_RELEASE.name },
  },
});
const isAskedFor = compilePatterns(flags.only.split(","));

const stored: StoredResponse[] = JSON.parse(readFileSync(FILE, "utf8"));
const recordings = new Map<string, StoredResponse>();
const problems: string[] = [];
const seriesOf = (id: string): string => /^(?:behaviour\/)?[^/]+/.exec(id)![0];
const needsTwoBrokers = (id: string): boolean => /^behaviour\/(?:wrong-|leader-move)/.test(id);
const needsLogin = (id: string): boolean => id.startsWith("behaviour/login/");

function addRecording({ id, rows }: Omit<StoredResponse, "versions">, release: string, versions: number[]): void {
  const key = `${id} ${JSON.stringify(rows)}`;
  const recording = recordings.getOrInsert(key, { id, versions: {}, rows });
  recording.versions[release] = [...versions, ...(recording.versions[release] ?? [])];
}

/** Runs the checks again and again, each time one version lower, until no version is new. */
async function record(release: string, target: BrokerTarget, isChosen: (id: string) => boolean): Promise<void> {
  const first = new Map<string, string>();
  let unfinished = new Set<string>();
  const expectations: Expectations = (id, version, seen) => {
    const isBytes = id.startsWith("bytes/");
    const rows = isBytes ? Object.fromEntries(Object.entries(seen).slice(0, SHOWN_ROWS)) : seen;
    const key = `${id} ${JSON.stringify(rows)}`;
    const earlier = first.get(`${id} ${version}`);
    if (earlier === undefined) {
      first.set(`${id} ${version}`, key);
      if (isAskedFor(id)) addRecording({ id, rows }, release, [version]);
      if (!isBytes) unfinished.add(seriesOf(id));
    } else if (earlier !== key)
      problems.push(`v${version} of ${release} varies, so it needs a mask:\n${earlier}\n${key}`);
    return [{ release, rows: seen }];
  };
  for (let versionsBack = 0; versionsBack === 0 || unfinished.size > 0; versionsBack++) {
    const wanted = unfinished;
    unfinished = new Set();
    const isWanted = (id: string): boolean =>
      isAskedFor(id) && (versionsBack === 0 ? isChosen(id) : wanted.has(seriesOf(id)));
    const { checks, error, leftovers } = await runConformance(target, {
      expectations,
      versionsBack,
      isWanted,
    });
    if (error) throw error;
    for (const { id, result, reason } of checks) if (result === "fail") problems.push(`${id}: ${reason}`);
    for (const left of leftovers) problems.push(`could not remove ${left}`);
    console.log(`Kafka ${release}, round ${versionsBack + 1}: ${checks.length} checks`);
  }
}

/** Returns the newest release and those recorded before. A broker that responds like one of those must keep passing. */
function listReleasesToRecord(): Release[] {
  const recordedNames: string[] = stored.flatMap(({ versions }) => Object.keys(versions));
  return RELEASES.filter((release) => release === NEWEST_RELEASE || recordedNames.includes(release.name));
}

async function recordNewCluster({ name: minor, jars: release }: Release): Promise<void> {
  await using cluster = new Cluster({ KAFKA_VERSION: release });
  await cluster.start(1);
  const target = targetOf({ to: cluster.address(), write: true, timeoutMs: 30_000 });
  // Cold coordinators return other errors.
  await runConformance(target, {
    expectations: (_id, _version, rows) => [{ release, rows }],
    isWanted: (id) => id.startsWith("bytes/"),
  });
  await record(minor, target, (id) => !needsTwoBrokers(id));
  const login = { mechanism: "PLAIN", username: "alice", password: "alice-secret" };
  await record(minor, targetOf({ to: cluster.address("sasl"), write: true, sasl: login }), needsLogin);
  await cluster.start(2);
  await record(minor, target, needsTwoBrokers);
}

if (flags.to) await record(flags.release, targetOf({ to: flags.to, write: true, timeoutMs: 30_000 }), () => true);
else await Promise.all(listReleasesToRecord().map(recordNewCluster));

for (const recording of stored)
  for (const [release, versions] of Object.entries(recording.versions))
    if (!isAskedFor(recording.id) || (flags.to && release !== flags.release))
      addRecording(recording, release, versions);
for (const recording of recordings.values())
  recording.versions = Object.fromEntries(Object.entries(recording.versions).sort());
// Similar responses are next to each other, which makes the package smaller.
const lines = [...recordings.values()]
  .map((recording) => `${JSON.stringify(recording.rows)}\n${JSON.stringify(recording)}`)
  .sort()
  .map((keyed) => keyed.split("\n")[1]);
writeFileSync(FILE, `[\n${lines.join(",\n")}\n]\n`);
if (problems.length > 0) throw new Error(problems.join("\n"));
