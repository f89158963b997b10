import type { KwireError } from "../../core/error/index.ts";
import { counted } from "../../core/text/index.ts";
import { type LogFile, RECOVERY_POINTS } from "./log-file.ts";
import type { LogMatcher } from "./log-filter.ts";
import type { RecordDecoder } from "./record-decoder.ts";
import type { SegmentBatch } from "./segment-batch.ts";
import type { SegmentTotals } from "./segment-totals.ts";
import { MAX_TRANSACTIONS } from "./transactions.ts";

/** What reading a file brings. The bytes of a batch are valid until you ask for the next events. */
export type LogEvent = { file: LogFile } & (
  | { kind: "begin"; decoder: RecordDecoder; matcher: LogMatcher }
  | { kind: "batch"; batch: SegmentBatch; bytes: Uint8Array; filterError: KwireError | undefined }
  | { kind: "end"; totals: SegmentTotals }
  | { kind: "entry"; entry: object }
  | { kind: "damage"; error: KwireError; unreadBytes?: number }
  | { kind: "note"; note: LogNote }
);

/** Something that isn't damage, but that you should know, or that couldn't be checked. */
export type LogNote =
  | {
      kind:
        | "gone"
        | "skipped"
        | "remote-index"
        | "unfinished-index"
        | "uncompared-index"
        | "unused-index"
        | "unread-checkpoint"
        | "hidden-values"
        | "many-transactions";
    }
  | { kind: "changed"; error: KwireError }
  | { kind: "unusual-index" | "unknown-record"; offset: bigint }
  | { kind: "missing-folders"; partitions: readonly string[] }
  | ({ kind: "short-partition" } & Shortfall)
  | { kind: "assumed-topic"; topic: string }
  | { kind: "open-transaction"; producerId: bigint; offset: bigint; others: number; isFolder: boolean }
  | { kind: "future-timestamp"; offset: bigint; timestamp: bigint };

/** A partition that ends before its recovery point. Without segments, it has no `endOffset`. */
type Shortfall = { endOffset: bigint | undefined; recoveryPoint: bigint };

const YEAR_MS = 31_556_952_000n;

/** Says where a partition ends, and where it should. */
export function shortfallText({ endOffset, recoveryPoint }: Shortfall): string {
  return `expected the end offset ${recoveryPoint} from ${RECOVERY_POINTS}, got ${endOffset ?? "no segments"}`;
}

/** Returns the sentences for a note. */
export function noteText(note: LogNote): string {
  switch (note.kind) {
    case "gone":
      return "Went away before it was read, as in retention and compaction.";
    case "skipped":
      return "Skipped, because it isn't part of a log. Name it to read it.";
    case "remote-index":
      return "Only its order was checked, because its segment is in tiered storage.";
    case "unfinished-index":
      return "Ends with zeros. That is normal while a broker runs or after a crash, although Kafka's dump tool complains.";
    case "uncompared-index":
      return "Its indexes weren't compared with it after the damage.";
    case "unused-index":
      return "Read from its start, because its offset index is missing or doesn't fit.";
    case "unread-checkpoint":
      return "Can't be read, so kwire may miss lost records at the end of a partition.";
    case "missing-folders": {
      const others = note.partitions.length > 1 ? ` and ${counted(note.partitions.length - 1, "other partition")}` : "";
      return `No folder for \`${note.partitions[0]}\`${others} that this file lists. Records may be missing, unless you copied only some folders, or the broker has just moved or deleted them.`;
    }
    case "short-partition":
      return `Records may be missing: ${shortfallText(note)}. That isn't an error without .kafka_cleanshutdown, because the files of a running broker can be inconsistent. Compare the partition with another replica or a backup.`;
    case "many-transactions":
      return `Only ${MAX_TRANSACTIONS} open transactions were followed. The others have an unknown outcome.`;
    case "hidden-values":
      return "Values in the metadata log that may be secrets are hidden, and aren't searched. To include them, run kwire with --show-secrets.";
    case "changed":
      return `Changed while it was read, so this may not be damage: ${note.error.message}. Check it again.`;
    case "unusual-index":
      return `The entry for offset ${note.offset} doesn't name the end of its batch. Followers, compaction and older brokers write such entries. Kafka's dump tool calls them mismatches.`;
    case "unknown-record":
      return `The record at offset ${note.offset} fits no known schema. For a newer Kafka or a fork, use --add-schemas.`;
    case "assumed-topic":
      return `Decoded as ${note.topic}, because its first record fits that topic.`;
    case "open-transaction": {
      const others = note.others > 0 ? `, and ${counted(note.others, "later one")} too` : "";
      if (!note.isFolder)
        return `The transaction of producer ${note.producerId} from offset ${note.offset} doesn't end in what was read${others && ", like later ones"}. Unless a later segment ends it, consumers with read_committed stop there.`;
      return `Producer ${note.producerId} has a transaction open since offset ${note.offset}${others}. Consumers with read_committed stop there. If it stays open, run this with your broker's ID: kafka-transactions.sh --bootstrap-server HOST:PORT find-hanging --broker-id 1`;
    }
    case "future-timestamp": {
      const year = 1970n + note.timestamp / YEAR_MS;
      const isRecent = (divisor: bigint): boolean => (year - 1970n) / divisor >= 40n && (year - 1970n) / divisor < 100n;
      const unit = isRecent(1000n) ? "microseconds" : isRecent(1_000_000n) && "nanoseconds";
      const time = year > 9999n ? `in the year ${year}` : new Date(Number(note.timestamp)).toJSON();
      return `The timestamp at offset ${note.offset} is ${time}${unit ? `, so it is probably in ${unit}` : ""}. Until then, retention by time keeps this segment and all later ones. Limit timestamps with message.timestamp.after.max.ms.`;
    }
  }
}
