import { readFileSync } from "node:fs";
import { expect, onTestFinished, test, vi } from "vitest";
import { FindingView } from "../../../src/cli/commands/tap/finding-view.ts";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { openSource } from "../../../src/traffic/analysis/index.ts";
import { CaptureFiles, TopicNames } from "../../../src/traffic/dissect/index.ts";
import { diagnose, type ShownFinding } from "../../../src/troubleshoot/diagnosis/index.ts";
import { Ledger } from "../../../src/troubleshoot/ledger/index.ts";

/** Recordings of `kwire tap --write` in front of Kafka 4.4.0. */
const recorded = (name: string) => readFileSync(new URL(`data/${name}.pcapng.gz`, import.meta.url));

/** Shows a recording to the live view, which checks it after each Metadata exchange. */
async function replay(path: string): Promise<{ printed: ShownFinding[]; found: ShownFinding[] }> {
  const file = await openSource(readFileSync(path));
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  onTestFinished(() => void vi.useRealTimers());
  const [printed, found]: [ShownFinding[], ShownFinding[]] = [[], []];
  const names = new TopicNames();
  const ledger = new Ledger(defaultCatalog(), names);
  const view = new FindingView(ledger, (finding) => printed.push(finding));
  const traffic = new CaptureFiles([file], {
    catalog: defaultCatalog(),
    names,
    findsNames: false,
    onError: (error) => expect.fail(error.message),
    onEvent(event) {
      ledger.add(event);
      view.add();
      if (event.kind !== "exchange" || event.exchange.apiName !== "Metadata") return;
      vi.runOnlyPendingTimers();
      found.push(...view.report.findings);
    },
  });
  for await (const _ of traffic.read());
  return { printed, found };
}

test("a new Streams application gets no live note about its repartition topic", async () => {
  const { printed, found } = await replay("test/troubleshoot/diagnosis/data/streams-first-start-tap.pcapng.gz");
  expect(found.map(({ summary }) => summary)).toContainEqual(expect.stringMatching(/-repartition` doesn't exist/));
  expect(printed.map(({ summary }) => summary)).toEqual([]);
});

test("a topic that stays unknown is printed once, before the tap ends", async () => {
  const { printed } = await replay("test/troubleshoot/diagnosis/data/unknown-topic-franz.pcap.gz");
  expect(printed.map(({ id, severity }) => [id, severity])).toEqual([["unknown-topic", "problem"]]);
});

// The rule `address=:22839 disconnect` was there for 20 s, while one consumer was reading.
test.each(["outage-java", "outage-kcat"])("an outage that has ended leaves a note in %s", async (name) => {
  const { findings } = await diagnose(recorded(name));
  expect(findings.filter(({ severity }) => severity === "problem")).toEqual([]);
  expect(findings[0]).toMatchObject({ id: "broker-outage", subjects: ["127.0.0.1:22839"] });
  expect(findings[0]!.summary).toMatch(/unavailable for 2\d s$/);
});

// With `Produce disconnect after times=1`, kafkajs sent 5 records in one request or in five. kcat then got 10 or 6.
test.each([
  ["first-batch-twice", "5 records"],
  ["first-record-twice", "1 record"],
])("the retry of a producer's first request is a duplicate in %s", async (name, records) => {
  const { findings } = await diagnose(recorded(name));
  expect(findings).toMatchObject([{ id: "duplicates", severity: "problem" }]);
  expect(findings[0]!.summary).toContain(`wrote ${records} to`);
});

// A mock that checks no CRC stored the batch of `Produce wrong-crc times=1`, and kcat then fetched it.
test("a batch that the tap has spoiled is no damage when a broker returns it", async () => {
  expect((await diagnose(recorded("spoiled-write-stored"))).findings).toEqual([]);
});

// kcat read one record from the guide's mock, under `Fetch wrong-crc times=1`.
test("a response that the tap has spoiled is no damage", async () => {
  expect((await diagnose(recorded("spoiled-fetch"))).findings).toEqual([]);
});
