import type { Subject } from "../../../../src/inspect/edit/index.ts";
import type { ListedRow, Summary } from "../../../../src/traffic/analysis/index.ts";
import type { SeekableFile } from "../../../../src/traffic/dissect/index.ts";
import type { DiagnosisReport } from "../../../../src/troubleshoot/diagnosis/index.ts";
import type { FlowOverview } from "../../../../src/troubleshoot/ledger/index.ts";
import type { Secrets } from "../shown-secrets.ts";

/** The contents of a capture or a log segment, without their bytes. */
export interface Listing {
  kind: "capture" | "segment";
  /** In the order of the list. */
  entries: Entry[];
  /** Totals for the heading. */
  facts: string[];
  /** Says which parts of the file couldn't be read. */
  warnings: string[];
  /** Accounts for every byte. */
  sum: string;
  /** Whether the file or the tap has had more entries than these. */
  isPartial?: boolean;
  /** The diagnosis of a capture. */
  report?: DiagnosisReport;
  /** The totals of a capture. */
  figures?: Figures | undefined;
  /** The TLS connections that weren't read, each with its reason. */
  unreadTls?: string[] | undefined;
  /** Whether TLS was read with the reader's key log. */
  usesKeyLog?: boolean;
}

/** The numbers in the overview of a capture. */
export interface Figures extends FlowOverview, Pick<Summary, "clients"> {
  /** Whether the capture may lack a broker, and so the coordinator of a group. */
  mayLackBrokers?: boolean;
  /** The topics that may have more partitions than the capture shows. */
  partialTopics?: string[];
}

/** An exchange of a capture, or a batch of a segment. */
export interface Entry {
  /** Counts from 1 in reading order, like `kwire capture`. */
  number: number;
  /** The client or producer. */
  lane: string;
  /** The place on the time line: milliseconds in a capture, offsets in a segment. */
  start: number;
  length: number;
  title: string;
  /** What happened in an exchange, or the first records of a batch. */
  summary: string;
  problems: string[];
  /** Whether it has problems that aren't only steps of the protocol, or the end of the capture. */
  hasFailed: boolean;
  /** What the filter searches. See `searchTextOf`. */
  searchText: string;
  /** Whether an exchange has more names than that text. */
  hasMoreText?: boolean;
  /** The facts of an exchange. */
  row?: ListedRow;
  /** The facts of a batch. */
  batch?: BatchFacts;
}

/** What the list shows of a batch. */
export interface BatchFacts {
  position: number;
  count: number;
  time: string;
  offsets: string;
  format: string;
  sizeInBytes: number;
}

/** A request, a response or a batch. */
export interface EntryMessage {
  label: string;
  /** Undefined if the API or the version is unknown. */
  subject: Subject | undefined;
  bytes: Uint8Array;
  secrets?: Secrets;
}

/** A file that is being listed. Its chunks end early when there are enough entries. */
export interface ListingInput extends SeekableFile {
  name: string;
  /** TLS secrets, in the format of a key log. */
  keylog: string | undefined;
  hasEnough: boolean;
  /** Gets each entry, and may keep its messages. */
  found(entry: Entry, messages: EntryMessage[]): void;
}

/** Sums up the entries that were kept. */
export type SumUp = (entries: Entry[]) => Listing;

/** Reads one kind of file. Returns undefined if the file is of another kind. */
export type Source = (reading: ListingInput) => Promise<SumUp | undefined>;
