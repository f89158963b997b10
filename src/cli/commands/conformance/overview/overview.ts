import type { BasicResult, Reported } from "../../../../conformance/shared/index.ts";

/** One thing to fix. */
export interface OverviewEntry {
  /** One sentence. */
  title: string;
  explanation: string;
  /** The check that shows it best, and the command that runs that check again. */
  example: { id: string; command: string | undefined };
  /** The checks that it fails, or makes unclear. */
  checks: readonly BasicResult[];
  blockedCount?: number;
  /** A sentence on how to do without the feature. */
  declining?: string | undefined;
  formatDetails(): string;
}

/** A result's place in the table. */
export interface PlacedCheck {
  row: string;
  column: string;
  check: Reported<BasicResult>;
  /** Whether it has its cell to itself, in any run. Such a note means that the result is unclear. */
  isAlone?: boolean;
}

/** What is left once a broker's author has fixed all numbered entries. */
export interface FinishLine {
  /** They get no numbers. */
  differences: OverviewEntry[];
  /** Follows the subject. */
  answer: string;
  /** What a run with only differences doesn't prove. */
  limits?: string;
  /** Paragraphs on the broker's settings that keep kwire from judging checks. */
  settings?: string[];
  /** A sentence that names the common APIs which the broker lacks. */
  missingApis?: string | undefined;
  /** The command that writes a baseline, if that is the next step. */
  baselineCommand?: string;
}

/** What `kwire test` says of a broker, a client or a codec. */
export interface Overview {
  /** Begins the first sentence. */
  subject: string;
  /** Comes before the result. */
  opening?: string | undefined;
  /** How many checks of the baseline no longer pass. Those that couldn't run have no entry. */
  lostCount?: number;
  /** Whether faults that have no entry kept checks from running. */
  hasGaps?: boolean;
  table: PlacedCheck[];
  caption?: string | undefined;
  /** A result that the table has no place for. */
  belowTable?: string | undefined;
  /** The worst comes first. */
  entries: OverviewEntry[];
  /** Only a broker has one. Its `entries` are then those that you must fix. */
  finishLine?: FinishLine;
  /** Sentences that limit what the result means. */
  caveats: string[];
  /** Returns the notes, which fail nothing. */
  formatNotes(): string[];
}

/** A failure, as it is named during a run. Those with the same key are named once. */
export interface FailureNews {
  key: string;
  /** Returns nothing if the failure only follows from an earlier one. */
  listTitles(): string[];
}
