import type { Catalog } from "../../core/catalog/index.ts";
import { hasOwnSize } from "../../core/protocol/index.ts";
import { isSameBytes } from "../../core/wire/index.ts";
import type { Verdict } from "../explanation/index.ts";
import type { Hint } from "./candidates.ts";
import { findFraming, isTruncatedFrame, rateSize, readInt32 } from "./compare-framings.ts";
import type { Budget } from "./examiner.ts";
import { explainBytes, explainUnpaired } from "./explain-bytes.ts";
import { applyFix } from "./fix.ts";
import { explainFrames, type PastedPiece, splitFrames } from "./frames.ts";
import { hasRequestHeader } from "./framing.ts";

const NO_HINT: Hint = { trust: 0 };

/** Splits dumps into their messages. The last one of each dump may be followed by the rest of a buffer. */
export function splitDumps(catalog: Catalog, dumps: readonly Uint8Array[], budget: Budget, hint: Hint): PastedPiece[] {
  // Looking for a rest reads frames in advance. That must not shorten the explanation of a long stream.
  const restBudget = { ...budget };
  // A conversation has other messages than the expected one.
  const restHint = dumps.length === 1 ? hint : NO_HINT;
  return dumps.flatMap((dump) => {
    const pieces = (hint.framing ?? "frame") === "frame" ? splitFrames(dump).map((bytes) => ({ bytes })) : [];
    const [first, second] = pieces;
    if (!first || !second) return { bytes: dump };
    const buffer = !hasOwnSize(pieces.at(-1)!.bytes) && splitBuffer(catalog, dump, pieces, restBudget, restHint);
    if (buffer) return buffer;
    // Many bodies start with a number that could be a size. It is one if a second size fits, or a whole request.
    const isRequest = ({ kind, faults }: Verdict): boolean => kind === "request" && faults.length === 0;
    const isStream =
      hasOwnSize(second.bytes) ||
      !hasOwnSize(first.bytes) ||
      isRequest(explainBytes(catalog, first.bytes, budget, hint)[0]!);
    return isStream ? pieces : { bytes: dump };
  });
}

/** A valid frame proves its size. Returns the pieces up to such a frame, if what follows it isn't another one. */
function splitBuffer(
  catalog: Catalog,
  dump: Uint8Array,
  pieces: readonly PastedPiece[],
  budget: Budget,
  hint: Hint,
): PastedPiece[] | undefined {
  const withoutSearch = { ...budget, search: { steps: 0 } };
  // With the hint, almost any bytes would read as the expected message, and other messages wouldn't.
  const frames = explainFrames(catalog, pieces, withoutSearch, NO_HINT);
  budget.steps = withoutSearch.steps;
  const count = frames.findIndex(({ verdicts }, i) => i > 0 && !readsAsFrame(verdicts[0]!, pieces[i]!.bytes));
  if (count < 0) return undefined;
  const frame = pieces[count - 1]!.bytes;
  const { end, verdicts } = frames[count - 1]!;
  const verdict = (count === 1 ? explainUnpaired(catalog, frame, withoutSearch, hint) : verdicts)[0]!;
  if (findFraming(verdict) !== "frame" || verdict.faults.length > 0) return undefined;
  // A response has no header that proves it. Its size may be a correlation ID, or too small.
  const isLoneResponse = count === 1 && verdict.kind === "response";
  const whole = isLoneResponse ? explainUnpaired(catalog, dump, budget, hint)[0] : undefined;
  if (whole?.decoded && !whole.decoded.error) return undefined;
  const rest = dump.subarray(end);
  const isZeros = !rest.some(Boolean);
  const isRemovable = isZeros || (whole?.fix !== undefined && isSameBytes(applyFix(dump, whole.fix), frame));
  // A few bytes fit some response by chance, so they don't overrule the mistakes of a longer message.
  const hasRival = whole?.fix !== undefined && !isRemovable && (whole.kind === "response" || hasRequestHeader(whole));
  if (verdict.certainty === "possible" && hasRival) return undefined;
  return [...pieces.slice(0, count - 1), { bytes: frame, rest: { bytes: rest, isRemovable } }];
}

/** Whether a size, a header or a request before them shows that some bytes are a message, even a broken one. */
function readsAsFrame(verdict: Verdict, bytes: Uint8Array): boolean {
  const { kind, certainty, assumedFraming, faults } = verdict;
  const framing = findFraming(verdict);
  const hasSizeThatCountsItself = readInt32(bytes, 0) === bytes.length;
  if (hasSizeThatCountsItself) return true;
  if (!framing || !bytes.some(Boolean)) return false;
  // Almost any bytes could be the start of some long response.
  const startsFrame = isTruncatedFrame(verdict) && certainty !== "possible";
  if (framing === "frame") return !assumedFraming || rateSize(verdict) === 2 || startsFrame;
  const isGuess = faults.length === 0 && (certainty !== "certain" || (framing === "body" && kind === "request"));
  return !assumedFraming && !isGuess;
}
