import { escapeCharacter } from "../../core/text/index.ts";
import type { Explanation } from "./explanation.ts";
import { withoutSecrets } from "./secrets.ts";

/** Longer texts from the input are truncated. */
const MAX_QUOTED = 200;
const MAX_SENTENCE = 1_000;

/** A text from the input in quotes, without what may be a secret. A long one is truncated. */
export function quote(written: string): string {
  const text = withoutSecrets(written);
  return `${JSON.stringify(text.slice(0, MAX_QUOTED))}${text.length > MAX_QUOTED ? "…" : ""}`;
}

/**
 * Truncates the texts of an explanation, many of which quote the input. Escapes characters that control a terminal or change
 * the direction of text.
 */
export function printable(explanation: Explanation): Explanation {
  for (const verdict of [explanation, ...explanation.frames].flatMap(({ verdicts }) => verdicts)) {
    verdict.title = plain(verdict.title);
    for (const key of ["faults", "why", "advice"] as const) verdict[key] = verdict[key].map(plain);
    for (const mistake of verdict.mistakes ?? []) mistake.text = plain(mistake.text);
  }
  return { ...explanation, notes: explanation.notes.map(plain) };
}

function plain(text: string): string {
  const shown = text.length > MAX_SENTENCE ? `${text.slice(0, MAX_SENTENCE)}…` : text;
  return shown.replace(/[\p{Cc}\u2028\u2029\u200e\u200f\u202a-\u202e\u2066-\u2069\ufeff]/gu, escapeCharacter);
}
