// Traffic doesn't show which record fails, so kwire never fills in the offset of a skip.
import { globSync } from "node:fs";
import { basename } from "node:path";
import { expect, test } from "vitest";
import { diagnose } from "../../../src/public/traffic.ts";
import { kwire } from "../../cli/run.ts";
import { longTest } from "../../long.ts";

const WARNING = "also drops the earlier records that aren't committed";

longTest("of all captures, only a reset that skips no record has a number", async () => {
  const withNumber: string[] = [];
  const withoutWarning: string[] = [];
  for (const file of globSync("{test/troubleshoot,site/src/troubleshoot,examples}/**/*.pcap{,ng}{,.gz}").sort())
    for (const { id, fix, commands = [] } of (await diagnose(file)).findings) {
      if (commands.some((command) => /--to-offset \d/.test(command))) withNumber.push(`${basename(file)}: ${id}`);
      const offersSkip = id === "stuck-consumer" && commands.some((command) => command.includes("--to-offset OFFSET"));
      if (offersSkip && !fix.includes(WARNING)) withoutWarning.push(file);
    }
  // The first passes offsets without a record, and the second goes back.
  expect(withNumber).toEqual(["compacted-tail.pcap.gz: stuck-consumer", "topic-wiped-java.pcap.gz: offset-reset"]);
  expect(withoutWarning).toEqual([]);
});

test.each([
  "org.apache.kafka.common.errors.RecordDeserializationException: Error deserializing VALUE for partition orders-0 at offset 37. If needed, please seek past the record to continue consumption.",
  '{"level":"ERROR","logger":"kafkajs","message":"[Runner] Error when calling eachMessage","topic":"orders","partition":0,"offset":"37"}',
  "stuck-consumer",
])("explain leaves the offset open, and warns: %s", async (text) => {
  const { stdout } = await kwire(["explain", "--json", text]);
  expect(stdout).toContain("--to-offset OFFSET");
  expect(stdout).toContain(WARNING);
});
