/**
 * Matches control characters except tab and line end, and marks that change the direction of text. A terminal obeys
 * them, and people don't see them.
 */
export const HIDDEN_CHARACTER: string = String.raw`[\0-\x08\x0b-\x1f\x7f-\x9f\u061c\u200e\u200f\u202a-\u202e\u2066-\u2069]`;

/** Writes a character as an escape like `\u001b`. */
export function escapeCharacter(character: string): string {
  return `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`;
}

/** Writes each hidden character of a text as an escape. */
export function escapeHidden(text: string): string {
  return text.replace(new RegExp(HIDDEN_CHARACTER, "g"), escapeCharacter);
}
