// Users keep the adapter that a release printed. Only those in JavaScript and Python run here, because they need no build.
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import { kwire } from "../../cli/run.ts";
import { ROOT } from "../../releases/library.ts";
import { dropRepeats, readSuites, writeProject } from "../../releases/release.ts";
import { ADVICE, prepareNode, preparePython, TAP } from "./install.ts";

vi.setConfig({ testTimeout: 5 * 60_000 });

const CLIENT_CHECKS = "--client --only producer/records/plain --only consumer/group/rebalance --only */commit-marker";
const CODEC_CHECKS = "--codec --only Metadata/v1/*/plain";

const ADAPTERS = [
  { file: "client/kafkajs.mjs", flags: CLIENT_CHECKS, prepare: prepareNode, packages: TAP },
  { file: "client/librdkafka.py", flags: CLIENT_CHECKS, prepare: preparePython, packages: TAP },
  { file: "codec/kafkajs.mjs", flags: CODEC_CHECKS, prepare: prepareNode, packages: TAP },
  { file: "codec/aiokafka.py", flags: CODEC_CHECKS, prepare: preparePython, packages: ADVICE },
];

const released = readSuites().flatMap(([release, { adapters }]) =>
  ADAPTERS.map((adapter) => ({ ...adapter, release, source: adapters[`adapters/${adapter.file}`]! })),
);

test.each(dropRepeats(released))("$file of release $release passes unchanged", async (entry) => {
  const { release, file, source, flags, prepare, packages } = entry;
  const folder = ".cache/released-adapters";
  writeProject(join(ROOT, folder), { [`${release}-${file}`]: source });
  const adapter = await prepare(`${folder}/${release}-${file}`, packages);
  const { code, stdout } = await kwire(["conformance", ...flags.split(" "), "--json", "--", ...adapter]);
  expect(code, stdout).toBe(0);
  expect(JSON.parse(stdout).counts.pass).toBeGreaterThan(0);
});
