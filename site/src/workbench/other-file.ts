import { readFileText } from "./file-text.ts";
import { isKafkaSchema, KAFKA_SCHEMA_ADVICE } from "./kafka-schema.ts";
import type { VerdictText } from "./verdict.ts";

const HEAD_BYTES = 1 << 16;

/** Only their names identify these files. Their bytes could be anything. */
const FILES: readonly (readonly [name: RegExp, title: string])[] = [
  [/\.index$/, "Offset index of a log segment"],
  [/\.timeindex$/, "Time index of a log segment"],
  [/\.txnindex$/, "Index of aborted transactions"],
  [/\.snapshot$/, "Producer snapshot"],
  [/-checkpoint$/, "Checkpoint file of a broker"],
  [/^partition\.metadata$/, "Topic ID of a partition"],
];

/** Identifies a file that has no messages or batches. */
export async function otherFileVerdict(file: File): Promise<VerdictText | undefined> {
  const verdict = brokerFileVerdict(file.name);
  if (verdict) return verdict;
  if (file.size === 0) return { state: "unsure", title: "This file is empty", sentences: [], hasMessage: false };
  if (!(await isKafkaSchemaFile(file))) return undefined;
  return { state: "unsure", title: "Kafka message schema", sentences: [KAFKA_SCHEMA_ADVICE], hasMessage: false };
}

/** Whether a file defines a Kafka message. */
export async function isKafkaSchemaFile(file: File): Promise<boolean> {
  return isKafkaSchema(await readFileText(file.slice(0, HEAD_BYTES)));
}

function brokerFileVerdict(name: string): VerdictText | undefined {
  if (/^\d+-\d+-v\d\.log$/.test(name)) {
    const sentences = ["Its format isn't Kafka's, so kwire doesn't read it. Read the records with a consumer."];
    return { state: "unsure", title: "Log segment of Redpanda", sentences, hasMessage: false };
  }
  const title = FILES.find(([pattern]) => pattern.test(name))?.[1];
  if (title === undefined) return undefined;
  const sentences = [`To read it, run \`kwire log ${name}\`. To see records here, open a \`.log\` file.`];
  return { state: "unsure", title, sentences, hasMessage: false };
}
