import { expect, onTestFinished, test } from "vitest";
import { OFFERED_VERSIONS } from "../../../src/conformance/cluster/bodies.ts";
import { ScriptedCluster, serveCluster } from "../../../src/conformance/cluster/index.ts";
import { loadCodecs } from "../../../src/core/compression/index.ts";
import { kwire } from "../../cli/run.ts";

/** The cluster has no patterns, and nothing in it expires. `comparison/known-differences.ts` says why. */
const DELIBERATE_FAILURES = [
  "clients-pattern/assignment",
  "transaction-timeout/aborted",
  "session-timeout/removed",
  "session-timeout-static/removed",
  "session-timeout-rebalance/others-rejoin",
  "sync-timeout/removed",
  "release-timeout/removed",
];

test("the scripted cluster responds like Kafka in each API that it offers", { timeout: 180_000 }, async () => {
  await loadCodecs();
  const bugs: Error[] = [];
  const cluster = new ScriptedCluster({ createsTopics: true, namesLeaders: true });
  const server = await serveCluster(cluster, { onCall() {}, onError: (error) => bugs.push(error) });
  onTestFinished(server.close);

  const { stdout, code } = await kwire([
    "conformance",
    server.bootstrap,
    "--suite",
    "latest",
    "--allow-changes",
    // The cluster has no CreateTopics.
    "--skip",
    "uses/*/topics",
    "--timeout",
    "5s",
    "--json",
  ]);
  const checks: { id: string; result: string }[] = JSON.parse(stdout).checks;
  expect(checks.filter(({ result }) => result === "fail").map(({ id }) => id)).toEqual(
    DELIBERATE_FAILURES.map((id) => `behaviour/${id}`),
  );
  expect(checks.filter(({ result }) => result === "skipped")).toMatchObject([
    ...["java", "librdkafka", "kafkajs", "franz-go"].map((client) => ({ id: `uses/${client}/topics` })),
    { id: "behaviour/transaction-timeout/late-write" },
    { id: "behaviour/transaction-timeout/late-commit" },
  ]);
  const passedApis = checks.filter(({ result }) => result === "pass").map(({ id }) => /^bytes\/(\w+)/.exec(id)?.[1]);
  expect(passedApis).toEqual(expect.arrayContaining(Object.keys(OFFERED_VERSIONS)));
  expect([bugs, code]).toEqual([[], 3]);
});
