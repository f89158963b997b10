import type { Catalog } from "../../core/catalog/index.ts";
import { hasOwnSize } from "../../core/protocol/index.ts";
import { explainFewBytes, type Verdict } from "../explanation/index.ts";
import { findCandidates, type Hint } from "./candidates.ts";
import type { SearchScope } from "./encoder/search.ts";
import { type Budget, createExaminer, measureFix, priceMistakes } from "./examiner.ts";
import { describeFallback, isApiVersionsFallback } from "./expectation.ts";
import { foreignVerdict, unknownBytes } from "./foreign.ts";
import { settleFraming } from "./framing.ts";
import { withholdHarmfulFix } from "./leftover-text.ts";
import { requireMemberVersion } from "./member-version.ts";
import { type AnswerContext, messageAnswers } from "./message-answer.ts";
import { modelOf } from "./model.ts";
import { otherAnswers, recordsVerdict } from "./other-answers.ts";
import { PricedBytes } from "./priced-bytes.ts";
import { MARGIN } from "./ranking.ts";

/** An answer is likely if the next one costs this many bits more. With {@link MARGIN} more, it is certain. */
const LIKELY = 3;
const SHOWN = 3;
/** Price of bytes that aren't Kafka's. An exact size raises it. Otherwise it falls, because long inputs fit more by chance. */
const NOT_KAFKA = 21;

/** Explains bytes that are one thing: a frame, a body, record batches. The likeliest verdict comes first. */
export function explainBytes(catalog: Catalog, bytes: Uint8Array, budget: Budget, hint: Hint): Verdict[] {
  if (hint.framing === "records") return [recordsVerdict(catalog, bytes, budget, "certain")];
  const plain = isTold(hint)
    ? undefined
    : (explainFewBytes(catalog, bytes) ?? (hasOwnSize(bytes) ? undefined : foreignVerdict(bytes)));
  if (plain) return [plain];
  const priced = new PricedBytes(modelOf(catalog).prices, bytes);
  const examine = createExaminer(catalog, bytes, priced, { ...budget });
  const context = { catalog, bytes, priced, budget, hint, examine };
  const nodesLeft = budget.left;
  // The framings share their steps. Only the largest tree is charged, because the others are mostly dropped.
  const rank = (framing?: Hint["framing"], scope?: SearchScope): Verdict[] => {
    const share = { ...budget, left: nodesLeft };
    const verdicts = rankVerdicts({ ...context, budget: share, hint: { ...hint, framing, scope } });
    budget.steps = share.steps;
    budget.left = Math.min(budget.left, share.left);
    return verdicts;
  };
  const verdicts = hint.framing ? rank(hint.framing) : settleFraming(context, rank);
  return verdicts.map((verdict) => requireMemberVersion(withholdHarmfulFix(verdict), context));
}

function isTold({ name, trust, framing }: Hint): boolean {
  return framing !== undefined || (name !== undefined && trust === 1);
}

function rankVerdicts(context: AnswerContext): Verdict[] {
  const { catalog, bytes, priced, budget, hint, examine } = context;
  const isSized = hasOwnSize(bytes) && (hint.framing ?? "frame") === "frame";
  const unexplained = NOT_KAFKA + (isSized ? MARGIN : -1.5 * Math.log2(1 + priced.size)) + priced.rawBits();
  // Guessed messages would use up the steps that the batches need.
  const skipsSearch = !isSized && (hint.isShortened || (!isTold(hint) && priced.batchBits(0, bytes.length) < 0));
  const candidates = findCandidates(catalog, priced, isSized, hint, budget, {
    price: (candidate, winningBits) =>
      skipsSearch ? Infinity : priceMistakes(catalog, candidate, bytes, examine(candidate, hint.scope), winningBits),
    measureFix: (candidate) => (skipsSearch ? undefined : measureFix(examine(candidate, hint.scope))),
  });
  const answers = [
    ...messageAnswers(candidates, context),
    ...(isTold(hint) ? [] : otherAnswers(catalog, priced, bytes, budget)),
  ].sort((a, b) => a.bits - b.bits);
  const best = answers[0]?.bits ?? Infinity;
  if (best >= unexplained) return [unknownBytes(bytes)];
  const gap = Math.min(answers[1]?.bits ?? Infinity, unexplained) - best;
  const shown = answers.filter(({ bits, sharesLayout }, i) => sharesLayout || (i < SHOWN && bits < best + MARGIN));
  const certainty = gap >= MARGIN && shown.length === 1 ? "certain" : gap >= LIKELY ? "likely" : "possible";
  const verdicts = shown.map(({ bits, describe }, i) => ({ ...describe(i === 0 ? certainty : "possible"), bits }));
  // Without the whole message, a fix can't be tested.
  return hint.isShortened ? verdicts.map((verdict) => ({ ...verdict, mistakes: undefined, fix: undefined })) : verdicts;
}

/** Like {@link explainBytes}, for bytes that follow no request. A broker may refuse the given version of ApiVersions. */
export function explainUnpaired(catalog: Catalog, bytes: Uint8Array, budget: Budget, hint: Hint): Verdict[] {
  const { trust, version } = hint;
  if (trust < 1 || !version || !isApiVersionsFallback(hint, bytes)) return explainBytes(catalog, bytes, budget, hint);
  const verdicts = explainBytes(catalog, bytes, budget, { ...hint, version: 0 });
  return verdicts.map((verdict) => ({ ...verdict, why: [describeFallback(version), ...verdict.why] }));
}
