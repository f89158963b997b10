import { readBatches } from "../../../../src/core/records/index.ts";

/** The numbers that are the same in each run, with short labels. */
const LABELS: Readonly<Record<string, string>> = {
  baseOffset: "at",
  offset: "at",
  committedOffset: "at",
  endOffset: "end",
  highWatermark: "end",
  lastStableOffset: "stable",
  firstOffset: "aborted",
  producerEpoch: "epoch",
  memberEpoch: "epoch",
  generationId: "generation",
};

/** Reduces a response to its error codes, or else its offsets, epochs and sizes: `error=42`, `at=2`, `ok`. */
export function summarize(api: string, response: object, topic: string): string {
  if (Object.keys(response).length === 0) return "no response";
  if (api !== "Metadata") return listFacts(response).join(" ") || "ok";
  // A real cluster also has the topics of other trials.
  const { topics } = response as { topics: { name: string | null; errorCode: number }[] };
  if (topics.some(({ name, errorCode }) => name === topic && !errorCode)) return "described";
  return listFacts(topics).join(" ") || "ok";
}

function listFacts(struct: object): string[] {
  const { errorCode, partitionErrorCode } = struct as Record<string, number>;
  if (errorCode || partitionErrorCode) return [`error=${errorCode || partitionErrorCode}`];
  return Object.entries(struct).flatMap(([key, value]): string[] => {
    if (value === null || value === -1n) return [];
    if (key === "records") return [`batches=${readBatches(value).batches.length}`];
    if (key === "assignment") return [`assigned=${(value.topicPartitions ?? value).length}`];
    if (key === "sessionId") return value === 0 ? [] : ["session"];
    if (key in LABELS) return [`${LABELS[key]}=${value}`];
    return typeof value === "object" ? listFacts(value) : [];
  });
}
