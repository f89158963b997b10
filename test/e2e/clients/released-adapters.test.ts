// Users keep the adapter that a release printed. Only those in JavaScript and Python run here, because they need no build.
import { join } from "node:path";
import { describe, expect, test, vi } from "vitest";
import { kwire } from "../../cli/run.ts";
import { ROOT } from "../../releases/library.ts";
import { readSuites, writeProject } from "../../releases/release.ts";
import { ADVICE, prepareNode, preparePython, TAP } from "./install.ts";

vi.setConfig({ testTimeout: 5 * 60_000 });

const CLIENT_CHECKS = "--client --only producer/records/plain --only consumer/group/rebalance --only */commit-marker";
const CODEC_CHECKS = "--codec --only Metadata/v1/*/plain";

describe.each(readSuites())("an adapter of release %s passes unchanged", (release, { adapters }) => {
  test.each([
    ["client/kafkajs.mjs", CLIENT_CHECKS, prepareNode, TAP],
    ["client/librdkafka.py", CLIENT_CHECKS, preparePython, TAP],
    ["codec/kafkajs.mjs", CODEC_CHECKS, prepareNode, TAP],
    ["codec/aiokafka.py", CODEC_CHECKS, preparePython, ADVICE],
  ])("%s", async (file, flags, prepare, packages) => {
    const folder = ".cache/released-adapters";
    writeProject(join(ROOT, folder), { [`${release}-${file}`]: adapters[`adapters/${file}`]! });
    const adapter = await prepare(`${folder}/${release}-${file}`, packages);
    const { code, stdout } = await kwire(["conformance", ...flags.split(" "), "--json", "--", ...adapter]);
    expect(code, stdout).toBe(0);
    expect(JSON.parse(stdout).counts.pass).toBeGreaterThan(0);
  });
});
