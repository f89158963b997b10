// What a script gets from the commands: exit codes, bytes, and the rows that a filter selects.
// To rewrite the golden file: npm test -- test/cli/script-results.test.ts --update
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { startTap } from "../../src/public/live.ts";
import { startExample } from "../live/client/brokers.ts";
import { runLine } from "./run-line.ts";

const DATA = "test/cli/data/results";
const REQUEST = "0000000e0012000000000001000464656d6f";
const VOTE = '"message":"VoteRequest","version":2,"body":{"voterId":3}';
const CAPTURE = "kwire capture examples/broker.pcap.gz";
const LATE = "kwire capture test/troubleshoot/diagnosis/data/consumer-lag-java-late.pcap.gz";
const TLS = "test/traffic/tls/data";
const SEGMENT = "examples/kafka-logs/java-txn-0/00000000000000000002.log";

// In a zone other than UTC, a filter that took a time as local would select other rows.
beforeAll(() => void vi.stubEnv("TZ", "Europe/Berlin"));
afterAll(() => void vi.unstubAllEnvs());

test.each([
  ["kwire no-such-command", 2],
  ["kwire show Metdata 12", 1],
  ["kwire show Vote 99", 1],
  ["kwire errors 9999", 1],
  ["kwire gotchas no-such-gotcha", 1],
  ["kwire encode Vote 2 --set voterId=abc", 1],
  ["kwire encode Vote 2 --set voterID=3", 1],
  [`echo '{${VOTE},"note":"from staging"}' | kwire encode`, 0],
  [`kwire decode ${REQUEST.slice(0, -4)}`, 1],
  [`kwire decode ${REQUEST}ff`, 1],
  ["kwire decode 00000000000100066f726465727300000002000000000000000100000000", 1],
  [`${CAPTURE} --api NoSuchApi`, 1],
  [`${CAPTURE} --tree 9999`, 1],
  [`${CAPTURE} --upgrade-to 4.0`, 1],
  [`${CAPTURE} --upgrade-to 4.4`, 0],
  [`kwire capture ${DATA}/truncated.pcap.gz --tree 3`, 0],
  ["kwire capture test/traffic/dissect/data/raw-unknown.pcap.gz --ndjson", 1],
  ["kwire capture no-such.pcap", 1],
  [`kwire capture ${SEGMENT}`, 1],
  [LATE, 0],
  ["kwire log examples/kafka-logs --deep", 0],
  ["kwire log examples/broker.pcap.gz", 1],
])("%s exits with %i", async (line, code) => {
  expect((await runLine(line)).code).toBe(code);
});

test("each table has its rows and its exit code", async () => {
  const lines = [
    CAPTURE,
    `${CAPTURE} --errors`,
    `${CAPTURE} --api Produce --api EndTxn`,
    `${CAPTURE} --api 1 --slow 100`,
    `${CAPTURE} --client-id java-admin`,
    `${CAPTURE} --topic java-txn`,
    `${CAPTURE} --topic no-such-topic`,
    `${CAPTURE} --group java-txn-read`,
    `${CAPTURE} --address :19092`,
    `${CAPTURE} --since 21:32:17 --until 21:32:19`,
    `${CAPTURE} --contains 1 --describe`,
    `${LATE} --errors`,
    "kwire capture examples/orders.pcap.gz --key k1 --describe",
    "kwire capture test/traffic/dissect/data/kafkajs-group.pcap.gz --topic kafkajs-group",
    "kwire capture test/troubleshoot/diagnosis/data/unknown-topic-franz.pcap.gz --errors",
    `kwire capture ${TLS}/tls13-kcat-broker-keys.pcap.gz`,
    `kwire capture ${TLS}/handshake-ends.pcap.gz --keylog ${TLS}/handshake-ends.keylog`,
    `kwire capture ${DATA}/tap-faults.pcapng.gz --errors`,
    `kwire capture ${DATA}/tap-faults.pcapng.gz --any-error`,
    `${CAPTURE} --any-error`,
    `kwire log ${SEGMENT}`,
    "kwire log test/traffic/log/data/damaged-microseconds/00000000000000000000.log",
  ];
  const entries: string[] = [];
  for (const line of lines) {
    const { stdout, code } = await runLine(line);
    const rows = stdout.match(/^ *\d+(?= )/gm)?.map(Number) ?? ["none"];
    entries.push(`$ ${line}\nrows ${rows.join(" ")}\nexit code ${code}\n`);
  }
  await expect(entries.join("\n")).toMatchFileSnapshot("golden/selected-rows.txt");
});

test("send fails if the broker closes the connection, and compat connects again", async () => {
  using broker = await startExample();
  await using tap = await startTap({ to: broker.to });
  const fault = tap.faults.add("Metadata disconnect times=2");
  expect((await runLine(`kwire send Metadata 9 --to ${tap.address}`)).code).toBe(1);
  expect((await runLine(`kwire compat --to ${tap.address}`)).code).toBe(0);
  expect(fault.hits).toBe(2);
});
