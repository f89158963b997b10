import { KwireError } from "../../../core/error/index.ts";

/**
 * Returns a word of a case file, if it is one of the choices.
 * @throws KwireError `usage`
 */
export function choose<Word extends string>(word: string, choices: readonly Word[], location: string): Word {
  return (
    choices.find((choice) => choice === word) ??
    reject(location, `expected one of ${choices.join(", ")}, got ${JSON.stringify(word)}`)
  );
}

/** Throws the error for a line of a case file. */
export function reject(location: string, reason: string): never {
  throw new KwireError(reason, { code: "usage", location });
}
