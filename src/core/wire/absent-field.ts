import { WireError } from "../error/index.ts";

/**
 * Returns the error for a field that isn't in the version.
 * @param path path of the field, as far as it's known
 * @param counterpart field to set instead
 */
export function absentFieldError(path: string | undefined, counterpart?: string): WireError {
  const reason =
    counterpart === undefined ? "this version doesn't have the field" : `this version has ${counterpart} instead`;
  return new WireError(reason, { code: "unsupported-field", path });
}
