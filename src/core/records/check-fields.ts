import { WireError } from "../error/index.ts";
import { isUint8Array } from "../wire/index.ts";

/** Returns the error for a value that doesn't fit its field. */
export function invalid(reason: string, path: string, hint?: string): WireError {
  return new WireError(reason, { code: "invalid-value", path, hint });
}

/** @throws WireError `invalid-value` if a value can't be a record's key or value */
export function checkPayload(value: unknown, path: string): void {
  if (typeof value === "string") {
    if (!value.isWellFormed())
      throw invalid("expected valid Unicode, got an unpaired surrogate", path, "Replace it with text.toWellFormed()");
  } else if (value !== null && !isUint8Array(value)) throw invalid("expected bytes, a string or null", path);
}

/** @throws WireError `invalid-value` if a value isn't an array */
export function checkArray(value: unknown, path: string): void {
  if (!Array.isArray(value)) throw invalid("expected an array", path);
}

/** @throws WireError `invalid-value` if a value isn't an object */
export function checkObject(value: unknown, path: string): void {
  if (typeof value !== "object" || value === null) throw invalid("expected an object", path);
}

/**
 * Returns an int64 as a bigint. A number is fine if it's exact, such as `Date.now()`.
 * @throws WireError `invalid-value` for anything else
 */
export function exactInt64(value: unknown, path: string): bigint {
  if (typeof value === "number" && Number.isSafeInteger(value)) return BigInt(value);
  if (typeof value === "number") throw invalid(`${value} isn't exact as an int64`, path);
  if (typeof value !== "bigint") throw invalid("expected an int64 as a bigint or number", path);
  if (BigInt.asIntN(64, value) !== value) throw invalid(`expected an int64, got ${value}`, path);
  return value;
}

/** Like {@link exactInt64}, but returns a number if that is exact, because bigints are slow. */
export function narrowInt64(value: unknown, path: string): number | bigint {
  const number = typeof value === "bigint" ? Number(value) : value;
  return Number.isSafeInteger(number) ? (number as number) : exactInt64(value, path);
}

/** @throws WireError `invalid-value` if a value isn't an integer of so many bits */
export function checkInt(value: number, path: string, bits: 16 | 32): void {
  if (typeof value !== "number" || (value << (32 - bits)) >> (32 - bits) !== value)
    throw invalid(`expected an int${bits}, got ${value}`, path);
}

/** @throws WireError `invalid-value` if a value isn't one of the choices */
export function checkChoice(value: unknown, choices: readonly unknown[], path: string): void {
  if (choices.includes(value)) return;
  const [last, ...others] = choices.toReversed();
  throw invalid(`expected ${others.toReversed().join(", ")} or ${last}, got ${String(value)}`, path);
}
