// Decides which parts of a frame a paste has. What kwire assumes about that must never be reported as a mistake.
import { hasOwnSize } from "../../core/protocol/index.ts";
import { Reader } from "../../core/wire/index.ts";
import type { PasteFraming, Verdict } from "../explanation/index.ts";
import type { Hint } from "./candidates.ts";
import { chooseReadings, findFraming, isTruncatedFrame, rateSize, readInt32 } from "./compare-framings.ts";
import { decodeReading } from "./decode-reading.ts";
import type { SearchScope } from "./encoder/search.ts";
import type { AnswerContext } from "./message-answer.ts";
import { MARGIN, type MessageFraming } from "./ranking.ts";

/** In the order in which people paste them, if the first int32 isn't the size. Their reader has mostly taken it. */
const FRAMINGS: readonly MessageFraming[] = ["no-size-prefix", "body", "frame"];
const FRAMING_NAMES: Readonly<Record<PasteFraming, string>> = {
  frame: "a whole frame",
  "no-size-prefix": "a frame without its size",
  body: "a body without size and header",
  records: "record batches",
};
/** Counts and node IDs often equal such a small correlation ID, so it can't overrule a valid reading. */
export const MAX_COMMON_NUMBER = 100;
/** The size of a larger message hardly ever equals its correlation ID. */
const MAX_COMPARED_NODES = 5000;

/**
 * Returns the verdicts on some bytes, in the framing that a fact shows: a request's header, the correlation ID of the
 * request before, a size that matches, or a valid reading. Otherwise the framing is marked as assumed.
 * @param rank returns the verdicts in one framing, or in whichever is the cheapest
 */
export function settleFraming(
  context: AnswerContext,
  rank: (framing?: MessageFraming, scope?: SearchScope) => Verdict[],
): Verdict[] {
  const { bytes, hint } = context;
  const cheapest = rank();
  const first = cheapest[0]!;
  if (!findFraming(first) || hasRequestHeader(first)) return cheapest;
  const isValid = first.faults.length === 0;
  if (isValid && (hasOwnSize(bytes) || (hint.correlationId ?? 0) <= MAX_COMMON_NUMBER)) return cheapest;
  const framingOfId = locateCorrelationId(bytes, hint);
  if (framingOfId) return framingOfId === findFraming(first) ? cheapest : rank(framingOfId);
  if (isValid) return cheapest;
  const isNamed = hint.name !== undefined && (hint.trust === 1 || hint.isOfRequest === true);
  if (hasOwnSize(bytes)) {
    const mayStartWithId = isNamed ? decodesWithoutSize(context, first) : bytes.length - 4 <= MAX_COMMON_NUMBER;
    const unsized = mayStartWithId ? rank("no-size-prefix")[0]! : undefined;
    if (!unsized || !(isNamed || isBelievableResponse(unsized, first))) return cheapest;
    const certainty = first.fix && (isNamed || first.certainty === "certain") ? "likely" : first.certainty;
    const others = isNamed ? [] : cheapest.slice(1);
    return [{ ...first, certainty }, doubt(unsized), ...others].map(markAssumed);
  }
  // Without a name, each framing has another message. So only a number that is unlike a size reopens the question.
  if (!isNamed && rateSize(first) >= 0) return cheapest.map(markAssumed);

  const isExpected = ({ names, kind }: Verdict): boolean =>
    !isNamed || (names?.[0] === hint.name && kind === (hint.direction ?? kind));
  // In any framing, only a single mistake competes with the valid start of a frame.
  const scope = isTruncatedFrame(first) && first.certainty === "certain" ? "one-mistake" : undefined;
  const readings = FRAMINGS.map((framing) => rank(framing, scope)[0]!).filter(
    (verdict) => findFraming(verdict) && isExpected(verdict),
  );
  const byHeader = isNamed && readings.find(hasRequestHeader);
  if (byHeader) return [byHeader];
  // Enough mistakes fit almost any framing. So they don't replace a far cheaper reading that blames nobody.
  const maxBits = isNamed && (first.fix || first.isTruncated || rateSize(first) < 0) ? Infinity : first.bits! + MARGIN;
  const chosen = chooseReadings(readings.filter(({ bits }) => bits! < maxBits));
  // A framing whose search ran out of steps may be the right one.
  const isUnfinished = context.budget.search.steps <= 0 && chosen[0]?.fix !== undefined;
  if (chosen.length > 1 || isUnfinished)
    return chosen.map((verdict, i) => markAssumed(i === 0 && rateSize(verdict) === 2 ? verdict : doubt(verdict)));
  if (!chosen[0] || findFraming(chosen[0]) === findFraming(first)) return cheapest.map(markAssumed);
  return (isNamed ? chosen : [...chosen, first].map(doubt)).map(markAssumed);
}

/** Names the framing that a verdict assumes: `a frame without its size`. Undefined if a fact shows it. */
export function nameAssumedFraming({ assumedFraming }: Pick<Verdict, "assumedFraming">): string | undefined {
  return assumedFraming && FRAMING_NAMES[assumedFraming];
}

/** Says so if bytes aren't a whole frame. Undefined if that is only assumed. */
export function describeFraming(verdict: Verdict): string | undefined {
  if (verdict.assumedFraming) return undefined;
  const framing = findFraming(verdict);
  if (framing === "body") return "This is a body without size and header.";
  return framing === "no-size-prefix" ? "It has no size in front." : undefined;
}

/** Whether the bytes name the API and the version of their verdict. */
export function hasRequestHeader({ reading, decoded }: Verdict): boolean {
  if (reading?.kind !== "frame" || reading.direction !== "request") return false;
  const header = decoded!.bytes.subarray(reading.sizePrefix ? 4 : 0);
  const reader = new Reader(header);
  const [apiKey, version] = [reader.int16(), reader.int16()];
  // Any small int32 reads as a version of Produce, so that API also needs the length of a client ID.
  return version === reading.version && (apiKey !== 0 || (header[9] ?? 0) > 0);
}

/** A response starts with the correlation ID of its request, or has it after its size. Zeros prove nothing. */
function locateCorrelationId(bytes: Uint8Array, { correlationId }: Hint): MessageFraming | undefined {
  if (!correlationId || readInt32(bytes, 0) === readInt32(bytes, 4)) return undefined;
  if (readInt32(bytes, 4) === correlationId) return "frame";
  return readInt32(bytes, 0) === correlationId ? "no-size-prefix" : undefined;
}

/** A correlation ID can happen to equal the number of bytes after it. */
function decodesWithoutSize({ catalog, bytes }: AnswerContext, { reading }: Verdict): boolean {
  if (reading?.kind !== "frame" || reading.direction !== "response" || !reading.sizePrefix) return false;
  return !decodeReading(catalog, { ...reading, sizePrefix: false }, bytes, { left: MAX_COMPARED_NODES }).error;
}

function isBelievableResponse({ kind, faults, bits }: Verdict, rival: Verdict): boolean {
  return kind === "response" && faults.length === 0 && bits! < rival.bits! + MARGIN;
}

function doubt(verdict: Verdict): Verdict {
  return { ...verdict, certainty: "possible" };
}

function markAssumed(verdict: Verdict): Verdict {
  return { ...verdict, assumedFraming: findFraming(verdict) };
}
