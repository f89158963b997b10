// The part of the catalogue that a diagnosis needs. It has its own data, so that the reader of captures loads no other texts.
import { type FindingId, findingData } from "./finding-data.ts";
import type { Situation } from "./situation.ts";

/** The situation that an error code means, without its other texts. */
export type ErrorSituation = Pick<Situation, "id" | "causes" | "protocols" | "errors">;

/** The content of `findingData`. */
export interface FindingFacts {
  /** For each kind of finding, the kinds that lead to it directly. */
  follows: Partial<Record<FindingId, readonly string[]>>;
  ofErrors: readonly ErrorSituation[];
}

let loaded: FindingFacts | undefined;

function load(): FindingFacts {
  loaded ??= JSON.parse(findingData) as FindingFacts;
  return loaded;
}

/** Returns the kinds of findings that lead directly to one. */
export function causesOfFinding(id: FindingId): readonly string[] {
  return load().follows[id] ?? [];
}

/** Returns the ID and the causes of the situation that an error code means, by the error's name. Rare errors have none. */
export function causesOfError(name: string): ErrorSituation | undefined {
  return load().ofErrors.find(({ errors }) => errors?.includes(name));
}
