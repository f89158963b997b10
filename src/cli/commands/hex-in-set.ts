// Hex is valid base64 too, so `--set` would silently turn the output of `kwire encode` into other bytes.
import { isObject, type JsonValue } from "../../core/codec/index.ts";
import { KwireError } from "../../core/error/index.ts";
import type { TypeLayout } from "../../core/layout/index.ts";
import { joinPath } from "../../core/trace/index.ts";
import { fromHex, toBase64 } from "../../core/wire/index.ts";

const PREFIXED_HEX = /^0x([\da-fA-F]*)$/;
const BARE_HEX = /^[\da-f]{8,}$/;
/** A hint shortens longer values. */
const MAX_SPELLING = 200;

/**
 * Rewrites hex after `0x` as base64, in all bytes of a value.
 * @throws KwireError `usage` for hex without `0x`, or with a digit missing
 */
export function convertHex(type: TypeLayout | undefined, json: JsonValue, path: string): JsonValue {
  if (type?.kind === "array" && Array.isArray(json))
    return json.map((element, index) => convertHex(type.element, element, `${path}[${index}]`));
  if (type?.kind === "struct" && isObject(json)) {
    const typeOf = (key: string): TypeLayout | undefined => type.struct.allFields.find((f) => f.key === key)?.type;
    return Object.fromEntries(
      Object.entries(json).map(([key, value]) => [key, convertHex(typeOf(key), value, joinPath(path, key))]),
    );
  }
  return isBytes(type) && typeof json === "string" ? convertText(json, path) : json;
}

/** Whether JSON has base64 for a type. */
export function isBytes(type: TypeLayout | undefined): boolean {
  return type?.kind === "bytes" || type?.kind === "records";
}

function convertText(text: string, location: string): string {
  const digits = BARE_HEX.test(text) ? text : PREFIXED_HEX.exec(text)?.[1];
  if (digits === undefined) return text;
  const bytes = fromHex(digits);
  if (!bytes)
    throw new KwireError("expected two hex digits for each byte, got an odd number", { code: "usage", location });
  if (digits !== text) return toBase64(bytes);
  const hint = `write ${shorten(`0x${digits}`)}, or the same bytes in base64: ${shorten(toBase64(bytes))}`;
  throw new KwireError("expected base64 or hex after 0x, got hex without 0x", { code: "usage", location, hint });
}

function shorten(text: string): string {
  return text.length > MAX_SPELLING ? `${text.slice(0, 16)}…` : text;
}
