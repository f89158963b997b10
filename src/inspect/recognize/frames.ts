import type { Catalog } from "../../core/catalog/index.ts";
import { Reader } from "../../core/wire/index.ts";
import type { Hint } from "./candidates.ts";
import { type Budget, explainBytes } from "./explain-bytes.ts";
import { type Expected, type Explanation, type Verdict, verdictOf } from "./explanation.ts";

/** A size and a correlation ID. */
const SMALLEST = 8;
const MAX_NAMED = 3;
const MAX_FRAMES = 1000;

/** Splits bytes by the size in front of each frame. The last piece is the rest, whatever its size says. */
export function splitFrames(bytes: Uint8Array): Uint8Array[] {
  const pieces: Uint8Array[] = [];
  let rest = bytes;
  while (rest.length > SMALLEST && pieces.length < MAX_FRAMES) {
    const end = 4 + new Reader(rest).int32();
    if (end <= SMALLEST || end + SMALLEST > rest.length) break;
    pieces.push(rest.subarray(0, end));
    rest = rest.subarray(end);
  }
  return [...pieces, rest];
}

/** Explains frames while the budget lasts. A response belongs to the request with its correlation ID. */
export function explainFrames(
  catalog: Catalog,
  pieces: readonly Uint8Array[],
  budget: Budget,
  hint: Hint,
): Explanation["frames"] {
  const frames: { start: number; end: number; verdicts: Verdict[] }[] = [];
  /** Requests without a response so far, by their correlation IDs. */
  const sent = new Map<number, Expected>();
  for (const piece of pieces.slice(0, MAX_FRAMES)) {
    const id = piece.length >= SMALLEST ? new Reader(piece, 4).int32() : Number.NaN;
    // A single request is probably the one that this responds to, even if the ID is wrong.
    const [sentId = id] = sent.size === 1 ? sent.keys() : [];
    const request = sent.get(sentId);
    const own = request ? { ...request, trust: sentId === id ? 1 : hint.trust } : hint;
    // A broker that doesn't know the version of ApiVersions responds in v0, with error 35.
    const isFallback = request?.name === "ApiVersions" && piece[8] === 0 && piece[9] === 35;
    const verdicts = explainBytes(catalog, piece, budget, isFallback ? { ...own, version: 0 } : own);
    if (frames.length > 0 && (budget.steps < 0 || budget.left < 0)) break;
    const best = verdicts[0]!;
    const { reading, kind, versions } = best;
    if (reading?.kind === "frame" && kind === "request" && reading.sizePrefix)
      sent.set(new Reader(piece, 8).int32(), { name: reading.api, version: reading.version, direction: "response" });
    if (reading?.kind === "frame" && kind === "response" && reading.api === request?.name) {
      const faults =
        sentId === id || !reading.sizePrefix
          ? []
          : [`Expected correlation ID ${sentId}, as in the request, got ${id}.`];
      const why = isFallback
        ? `: the broker doesn't support v${request.version}, so it responds in v0 with error 35`
        : "";
      if (!versions!.includes(request.version!))
        faults.push(`The request is v${request.version}, but the response is v${reading.version}${why}.`);
      best.faults = [...faults, ...best.faults];
      sent.delete(sentId);
    }
    const start = frames.at(-1)?.end ?? 0;
    frames.push({ start, end: start + piece.length, verdicts });
  }
  return frames;
}

/** Names the first frames, and what is wrong with any. */
export function framesVerdict(frames: Explanation["frames"]): Verdict {
  const best = frames.map(({ verdicts }) => verdicts[0]!);
  const titles = best.slice(0, MAX_NAMED).map(({ title }) => title);
  const more = best.length > MAX_NAMED ? `, and ${best.length - MAX_NAMED} more` : "";
  const certainty = best.some(({ certainty }) => certainty === "certain") ? "certain" : "possible";
  const faults = best.flatMap(({ faults: [fault] }, i) => (fault ? `Frame ${i + 1}: ${fault}` : []));
  return { ...verdictOf("frames", certainty, titles.join(", then ") + more), faults: faults.slice(0, MAX_NAMED) };
}
