import type { Catalog } from "../../core/catalog/index.ts";
import { joinBytes } from "../../core/wire/index.ts";
import type { Expected, Explanation } from "../explanation/index.ts";
import { type BytesReading, isShortened } from "../input/index.ts";
import { addRest } from "./buffer-rest.ts";
import type { Budget } from "./examiner.ts";
import { holdToExpected } from "./expectation.ts";
import { explainUnpaired } from "./explain-bytes.ts";
import { MAX_SEARCH_STEPS } from "./find-mistakes.ts";
import { explainFrames, framesVerdict } from "./frames.ts";
import { MAX_COMMON_NUMBER } from "./framing.ts";
import { checkFirstOffset } from "./missing-start.ts";
import { splitDumps } from "./split-dumps.ts";
import { isIntact } from "./validity.ts";

/** Maximum work for an explanation. A node takes about 100 bytes. */
const MAX_NODES = 500_000;
const MAX_STEPS = 4_000_000;
/** Words around the bytes may be about something else. */
const TRUST_IN_WORDS = 0.35;
const MAX_WORDS = 500;

/** Returns the work that one input may take. */
export function createBudget(): Budget {
  return { left: MAX_NODES, steps: MAX_STEPS, search: { steps: MAX_SEARCH_STEPS } };
}

/** Explains one piece of bytes, or several frames or dumps. */
export function explainPieces(catalog: Catalog, reading: BytesReading, expected: Expected | undefined): Explanation {
  const { format, error, others, text = "" } = reading;
  const named =
    expected?.name || expected?.direction
      ? { ...expected, trust: 1 }
      : { ...namedIn(catalog, text), trust: TRUST_IN_WORDS };
  const hint = { ...named, framing: expected?.framing, isShortened: isShortened(reading) };
  const notes = [...reading.notes, ...others.map((other) => `Read as ${format}; it could also be ${other.format}.`)];
  if (error) notes.push(`${error.message}. Only the bytes before it are explained.`);
  const budget = createBudget();
  const firstOffsets = hint.framing ? [] : (reading.firstOffsets ?? []);
  const dumps = [reading.bytes, ...reading.more].filter(({ length }) => length > 0);
  const pieces = splitDumps(catalog, dumps, budget, hint);
  const bytes = dumps.length > 1 ? joinBytes(dumps) : reading.bytes;
  if (pieces.length === 1) {
    const { bytes: piece, rest } = pieces[0]!;
    const verdicts = explainUnpaired(catalog, piece, budget, hint).map((verdict) => holdToExpected(verdict, hint));
    const checked = checkFirstOffset(verdicts, piece, firstOffsets[0]);
    return { format, notes, bytes, verdicts: addRest(catalog, checked, rest, budget), frames: [] };
  }
  const frames = explainFrames(catalog, pieces, budget, hint);
  if (dumps.length === 1 && !hint.framing && isSplitDoubtful(frames)) {
    // The frames may have used up the budget. A valid message needs no search.
    const verdicts = explainUnpaired(catalog, bytes, { left: MAX_NODES, steps: MAX_STEPS, search: { steps: 0 } }, hint);
    if (isIntact(verdicts[0]!))
      return { format, notes, bytes, verdicts: verdicts.map((verdict) => holdToExpected(verdict, hint)), frames: [] };
  }
  for (const [i, frame] of frames.entries()) {
    const piece = pieces[i]!.bytes;
    frame.verdicts = checkFirstOffset(frame.verdicts, piece, firstOffsets[i === 0 ? 0 : dumps.indexOf(piece)]);
  }
  if (frames.length < pieces.length)
    notes.push(`Explained only the first ${frames.at(-1)!.end} of ${bytes.length} bytes.`);
  return { format, notes, bytes, verdicts: [framesVerdict(frames)], frames };
}

/** A correlation ID and some later number can look like two sizes. After a small one, some response fits by chance. */
function isSplitDoubtful(frames: Explanation["frames"]): boolean {
  const [first, ...later] = frames.map(({ verdicts }) => verdicts[0]!);
  const isSmallResponse = first!.kind !== "request" && frames[0]!.end - 4 <= MAX_COMMON_NUMBER;
  return first!.faults.length > 0 || (isSmallResponse && !later.every(isIntact));
}

/** The message that a text names, as logs do: `Response Fetch(key: 1, version: 11)`. */
function namedIn(catalog: Catalog, text: string): Expected | undefined {
  const words = text.match(/\b[A-Z][A-Za-z]{3,60}/g)?.slice(0, MAX_WORDS) ?? [];
  const api = words.map((word) => catalog.findApi(word.replace(/Re(?:quest|sponse)$/, ""))).find(Boolean);
  const version = /(?:version\W{1,3}|[\W_]v)(\d{1,2})\b/i.exec(text)?.[1];
  const direction = /response/i.test(text) ? "response" : /request/i.test(text) ? "request" : undefined;
  return api && { name: catalog.api(api.apiKey).name, version: version ? Number(version) : undefined, direction };
}
