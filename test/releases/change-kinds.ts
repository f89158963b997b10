/** A change to the results of earlier releases. */
export interface Change {
  /** The release that has it first, or `next`. */
  since: string;
  /** The differences that it explains, as `LINE: PATH: OLD → NEW`. */
  covers: RegExp[];
}

/** A result that was wrong. A harsher test or a better ID isn't a correction: give that a new name. */
export interface Correction extends Change {
  /** The new result. After 0.12.0, CHANGELOG.md must have these words. */
  now: string;
  /** One difference from a stored result of the release before, as `LINE: PATH: OLD → NEW`. */
  example: string;
}

/** Two releases gave different results, and the later one holds. */
export interface Contradiction extends Change {
  /** What docs/upgrading.md offers for the old result. */
  remedy: string;
}
