import { expect, onTestFinished } from "vitest";
import { OFFERED_VERSIONS } from "../../../src/conformance/cluster/bodies.ts";
import { ScriptedCluster, serveCluster } from "../../../src/conformance/cluster/index.ts";
import { loadCodecs } from "../../../src/core/compression/index.ts";
import { kwire } from "../../cli/run.ts";
import { longTest } from "../../long.ts";
import { UNSCRIPTED_CHECKS, UNSCRIPTED_USES } from "./unscripted-checks.ts";

longTest("the scripted cluster responds like Kafka in each API that it offers", { timeout: 180_000 }, async () => {
  await loadCodecs();
  const bugs: Error[] = [];
  const cluster = new ScriptedCluster({ createsTopics: true, hasCreateTopics: true, namesLeaders: true });
  const server = await serveCluster(cluster, { onCall() {}, onError: (error) => bugs.push(error) });
  onTestFinished(server.close);

  const { stdout, code } = await kwire([
    "test",
    "broker",
    server.bootstrap,
    "--allow-changes",
    "--timeout",
    "5s",
    "--skip",
    [...UNSCRIPTED_CHECKS, ...UNSCRIPTED_USES].join(","),
    "--json",
  ]);
  const checks: { id: string; result: string; reason?: string }[] = JSON.parse(stdout).checks;
  expect(checks.filter(({ result }) => result === "fail")).toEqual([]);
  const skipped = checks.filter(({ result, reason }) => result === "skipped" && !reason!.endsWith("INVALID_CONFIG"));
  expect(skipped.filter(({ reason }) => reason !== "left out with --skip")).toEqual([]);
  const passedApis = checks.filter(({ result }) => result === "pass").map(({ id }) => /^bytes\/(\w+)/.exec(id)?.[1]);
  expect(passedApis).toEqual(expect.arrayContaining(Object.keys(OFFERED_VERSIONS)));
  // It refuses settings for a topic, so the checks that need them have no result.
  expect([bugs, code]).toEqual([[], 1]);
});
