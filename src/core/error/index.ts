/**
 * Errors with a code, a position in bytes or text, and a hint. Functions throw them, or return them as values.
 * @module
 */

export { escapeMarkup } from "./escape-markup.ts";
export { type ErrorCode, KwireError, NEWER_VERSION_HINT } from "./kwire-error.ts";
export { formatSchemaProblem, SchemaError, type SchemaProblem } from "./schema-error.ts";
export { checkKeys, checkSpelling, didYouMean, nearestName, similarKey } from "./unknown-key.ts";
export { leftoverError, WireError } from "./wire-error.ts";
