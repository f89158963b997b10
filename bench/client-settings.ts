// Tries settings against the lost and duplicated records that the client checks find, and writes the results for the
// site's page of each library. Each check runs with the shipped adapter, and with a copy that has the setting.
// Needs Python 3. Run: node bench/client-settings.ts
//
// A setting only counts if the check passes three of three runs with it, and fails three of three without it.
import { spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import type { SettingTrial } from "../site/src/clients/results.ts";
import { LIBRARIES } from "../test/e2e/clients/libraries.ts";

const ROOT = join(import.meta.dirname, "..");
const RUN_COUNT = 3;

/** By library: the text of its adapter after which a setting goes, and the settings to try in each check. */
const CANDIDATES: Record<string, { after: string; checks: Record<string, string[]> }> = {
  librdkafka: {
    after: "create(Producer, {**connection,",
    checks: {
      "producer/found/idempotent/first-batch-overtaken": ['"max.in.flight": 1'],
      "producer/found/idempotent/other-partition-rejected": ['"max.in.flight": 1', '"enable.gapless.guarantee": True'],
      "producer/found/transactions/abort-during-retry": ['"max.in.flight": 1', '"enable.gapless.guarantee": True'],
    },
  },
  "kafka-python": {
    after: "KafkaProducer, **connection,",
    checks: {
      "producer/found/idempotent/stored-batch-too-large": ["max_in_flight_requests_per_connection=1", "batch_size=0"],
    },
  },
  kafkajs: {
    after: "const options = { idempotent,",
    checks: {
      "producer/idempotence/one-partition-rejected": ["maxInFlightRequests: 1"],
      "producer/routing/leaders-merge": ["maxInFlightRequests: 1", "retry: { retries: 0 }"],
      "producer/found/idempotent/other-node-slow": ["maxInFlightRequests: 1"],
    },
  },
};

function countResults(wanted: "pass" | "fail", checkId: string, adapter: readonly string[]): number {
  const flags = ["--client", "--suite", "latest", "--only", checkId, "--json"];
  const args = [join(ROOT, "src/cli/main.ts"), "conformance", ...flags, "--", ...adapter];
  return Array.from({ length: RUN_COUNT }, () => {
    const { stdout, stderr } = spawnSync(process.execPath, args, { encoding: "utf8" });
    const report = JSON.parse(stdout || "{}");
    if (report.error !== null) throw new Error(`${checkId}: ${stderr}`);
    return report.checks[0].result;
  }).filter((result) => result === wanted).length;
}

/** Copies an adapter whose command ends with its source file, and returns the command of the copy. */
function addSetting(adapter: readonly string[], after: string, setting: string): string[] {
  const path = adapter.at(-1)!;
  const source = readFileSync(path, "utf8");
  if (!source.includes(after)) throw new Error(`${path}: expected the text ${after}`);
  const copy = join(dirname(path), `changed-${basename(path)}`);
  writeFileSync(copy, source.replace(after, `${after} ${setting},`));
  return adapter.with(-1, copy);
}

const trials: SettingTrial[] = [];
for (const [name, { after, checks }] of Object.entries(CANDIDATES)) {
  const { version, prepare } = LIBRARIES.find((library) => library.name === name)!;
  const adapter = await prepare();
  for (const [checkId, settings] of Object.entries(checks)) {
    const failuresWithout = countResults("fail", checkId, adapter);
    for (const setting of settings) {
      const passesWith = countResults("pass", checkId, addSetting(adapter, after, setting));
      trials.push({
        library: `${name} ${version}`,
        checkId,
        setting,
        runCount: RUN_COUNT,
        passesWith,
        failuresWithout,
      });
      console.log(JSON.stringify(trials.at(-1)));
    }
  }
}
writeFileSync(join(ROOT, "site/src/clients/settings.json"), `${JSON.stringify(trials, null, 2)}\n`);
