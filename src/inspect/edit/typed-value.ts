import type { NamedValues } from "../../core/catalog/index.ts";
import type { Value } from "../../core/layout/index.ts";
import { encodeUtf8, fromBase64, fromHex, INTEGER_RANGES, parseUuid, Writer } from "../../core/wire/index.ts";
import { invalidEdit } from "./invalid-edit.ts";

/** A value for an edit. It can also be text that somebody typed. */
export type Typed = string | number | bigint | boolean | null | Uint8Array;

const { int32, uint32, int64 } = INTEGER_RANGES;
const RANGES: Readonly<Record<string, readonly [bigint, bigint]>> = {
  ...INTEGER_RANGES,
  uvarint: uint32,
  varint: int32,
  varlong: int64,
};

/** Returns the lowest and the highest number of an integer type; undefined for other types. */
export function rangeOf(type: string): readonly [lowest: bigint, highest: bigint] | undefined {
  return RANGES[type];
}

/**
 * Converts typed text to a value of a type.
 * @param names names of the values, which you can type instead; join the names of bits with |
 * @throws KwireError `invalid-value` with what was expected
 */
export function parseTyped(type: string, typed: Typed, names?: NamedValues): Exclude<Value, unknown[]> {
  const range = RANGES[type];
  const isBytes = !range && !["bool", "float64", "uuid", "string"].includes(type);
  if (typed === null) {
    if (isBytes || type === "string") return null;
    throw invalidEdit("null is not allowed");
  }
  if (typed instanceof Uint8Array) {
    if (isBytes) return typed;
    throw invalidEdit(`expected a value of type ${type}, got bytes`);
  }
  const text = String(typed).trim();
  if (range) return wholeNumber(type, (names && numberOfName(names, text)) ?? text, range);
  switch (type) {
    case "bool":
      if (/^(?:true|1|yes)$/i.test(text)) return true;
      if (/^(?:false|0|no)$/i.test(text)) return false;
      throw invalidEdit(`expected true or false, got "${text}"`);
    case "float64": {
      const number = Number(text);
      if (text === "" || (Number.isNaN(number) && !/^nan$/i.test(text)))
        throw invalidEdit(`expected a number, got "${text}"`);
      return number;
    }
    case "uuid":
      if (!parseUuid(text))
        throw invalidEdit(`expected a UUID (22 characters of base64url, or 32 hex digits), got "${text}"`);
      return text;
    case "string":
      if (!String(typed).isWellFormed()) throw invalidEdit("expected valid Unicode, got an unpaired surrogate");
      return String(typed);
    default: {
      const digits = text.replace(/[\s:]/g, "");
      // Hex with a missing digit could be mistaken for base64.
      if (digits.length % 2 === 1 && /^[0-9a-f]+$/i.test(digits))
        throw invalidEdit("expected two hex digits for each byte, got an odd number");
      const bytes = fromHex(digits) ?? fromBase64(text);
      if (!bytes) throw invalidEdit("expected bytes as hex or base64");
      return bytes;
    }
  }
}

/** Returns the number for a name, or for several names of bits; undefined if the text starts like a number. */
function numberOfName({ isBits, values }: NamedValues, text: string): string | undefined {
  if (!/^[a-z_]/i.test(text)) return undefined;
  const numberOf = (word: string): bigint => {
    const found = values.find(({ name }) => name.toLowerCase() === word.trim().toLowerCase());
    if (!found) throw invalidEdit(`expected one of ${values.map(({ name }) => name).join(", ")}, got "${word.trim()}"`);
    const number = BigInt(found.value);
    return isBits && number >= 0n ? 1n << number : number;
  };
  return String(isBits ? text.split("|").reduce((sum, word) => sum | numberOf(word), 0n) : numberOf(text));
}

function wholeNumber(type: string, text: string, [lowest, highest]: readonly [bigint, bigint]): number | bigint {
  if (!/^[-+]?(?:0x[0-9a-f]+|\d[\d_ ]*)$/i.test(text)) throw invalidEdit(`expected an integer, got "${text}"`);
  const digits = text.replace(/[_ +-]/g, "");
  const value = (text.startsWith("-") ? -1n : 1n) * BigInt(digits);
  if (value < lowest || value > highest)
    throw invalidEdit(`expected ${type} from ${lowest} to ${highest}, got ${value}`);
  return type === "int64" || type === "varlong" ? value : Number(value);
}

/** Encodes a value without its length, as in records and frames. It must have the right type. */
export function fixedBytes(type: string, value: Value): Uint8Array {
  const writer = new Writer(16);
  switch (type) {
    case "int8":
    case "int16":
    case "uint16":
    case "int32":
    case "uint32":
    case "int64":
    case "float64":
    case "varint":
    case "varlong":
      writer[type](value as never);
      break;
    case "uvarint":
      writer.unsignedVarint(value as number);
      break;
    case "bool":
      writer.int8(value ? 1 : 0);
      break;
    case "uuid":
      writer.raw(parseUuid(value as string)!);
      break;
    case "string":
      writer.raw(encodeUtf8(value as string));
      break;
    default:
      writer.raw(value as Uint8Array);
  }
  return writer.finish();
}
