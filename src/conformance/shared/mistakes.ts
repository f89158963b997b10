import type { Catalog } from "../../core/catalog/index.ts";
import { type MalformedBytes, type MistakeAnswer, nameMistakes, SearchQuota } from "../../inspect/malformed/index.ts";

/** The part of a result that is about bytes which don't decode. */
export interface MistakeEvidence {
  malformed?: MalformedBytes | undefined;
  /** Only the first result of each cause has it. It has no fix, because reports get shared. */
  mistakes?: Pick<MistakeAnswer, "headline" | "lines"> | undefined;
}

/**
 * Adds `mistakes` to the first result of each cause. A search blocks the process, so no check may be running.
 * @param nameCause for a report that groups its results in another way than by where decoding stops
 */
export async function addMistakes<Result extends MistakeEvidence>(
  catalog: Catalog,
  results: readonly Result[],
  nameCause: (result: Result) => string = ({ malformed }) => malformed!.cause,
): Promise<void> {
  const quota = new SearchQuota();
  for (const result of results) {
    if (!result.malformed || !quota.take(nameCause(result))) continue;
    const answer = await nameMistakes(catalog, result.malformed);
    if (answer) result.mistakes = { headline: answer.headline, lines: answer.lines };
  }
}

/** Returns a result's mistakes as plain lines. */
export function listMistakeLines({ mistakes }: MistakeEvidence): string[] {
  return mistakes ? [mistakes.headline, ...mistakes.lines.map((line) => `  ${line}`)] : [];
}
