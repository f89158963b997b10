import { otherFileVerdict } from "../other-file.ts";
import type { VerdictText } from "../verdict.ts";
import { KEY_LOG_VERDICT, takeKeyLogs } from "./key-logs.ts";

/** What the page can do with the files that it was given. */
interface SortedFiles {
  /** Those that may have messages or batches. */
  files: File[];
  hasOnlyKeyLogs: boolean;
  /** What to say if `files` is empty. */
  refusal: VerdictText;
}

/**
 * Keeps the key logs, and leaves out the files that have nothing to show.
 * @throws Error if a key log is too large
 */
export async function sortFiles(given: readonly File[]): Promise<SortedFiles> {
  const others = await takeKeyLogs(given);
  const verdicts = await Promise.all(others.map(otherFileVerdict));
  const files = others.filter((_, i) => !verdicts[i]);
  return { files, hasOnlyKeyLogs: others.length === 0, refusal: verdicts[0] ?? KEY_LOG_VERDICT };
}
