// What the searches of all lists have in common.
import { amountOf, capital } from "../../../../src/core/text/index.ts";

/** How far a search is. */
export interface SearchProgress {
  /** Between 0 and 1. */
  share: number;
  matchCount?: number;
}

/** What a search couldn't look at. */
export interface SearchGaps {
  /** How many messages and batches couldn't be searched. */
  unreadCount: number;
  /** Whether keys or values name a schema, but only their bytes could be searched. */
  hasUndecoded?: boolean;
  /** Whether a tap has searched without the schemas that only the page has. */
  lacksPageSchemas?: boolean;
  /** Sentences about the parts of the metadata log that were left out. */
  metadataGaps?: string[];
  /** How many exchanges the tap no longer has. */
  droppedCount?: number;
}

/** Searches a file or a tap. After the signal, it soon returns what it has found. */
export type Search<Query, Found> = (
  query: Query,
  onProgress: (progress: SearchProgress) => void,
  signal: AbortSignal,
) => Promise<Found>;

/** A message from a search in a worker. */
export type SearchReply<Found> = SearchProgress | { found: Found } | { error: string };

/** Returns a sentence for each gap. */
export function remarksOnGaps(gaps: SearchGaps, unit: string): string[] {
  const { unreadCount, hasUndecoded, lacksPageSchemas, metadataGaps = [], droppedCount } = gaps;
  const remarks = [...metadataGaps];
  if (droppedCount)
    remarks.push(
      `Older traffic wasn't searched: the tap has dropped ${amountOf(droppedCount, "exchange")}. To keep everything, record with --write.`,
    );
  if (hasUndecoded) remarks.push("Some records lack their schema, so only their bytes were searched.");
  if (lacksPageSchemas)
    remarks.push(
      "The tap searched without the schemas that you added here. To use them, start it with --registry or --value-schema.",
    );
  if (unreadCount > 0) remarks.push(`Skipped ${amountOf(unreadCount, `truncated or damaged ${unit}`)}.`);
  return remarks;
}

/** Says why a filter or a search has failed. */
export function remarkOnError(error: unknown): string {
  return capital((error as Error).message).replace(/\.?$/, ".");
}
