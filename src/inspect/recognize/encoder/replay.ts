import type { PricedBytes } from "../priced-bytes.ts";
import type { Attempt, AttemptTrail } from "./attempt.ts";
import { Skimmer } from "./skimmer.ts";
import { createTake, type EncodedPart, type Take, type Way } from "./way.ts";

/** A part as the encoder wrote it. */
export interface WrittenPart {
  way: Way;
  at: number;
  take: Take;
}

/**
 * Lists what an attempt has read in a wrong way, and its records and tagged fields, which may have mistakes inside. A
 * foreign field includes its elements, and every count is known.
 */
export function replayAttempt(attempt: Attempt, bytes: PricedBytes): WrittenPart[] {
  const written: WrittenPart[] = [];
  const foreignParts = listForeignParts(attempt.encoder.wrongWays);
  /** The arrays whose elements must be counted, by their first part. */
  const uncounted = new Map<EncodedPart, Take>();
  const note = (way: Way, at: number, { end, bits, count, contentStart }: Take): void => {
    const { part, flaw } = way;
    if (foreignParts.has(part)) written.at(-1)!.take = createTake(end);
    else if (flaw || (count > 0 && (part.kind === "tags" || part.type?.kind === "records")))
      written.push({ way, at, take: createTake(end, bits, count === Infinity ? 0 : count, contentStart) });
    if (count === Infinity) uncounted.set(part.inside[0]!, written.at(-1)!.take);
    else if (uncounted.size > 0) uncounted.delete(part.inside[0]!);
  };
  for (const entry of listTrail(attempt)) {
    const array = uncounted.get("way" in entry ? entry.way.part : entry.array.inside[0]!);
    if (array) array.count += "way" in entry ? 1 : entry.count;
    if ("way" in entry) note(entry.way, entry.at, entry.take);
    else {
      // The search has paid for these steps.
      const skimmer = new Skimmer(bytes, entry.encoder, { steps: Infinity });
      skimmer.onTake = note;
      for (let index = 0, at = entry.at; index < entry.count; index++) at = skimmer.read(entry.array.inside, at)!;
    }
  }
  return written;
}

/** Lists the trail of an attempt from its start. */
export function listTrail({ trail }: Attempt): AttemptTrail[] {
  const entries: AttemptTrail[] = [];
  for (let entry = trail; entry; entry = entry.before) entries.push(entry);
  return entries.reverse();
}

/** Returns all parts inside the foreign fields that some ways write. */
export function listForeignParts(ways: readonly Way[]): Set<EncodedPart> {
  const parts = new Set(ways.flatMap(({ part }) => (part.kind === "foreign" ? part.inside : [])));
  for (const part of parts) for (const inner of part.inside) parts.add(inner);
  return parts;
}
