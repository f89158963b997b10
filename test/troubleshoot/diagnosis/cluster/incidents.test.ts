// The files in data/ were recorded with real brokers and clients.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { diagnose } from "../../../../src/troubleshoot/diagnosis/index.ts";

const read = async (file: string) => (await diagnose(readFileSync(join(import.meta.dirname, "data", file)))).findings;

test.for<[file: string, problems: string[], text: RegExp]>([
  ["added-partitions.pcapng.gz", ["unread-records"], /`grown-1`.*Restart/],
  ["empty-assignment.pcapng.gz", ["unread-records"], /As a result: .* has no partitions/],
  ["shared-group-id.pcapng.gz", ["mixed-subscriptions"], /doesn't subscribe to.*No member is assigned.*`orders-/],
  [
    "offsets-min-isr.pcapng.gz",
    ["not-enough-replicas"],
    /As a result: Group `readers`.*name __consumer_offsets.*name events/,
  ],
  ["commits-by-count.pcapng.gz", [], /or commits rarely.*at least 50 records/],
  ["new-schema.pcapng.gz", ["stuck-consumer"], /schema 8.*Don't skip.*"commands":\[\]/],
  [
    "no-coordinator-capture.pcap.gz",
    ["persistent-error"],
    /__consumer_offsets.*kwire diagnose .* --group stream-group/,
  ],
  ["advertised-address.pcap.gz", ["advertised-address"], /127\.0\.0\.1:21515/],
  ["group-leaves.pcapng.gz", ["no-members"], /Nothing was committed for 33 s/],
  ["group-sticks.pcapng.gz", [], /is stuck, or commits rarely.*may have paused/],
  ["group-slows.pcapng.gz", ["consumer-lag"], /`d-lag-mid` falls behind/],
  ["transaction-opens.pcapng.gz", ["open-transaction"], /open for 36 s/],
  ["broker-dies.pcapng.gz", ["broker-unreachable"], /Broker 1 .* has stopped accepting connections/],
  ["only-broker-freezes.pcapng.gz", ["broker-stalled"], /Broker 1 .* didn't respond/],
])("%s has the problems %j", async ([file, problems, text]) => {
  const findings = await read(file);
  expect(findings.filter(({ severity }) => severity === "problem").map(({ id }) => id)).toEqual(problems);
  expect(JSON.stringify(findings[0])).toMatch(text);
});

test("a recording whose last sample doesn't ask each broker blames none of them", async () => {
  expect(await read("follower-freezes.pcapng.gz")).toEqual([]);
});
