import type { VerdictText } from "./verdict.ts";

/** Only their names identify these files. Their bytes could be anything. */
const FILES: readonly (readonly [name: RegExp, title: string])[] = [
  [/\.index$/, "Offset index of a log segment"],
  [/\.timeindex$/, "Time index of a log segment"],
  [/\.txnindex$/, "Index of aborted transactions"],
  [/\.snapshot$/, "Producer snapshot"],
  [/-checkpoint$/, "Checkpoint file of a broker"],
];

/** Identifies a file in a broker's data folder that has no messages or batches. */
export function brokerFileVerdict(name: string): VerdictText | undefined {
  if (/^\d+-\d+-v\d\.log$/.test(name)) {
    const sentences = ["Its format isn't Kafka's, so kwire doesn't read it. Read the records with a consumer."];
    return { state: "unsure", title: "Log segment of Redpanda", sentences, hasMessage: false };
  }
  const title = FILES.find(([pattern]) => pattern.test(name))?.[1];
  if (title === undefined) return undefined;
  const sentences = [`To read it, run \`kwire log ${name}\`. To see records here, open a \`.log\` file.`];
  return { state: "unsure", title, sentences, hasMessage: false };
}
