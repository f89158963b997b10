/** A change to the results of earlier releases. */
interface Change {
  /** The release that has it first. */
  since: string;
  /** The differences that it explains, as `LINE: PATH: OLD → NEW`. Empty if no stored result shows it. */
  covers: RegExp[];
}

/** The headings under which docs/upgrading.md lists corrections. */
export const AREAS = [
  "`explain`",
  "`diagnose`",
  "`capture` and `log`",
  "Keys and values",
  "`tap`",
  "`send` and `conformance`",
  "Logins and TLS",
  "Other commands and the library",
] as const;

/** A result that was wrong. */
export interface Correction extends Change {
  area: (typeof AREAS)[number];
  /** Whether an exit code can differ. */
  changesExitCode?: true;
  /** By the stored output of a program: a part of it, and what is printed instead. */
  prints?: Record<string, [old: string, now: string][]>;
  now: string;
  reason: string;
}

/** Two releases gave different results, and the later one holds. */
export interface Contradiction extends Change {
  /** What docs/upgrading.md offers for the old result. */
  remedy: string;
}
