import type { RecordContent } from "../../core/payload/index.ts";

/** Something that happened to a record, or that hadn't happened when the capture ended. */
export interface StoryStep {
  /** In microseconds since 1970. Undefined for what didn't happen. */
  time: number | undefined;
  kind:
    | "sent"
    | "confirmed"
    | "rejected"
    | "unconfirmed"
    | "transaction"
    | "lost"
    | "copied"
    | "fetched"
    | "dropped"
    | "acknowledged"
    | "renewed"
    | "refused"
    | "committed"
    | "not-fetched"
    | "not-committed";
  tone: "ok" | "problem" | "unknown";
  /** A sentence. Names from the traffic are in backticks. */
  text: string;
  /** The number of the exchange that shows it. */
  exchange: number | undefined;
  /** The offset that it is about. */
  offset?: number | undefined;
  clientId?: string | undefined;
  group?: string | undefined;
}

/** One record, with all tries to write it and all fetches of it. It is plain data. */
export interface RecordStory extends RecordContent {
  /** The name, or the ID if no name is known. */
  topic: string;
  partition: number;
  /** Empty if the capture doesn't show where it was written. A duplicate has several. */
  offsets: number[];
  /** When the capture first has it, in microseconds since 1970. */
  time: number;
  /** The record's own timestamp, in ms since 1970. -1 if it has none. */
  timestamp: number;
  /** What became of it, in a sentence or two. */
  verdict: string;
  /** In the order of time. Those without a time come last. */
  steps: StoryStep[];
}

/** Sorts stories in the order in which the capture has their records. */
export function inCaptureOrder(a: RecordStory, b: RecordStory): number {
  return a.time - b.time || a.partition - b.partition || (a.offsets[0] ?? 0) - (b.offsets[0] ?? 0);
}
