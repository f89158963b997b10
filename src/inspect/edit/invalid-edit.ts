import { KwireError } from "../../core/error/index.ts";

/** Returns the error for a value that doesn't fit, or an edit that isn't possible at this place. */
export function invalidEdit(reason: string): KwireError {
  return new KwireError(reason, { code: "invalid-value" });
}
