import type { Catalog } from "../../core/catalog/index.ts";
import type { MistakeAnswer } from "../recognize/index.ts";
import type { MalformedBytes } from "./malformed-bytes.ts";

/** The most causes that a run searches. Each search has a limit in steps. */
export const MAX_SEARCHES = 30;
/** A search copies the bytes, and a log segment can have a gigabyte. */
const MAX_SEARCHED_BYTES = 16 << 20;

/** Names the mistakes of the encoder that wrote some bytes. Undefined if nothing simple explains them. */
export async function nameMistakes(
  catalog: Catalog,
  { reading, bytes, source, intended }: Omit<MalformedBytes, "cause">,
): Promise<MistakeAnswer | undefined> {
  if (bytes.length > MAX_SEARCHED_BYTES) return undefined;
  const { findMistakes, toMistakeAnswer } = await import("../recognize/index.ts");
  const report = findMistakes(catalog, reading, bytes, { source, intended });
  return report && toMistakeAnswer(reading, bytes, report);
}

/**
 * Allows one search for each of the first causes of a run. Other bytes with the same cause get no answer, because
 * different mistakes can stop the decoder at the same field.
 */
export class SearchQuota {
  readonly #causes = new Set<string>();

  /** Returns whether to search, and counts that search. */
  take(cause: string): boolean {
    if (this.#causes.has(cause) || this.#causes.size >= MAX_SEARCHES) return false;
    this.#causes.add(cause);
    return true;
  }
}
