import type { Catalog } from "../../core/catalog/index.ts";
import { Reader } from "../../core/wire/index.ts";
import { type Explanation, type Verdict, verdictOf } from "../explanation/index.ts";
import { addRest, type BufferRest } from "./buffer-rest.ts";
import type { Hint } from "./candidates.ts";
import { readInt32 } from "./compare-framings.ts";
import type { Budget } from "./examiner.ts";
import { holdToExpected } from "./expectation.ts";
import { hasRequestHeader } from "./framing.ts";
import { explainAfterRequests, type PastedRequest } from "./pairs.ts";

/** A size and a correlation ID. */
const SMALLEST = 8;
/** The sizes of this many frames show whether the one before them counts itself. */
const LOOK_AHEAD = 3;
const MAX_NAMED = 3;
/** Maximum number of messages that are explained in one input. */
export const MAX_FRAMES = 1000;

/** The bytes of one message in a paste. */
export interface PastedPiece {
  bytes: Uint8Array;
  rest?: BufferRest | undefined;
}

/** Splits bytes by the size in front of each frame. The last piece is the rest, whatever its size says. */
export function splitFrames(bytes: Uint8Array): Uint8Array[] {
  const pieces: Uint8Array[] = [];
  let rest = bytes;
  while (rest.length > SMALLEST && pieces.length < MAX_FRAMES) {
    const size = new Reader(rest).int32();
    const countsItself = 4 + size !== rest.length && !beginsFrame(rest, 4 + size) && beginsFrame(rest, size);
    const end = countsItself ? size : 4 + size;
    if (end <= SMALLEST || end + SMALLEST > rest.length) break;
    pieces.push(rest.subarray(0, end));
    rest = rest.subarray(end);
  }
  return [...pieces, rest];
}

/** Whether a size is at a position, and its frame ends where the bytes do, or before more such frames. */
function beginsFrame(bytes: Uint8Array, at: number, framesLeft: number = LOOK_AHEAD): boolean {
  if (at <= SMALLEST || at + SMALLEST > bytes.length) return at === bytes.length && framesLeft < LOOK_AHEAD;
  if (framesLeft === 0) return true;
  const size = new Reader(bytes, at).int32();
  return size > 4 && [4 + size, size].some((length) => beginsFrame(bytes, at + length, framesLeft - 1));
}

/** Explains frames while the budget lasts. A response is read as that of its request. */
export function explainFrames(
  catalog: Catalog,
  pieces: readonly PastedPiece[],
  budget: Budget,
  hint: Hint,
): Explanation["frames"] {
  const frames: { start: number; end: number; verdicts: readonly Verdict[] }[] = [];
  /** Requests without a response so far, by their correlation IDs. */
  const sent = new Map<number, PastedRequest>();
  for (const { bytes: piece, rest } of pieces.slice(0, MAX_FRAMES)) {
    const { verdicts, request } = explainAfterRequests(catalog, piece, sent, budget, hint);
    if (frames.length > 0 && (budget.steps < 0 || budget.left < 0)) break;
    const { reading, kind, names } = verdicts[0]!;
    if (reading?.kind === "frame" && kind === "request" && (reading.sizePrefix || hasRequestHeader(verdicts[0]!))) {
      const id = readInt32(piece, reading.sizePrefix ? 8 : 4);
      sent.set(id, { id, name: reading.api, version: reading.version });
    }
    if (request) sent.delete(request.id);
    const start = frames.at(-1)?.end ?? 0;
    // A conversation has other messages too, and a response has the version of its request.
    const isExpected = !request && names?.[0] === hint.name && kind === (hint.direction ?? kind);
    const shown = isExpected ? verdicts.map((verdict) => holdToExpected(verdict, hint)) : verdicts;
    const end = start + piece.length + (rest?.bytes.length ?? 0);
    frames.push({ start, end, verdicts: addRest(catalog, shown, rest, budget) });
  }
  return frames;
}

/** Names the first frames, and what is wrong with any. */
export function framesVerdict(frames: Explanation["frames"]): Verdict {
  const best = frames.map(({ verdicts }) => verdicts[0]!);
  const titles = best.slice(0, MAX_NAMED).map(({ title }) => title);
  const more = best.length > MAX_NAMED ? `, and ${best.length - MAX_NAMED} more` : "";
  const certainCount = best.filter(({ certainty }) => certainty === "certain").length;
  const certainty = certainCount === best.length ? "certain" : certainCount > 0 ? "likely" : "possible";
  const faults = best.flatMap(({ faults: [fault] }, i) => (fault ? `Frame ${i + 1}: ${fault}` : []));
  return { ...verdictOf("frames", certainty, titles.join(", then ") + more), faults: faults.slice(0, MAX_NAMED) };
}
