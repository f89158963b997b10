import { type JsonObject, type JsonValue, valuesEqual } from "../codec/index.ts";
import { KwireError, WireError } from "../error/index.ts";
import { fromBase64, toBase64 } from "../wire/index.ts";

/** Adds `raw`, the bytes in base64, if the JSON doesn't encode back to them. */
export function withRaw(json: JsonObject, bytes: Uint8Array, encode: (json: JsonObject) => Uint8Array): JsonObject {
  try {
    if (valuesEqual(encode(json), bytes)) return json;
  } catch (error) {
    if (!(error instanceof KwireError)) throw error;
  }
  return { ...json, raw: toBase64(bytes) };
}

/**
 * Returns the `raw` bytes of a part's JSON. If the other fields were edited and no longer match them, the result is
 * undefined, and the part must be encoded from its fields.
 * @param toJson converts such bytes to JSON
 * @throws WireError `invalid-value` if `raw` isn't base64
 */
export function rawOf(json: JsonObject, path: string, toJson: (raw: Uint8Array) => JsonObject): Uint8Array | undefined {
  const { raw, ...rest } = json;
  if (raw === undefined) return undefined;
  const bytes = typeof raw === "string" ? fromBase64(raw) : undefined;
  if (!bytes) throw new WireError("expected base64", { code: "invalid-value", path: `${path}raw` });
  const hasFields = Object.keys(rest).some((key) => key !== "error");
  if (!hasFields) return bytes;
  const { raw: _, ...own } = toJson(bytes);
  return sameJson(rest, own) ? bytes : undefined;
}

/** Whether two parts are equal. `error` and the order of keys don't matter, and 5n equals 5. */
function sameJson(a: JsonValue | undefined, b: JsonValue | undefined): boolean {
  if (isNumber(a) && isNumber(b)) return typeof a === typeof b ? Object.is(a, b) : Number(a) === Number(b);
  if (typeof a !== "object" || typeof b !== "object" || a === null || b === null) return a === b;
  if (Array.isArray(a) !== Array.isArray(b)) return false;
  const left = a as JsonObject;
  const right = b as JsonObject;
  const keys = new Set([...Object.keys(left), ...Object.keys(right)]);
  keys.delete("error");
  return [...keys].every((key) => sameJson(left[key], right[key]));
}

function isNumber(json: JsonValue | undefined): json is number | bigint {
  return typeof json === "number" || typeof json === "bigint";
}
