import { isTemporary, type LogKind, mayHaveBatches, parseLogName } from "../../../src/traffic/log/index.ts";
import { readFileText } from "./file-text.ts";
import { isKafkaSchema, KAFKA_SCHEMA_ADVICE } from "./kafka-schema.ts";
import type { VerdictText } from "./verdict.ts";

const HEAD_BYTES = 1 << 16;

/** Only their names identify these files. Their bytes could be anything. */
const TITLES: Record<Exclude<LogKind, "segment" | "snapshot">, string> = {
  index: "Offset index of a log segment",
  timeindex: "Time index of a log segment",
  txnindex: "Index of aborted transactions",
  producers: "Producer snapshot",
  epochs: "Leader epochs of a partition",
  offsets: "Checkpoint file of a broker",
  node: "Cluster ID and node ID of a broker",
  topic: "Topic ID of a partition",
  quorum: "State of a KRaft quorum",
  shutdown: "Marker of a clean shutdown",
};

/**
 * Returns the files that `kwire log` wouldn't leave out of a folder, or else all. Segments come first, then KRaft snapshots.
 * @throws KwireError `file` for a segment of Redpanda
 */
export function preferredFiles(files: readonly File[]): File[] {
  const lasting = files.filter(({ name }) => !isTemporary(name));
  const all = lasting.length > 0 ? lasting : files;
  const ofKind = (kind: LogKind): File[] =>
    all.filter(({ name }) => parseLogName(name).kind === kind).sort((a, b) => (a.name < b.name ? -1 : 1));
  return [...new Set([...ofKind("segment"), ...ofKind("snapshot"), ...all])];
}

/**
 * Identifies a file that has no messages or batches.
 * @throws KwireError `file` for a segment of Redpanda
 */
export async function otherFileVerdict(file: File): Promise<VerdictText | undefined> {
  const { kind } = parseLogName(file.name);
  const sentences = [`To read it, run \`kwire log ${file.name}\`. To see records here, open a \`.log\` file.`];
  if (!mayHaveBatches(kind)) return { state: "unsure", title: TITLES[kind], sentences, hasMessage: false };
  if (file.size === 0) return { state: "unsure", title: "This file is empty", sentences: [], hasMessage: false };
  if (!(await isKafkaSchemaFile(file))) return undefined;
  return { state: "unsure", title: "Kafka message schema", sentences: [KAFKA_SCHEMA_ADVICE], hasMessage: false };
}

/** Whether a file defines a Kafka message. */
export async function isKafkaSchemaFile(file: File): Promise<boolean> {
  return isKafkaSchema(await readFileText(file.slice(0, HEAD_BYTES)));
}
