// Compares the readings of some bytes in different framings, when no fact shows the right one.
import { Reader } from "../../core/wire/index.ts";
import type { Verdict } from "../explanation/index.ts";
import { findSizeFault } from "./frame-size.ts";
import { MARGIN, type MessageFraming } from "./ranking.ts";

/** A size that leaves out a response header is wrong by at most this much. */
const NEAR_SIZE = 5;
/** A larger number is more likely a tester's correlation ID than the size of a truncated frame. */
const MAX_TRUNCATED_SIZE = 1 << 24;

/** Returns the reading that needs the fewest mistakes, and the next one if it remains possible. Ties keep their order. */
export function chooseReadings(readings: readonly Verdict[]): Verdict[] {
  const truncated = readings.find(isTruncatedFrame);
  const [best, ...others] = readings.filter((reading) => reading !== truncated).sort(compareReadings);
  if (!best) return [...readings];
  const remaining = [best, ...others.filter((other) => isRival(other, best)).slice(0, 1)];
  if (!truncated) return remaining;
  // Any large number explains bytes as truncated, so counting mistakes can't decide this.
  if (!best.fix) return truncated.bits! < best.bits! ? [truncated] : [...remaining, truncated];
  if (truncated.bits! < best.bits! - MARGIN) return [truncated, ...(countFaults(best) === 1 ? [best] : [])];
  return [...remaining, truncated];
}

/** Returns the framing in which a verdict reads a request or response. */
export function findFraming({ kind, reading }: Pick<Verdict, "kind" | "reading">): MessageFraming | undefined {
  if (!reading || (kind !== "request" && kind !== "response")) return undefined;
  return reading.kind !== "frame" ? "body" : reading.sizePrefix ? "frame" : "no-size-prefix";
}

/** Says how well a reading's size resembles the number of bytes: from -1 for not at all, to 2. It's 0 without a size. */
export function rateSize(verdict: Verdict): number {
  if (findFraming(verdict) !== "frame") return 0;
  const { bytes } = verdict.decoded!;
  const [written, actual] = [readInt32(bytes, 0), bytes.length - 4];
  if (Math.abs(written - actual) <= NEAR_SIZE) return 2;
  // Zeros after it are more likely the start of a body than a correlation ID.
  const isClose = written > actual / 2 && written < actual * 2 && readInt32(bytes, 4) !== 0;
  return isClose || isTruncatedFrame(verdict) || findSizeFault(written, [actual]) !== "is wrong" ? 1 : -1;
}

/** Returns NaN after the end of the bytes. */
export function readInt32(bytes: Uint8Array, at: number): number {
  return bytes.length >= at + 4 ? new Reader(bytes, at).int32() : Number.NaN;
}

function compareReadings(a: Verdict, b: Verdict): number {
  // A size that almost matches is more evidence for its framing than against it.
  const count = (reading: Verdict): number => countFaults(reading) - Number(rateSize(reading) === 2);
  const [countA, countB] = [count(a), count(b)];
  if (countA !== countB) return countA - countB;
  const priceGap = a.bits! - b.bits!;
  // If no mistakes explain either, the price says which one gets further.
  if (countA === Infinity) return Number(rateSize(a) < 0) - Number(rateSize(b) < 0) || priceGap;
  // Most bodies start with zeros, so zeros don't suggest a correlation ID.
  return rateSize(b) - rateSize(a) || (readInt32(a.decoded!.bytes, 0) === 0 ? priceGap : 0);
}

function isRival(other: Verdict, best: Verdict): boolean {
  if (countFaults(other) === Infinity)
    return best.fix !== undefined && other.bits! < best.bits! && rateSize(other) >= 0;
  // A frame that lacks both its size and its correlation ID is only the body again.
  if (findFraming(other) === "no-size-prefix" && other.mistakes?.[0]?.places[0]?.end === 0) return false;
  // The first int32 of a body may be a correlation ID. The same bytes then lack a field, which is one more mistake.
  const mayStartWithId = findFraming(best) === "body" && findFraming(other) === "no-size-prefix";
  return countFaults(other) <= countFaults(best) + Number(mayStartWithId);
}

/** Returns how many things must be wrong in a reading; Infinity if nothing explains its bytes. */
function countFaults(verdict: Verdict): number {
  const { mistakes, decoded } = verdict;
  if (mistakes) return mistakes.length;
  return decoded!.error && decoded!.error.code !== "limit" ? Infinity : Number(findFraming(verdict) === "frame");
}

/** Whether a verdict reads the start of a frame whose size is believable. */
export function isTruncatedFrame({ isTruncated, decoded }: Verdict): boolean {
  return isTruncated === true && readInt32(decoded!.bytes, 0) < MAX_TRUNCATED_SIZE;
}
