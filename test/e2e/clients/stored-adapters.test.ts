// Users keep the adapter that kwire printed. Only those in JavaScript and Python run here, because they need no build.
import { expect, test, vi } from "vitest";
import { kwire } from "../../cli/run.ts";
import { ADVICE, prepareNode, preparePython, TAP } from "./install.ts";

vi.setConfig({ testTimeout: 5 * 60_000 });

const FOLDER = "test/stored/data/conformance/adapters/549f749";
const CLIENT_CHECKS = "client --only producer/records/plain --only consumer/group/rebalance --only */commit-marker";
const CODEC_CHECKS = "codec --only Metadata/v1/*/plain";

test.each([
  { file: "client/kafkajs.mjs", words: CLIENT_CHECKS, prepare: prepareNode, packages: TAP },
  { file: "client/librdkafka.py", words: CLIENT_CHECKS, prepare: preparePython, packages: TAP },
  { file: "codec/kafkajs.mjs", words: CODEC_CHECKS, prepare: prepareNode, packages: TAP },
  { file: "codec/aiokafka.py", words: CODEC_CHECKS, prepare: preparePython, packages: ADVICE },
])("$file of 549f749 passes unchanged", async ({ file, words, prepare, packages }) => {
  const adapter = await prepare(`${FOLDER}/${file}`, packages);
  const { code, stdout } = await kwire(["test", ...words.split(" "), "--json", "--", ...adapter]);
  expect(code, stdout).toBe(0);
  expect(JSON.parse(stdout).counts.pass).toBeGreaterThan(0);
});
