import { closest, distance } from "fastest-levenshtein";
import { WireError } from "./wire-error.ts";

/** Returns the known key that a mistyped one probably means: `voterId` for `voter_id`, `requestHeader` for `header`. */
export function similarKey(key: string, known: readonly string[]): string | undefined {
  const typed = key.slice(0, 100).toLowerCase().replace(/[-_ ]/g, "");
  const allowed = Math.min(2, Math.floor((typed.length + 1) / 3));
  return known
    .map((name) => ({ name, edits: distance(typed, name.toLowerCase().replaceAll("-", "")) }))
    .filter(({ name, edits }) => edits <= allowed || (typed.length > 3 && name.toLowerCase().includes(typed)))
    .sort((a, b) => a.edits - b.edits)[0]?.name;
}

/** Returns the known name that needs the fewest edits, however many. There must be one. */
export function nearestName(name: string, known: readonly string[]): string {
  return closest(name, known);
}

/** Returns ` (did you mean "request"?)`, or an empty string if no known key is similar. */
export function didYouMean(key: string, known: readonly string[]): string {
  const similar = similarKey(key, known);
  return similar === undefined ? "" : ` (did you mean "${similar}"?)`;
}

/** @throws WireError `invalid-value` if the object has a key that isn't known */
export function checkKeys(object: object, known: readonly string[], path?: string): void {
  const key = Object.keys(object).find((own) => !known.includes(own));
  if (key === undefined) return;
  const advice = didYouMean(key, known) || `; expected ${known.join(", ")}`;
  throw new WireError(`unknown key ${JSON.stringify(key)}${advice}`, { code: "invalid-value", path });
}

/**
 * Like {@link checkKeys}, for an object that can have other keys too.
 * @throws WireError `invalid-value` if a key looks like a known one that is missing
 */
export function checkSpelling(object: object, known: readonly string[], path?: string): void {
  const missing = known.filter((key) => !(key in object));
  const typo = Object.keys(object).find((key) => !known.includes(key) && similarKey(key, missing));
  if (typo !== undefined) checkKeys({ [typo]: null }, missing, path);
}
