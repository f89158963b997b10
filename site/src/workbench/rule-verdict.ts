import type { Catalog } from "../../../src/core/catalog/index.ts";
import { findRuleNotes } from "../../../src/core/rules/index.ts";
import type { Doc, View } from "../../../src/inspect/edit/index.ts";
import { describeRemovedVersion } from "../../../src/inspect/recognize/index.ts";
import { findFullerSample } from "./smallest-sample.ts";
import type { VerdictText } from "./verdict.ts";

const ABOUT_SMALLEST =
  "This is the smallest instance, which only shows the layout. Its encoding is legal, but its zeros and empty values break these rules.";

/**
 * Adds what the rules say, and whether Kafka has removed the version. Returns undefined if there is nothing to add.
 * @param openSample replaces the smallest sample with a fuller one
 */
export async function withRuleNotes(
  catalog: Catalog,
  { doc, root }: View,
  verdict: VerdictText,
  openSample: (sample: Doc) => void,
): Promise<VerdictText | undefined> {
  const ruleNotes = verdict.ruleNotes ?? findRuleNotes(root);
  const breaksRule = ruleNotes.some(({ broken }) => broken);
  const fuller = breaksRule && (await findFullerSample(catalog, doc));
  if (fuller) {
    const action = { text: `Open the ${fuller.kind} sample`, isMain: true, run: () => openSample(fuller.doc) };
    return { ...verdict, ruleNotes, sentences: [ABOUT_SMALLEST], action };
  }
  if (verdict.ruleNotes) return undefined;
  const removal = !breaksRule && describeRemovedVersion(catalog, doc.subject);
  if (removal) return { ...verdict, ruleNotes, state: "unsure", sentences: [removal] };
  return ruleNotes.length > 0 ? { ...verdict, ruleNotes } : undefined;
}
