// A sample of the cuts of each recording. For others: KWIRE_FUZZ_SEED=1 npm test -- test/troubleshoot/diagnosis/cuts.test.ts
// For all: npm run bench -- cuts

import { expect, test } from "vitest";
import { sample } from "../../long.ts";
import { randomOf, SEED } from "../../random.ts";
import { CutRecording, FEW_LOST, FILES, LATE } from "./cuts.ts";
import { isLarge, read } from "./recorded.ts";

test.for(sample(FILES, FILES.length / 3))("cuts of %s get no wrong problem", { timeout: 60_000 }, async (file) => {
  const recording = await CutRecording.open(file);
  const random = randomOf(SEED + read(file).length);
  const chosen = recording
    .cuts(SEED % 1000)
    .map((cut) => ({ cut, rank: random() }))
    .sort((a, b) => a.rank - b.rank)
    .slice(0, isLarge(file) ? 1 : 3);
  for (const { cut } of chosen)
    expect(
      (await recording.try(cut)).wrong.map(({ summary }) => summary),
      cut.title,
    ).toEqual([]);
});

test.for([
  ["sink-rewinds-connect", LATE],
  ["stuck-consumer-kafkajs", LATE],
  ["consumer-lag-franz", LATE],
  ["open-transaction-franz", LATE],
  ["no-commits-sarama", FEW_LOST],
  ["commit-one-short-kafka-python", FEW_LOST],
  ["added-partitions-kafka-go", FEW_LOST],
  ["login-expired-kafka-go", FEW_LOST],
  ["old-timestamps-sarama", FEW_LOST],
  ["acks-0-java", FEW_LOST],
])("%s keeps its problem, %s", async ([name, title]) => {
  const recording = await CutRecording.open(`${name}.pcap.gz`);
  const { findings, lost } = await recording.try(recording.cuts(1).find((cut) => cut.title === title)!);
  expect([recording.problems.length > 0, lost], findings.map(({ summary }) => summary).join("\n")).toEqual([true, []]);
});
