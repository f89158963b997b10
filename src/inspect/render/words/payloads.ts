import { grouped } from "../../../core/text/index.ts";
import type { PayloadFacts } from "../../../core/trace/index.ts";

/** Maximum length of a value on a line. For a longer one, the rest is only counted. */
const MAX_CHARS = 2_000;

/** Returns the value of a node inside a key or value. */
export function payloadValue(json: string): string {
  if (json.length <= MAX_CHARS) return json;
  return `${json.slice(0, MAX_CHARS).toWellFormed()}… ${grouped(json.length - MAX_CHARS)} more characters`;
}

/** Describes a node inside a key or value; empty if there is nothing to add. */
export function payloadWords({ error, lacksSchema, isGuess, fieldNumber }: PayloadFacts): string {
  if (error !== undefined) return `<-- ${error}`;
  if (lacksSchema) return "looks like Schema Registry, but this schema isn't available";
  if (isGuess) return "a guess: all bytes fit, but no schema confirms it";
  return fieldNumber === undefined ? "" : `field ${fieldNumber}`;
}
