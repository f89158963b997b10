import type { Place } from "./place.ts";
import type { Splice } from "./splice.ts";

/** An element that was added to or removed from a list. The elements after it get another index. */
export interface Move {
  /** Path of the list. */
  path: string;
  index: number;
  by: 1 | -1;
}

/** The splices of an edit, and the place where lengths must be updated. */
export interface Plan {
  /** Splices of the bytes that contain the place: the doc's, or the decompressed bytes of a leaf. */
  splices: Splice[];
  /** Splices of the batch header around it, which isn't in the compressed records. */
  headers?: Splice[];
  /** The edited place. The lengths around it are updated. Undefined if nothing has to be updated. */
  around: Place | undefined;
  /** ID of the place to select afterwards. */
  select: string;
  /** The list whose elements get another index. */
  moves?: Move;
}
