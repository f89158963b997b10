// To rewrite the golden files: npm test -- test/cli/diagnose-results.test.ts --update
// Then check each changed number against `kwire capture FILE --ndjson`.
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { startTap } from "../../src/public/live.ts";
import { startExample } from "../live/client/brokers.ts";
import { kwire } from "./run.ts";
import { formatTranscript, runLine } from "./run-line.ts";

const DATA = "test/cli/data/results";
const DIAGNOSIS = "test/troubleshoot/diagnosis";
const TLS = "test/traffic/tls/data";
const DUPLICATES = `${DIAGNOSIS}/advice/duplicates-with-one-ack.pcapng.gz`;
const QUIET = `${DIAGNOSIS}/data/healthy-quiet.pcap.gz`;
const SCENES = `${DIAGNOSIS}/cluster/scenes.pcapng.gz`;

// In a zone other than UTC, a local time would show.
beforeAll(() => void vi.stubEnv("TZ", "Europe/Berlin"));
afterAll(() => void vi.unstubAllEnvs());

test.each([
  ["bad-record", `${DIAGNOSIS}/checks/data/bad-record-17.pcapng.gz`],
  ["cluster", SCENES],
  ["cluster-one-group", `${SCENES} --group slow-classic`],
  ["cluster-stuck-group", "examples/stuck-group.pcap.gz"],
  ["one-client", `${DIAGNOSIS}/data/consumer-lag-java-late.pcap.gz --client-id stats`],
  ["other-schemas", `test/traffic/dissect/data/kafkajs-group.pcap.gz --schemas ${DATA}/fork`],
  ["still-down", `${DIAGNOSIS}/checks/data/still-down.pcap.gz`],
  ["tap-faults", `${DATA}/tap-faults.pcapng.gz`],
  ["tls-refused", `${TLS}/handshake-ends.pcap.gz --keylog ${TLS}/handshake-ends.keylog`],
  ["tls-without-keys", `${TLS}/tls13-kcat-broker-keys.pcap.gz`],
  ["unknown-topic-filter", `${DUPLICATES} --topic ordrs`],
])("golden/diagnose/%s.txt has the JSON and the exit code of its command", async (name, args) => {
  const line = `kwire diagnose ${args} --json`;
  await expect(formatTranscript(line, await runLine(line))).toMatchFileSnapshot(`golden/diagnose/${name}.txt`);
});

// The findings of the captures in `data/` and `advice/` are in `test/troubleshoot/diagnosis/golden/`.
test.each([
  [QUIET, 0],
  [`${DIAGNOSIS}/data/auth-failed-franz.pcap.gz`, 3],
  [`${DIAGNOSIS}/data/consumer-lag-java-late.pcap.gz`, 3],
  [`${DIAGNOSIS}/data/damaged-batch-java.pcap.gz`, 3],
  [`${DIAGNOSIS}/data/duplicates-franz.pcap.gz`, 3],
  [`${DIAGNOSIS}/data/tls-mismatch-kcat.pcap.gz`, 3],
  [`${DIAGNOSIS}/data/unknown-topic-franz.pcap.gz`, 3],
  [DUPLICATES, 3],
  [`${DIAGNOSIS}/checks/data/new-ids.pcapng.gz`, 3],
  [`${DIAGNOSIS}/checks/data/transaction.pcap.gz`, 3],
  [`${DIAGNOSIS}/checks/data/two-members.pcapng.gz`, 3],
  [`${DATA}/probe-partition-error.pcapng.gz`, 3],
  [`${DATA}/wrong-checksum.pcap.gz`, 1],
])("the diagnosis of %s exits with %i", async (file, code) => {
  expect((await kwire(["diagnose", file])).code).toBe(code);
});

test.each([
  [DUPLICATES, "--topic orders"],
  [QUIET, "--errors"],
])("the diagnosis of %s is the same with %s", async (file, filter) => {
  const whole = await runLine(`kwire diagnose ${file} --json`);
  const filtered = await runLine(`kwire diagnose ${file} ${filter} --json`);
  expect(whole.stdout).toContain('"findings"');
  expect([filtered.code, filtered.stdout]).toEqual([whole.code, whole.stdout]);
});

test.each(["spring.yml", "librdkafka-alias.conf"])("a wrong setting in %s exits with 3", async (file) => {
  using broker = await startExample();
  const { code } = await runLine(`kwire diagnose --config ${DATA}/${file} --to ${broker.to} --for 0`);
  expect(code).toBe(3);
});

test("one closed connection isn't a problem of the cluster", async () => {
  using broker = await startExample();
  await using tap = await startTap({ to: broker.to });
  const fault = tap.faults.add("Metadata disconnect skip=1 times=1");
  const { code } = await runLine(`kwire diagnose --to ${tap.address} --for 0`);
  expect([code, fault.hits]).toEqual([0, 1]);
});
