import type { DiagnosisReport } from "kafka-wire/internal/diagnosis";
import type { ExchangeRow, SeekableFile } from "kafka-wire/internal/dissect";
import type { Subject } from "kafka-wire/internal/edit";

/** The contents of a capture or a log segment, without their bytes. */
export interface Listing {
  kind: "capture" | "segment";
  /** In the order of the list. */
  entries: Entry[];
  /** Totals for the heading. A fact with an entry selects it. */
  facts: { text: string; entry?: Entry | undefined }[];
  /** Says which parts of the file couldn't be read. */
  warnings: string[];
  /** Accounts for every byte. */
  sum: string;
  /** The diagnosis of a capture. */
  report?: DiagnosisReport;
  /** The TLS connections that weren't read, each with its reason. */
  unreadTls?: string[] | undefined;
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
  /** The text for each column of the list, except for the problems. */
  cells: string[];
  about: string;
  problems: string[];
  /** Whether the problems are only steps of the protocol, or the end of the capture. */
  isNormal?: boolean;
  /** The facts of an exchange, for filters. */
  row?: ExchangeRow;
  /** The index of the message with a problem. */
  faultyMessage?: number | undefined;
  /** The first error code in the response. */
  errorCode?: number | undefined;
}

/** A request, a response or a batch. */
export interface EntryMessage {
  label: string;
  /** Undefined if the API or the version is unknown. */
  subject: Subject | undefined;
  bytes: Uint8Array;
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
