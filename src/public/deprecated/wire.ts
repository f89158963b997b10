import { WireError } from "../../core/error/index.ts";
import { type CodecParts, FastReader, type FastWriter, type MessageCodec, makeCodec } from "../../core/wire/index.ts";

export {
  /** @deprecated Internal, with no replacement. */
  allocate,
  /** @deprecated Internal, with no replacement. */
  type CodecParts,
  /** @deprecated Internal, with no replacement. */
  checkBytes,
  /** @deprecated Internal, with no replacement. */
  checkRange,
  /** @deprecated Internal, with no replacement. */
  crc32,
  /** @deprecated Internal, with no replacement. */
  crc32c,
  /** @deprecated Internal, with no replacement. */
  decodeUtf8,
  /** @deprecated Use `TextEncoder`. */
  encodeUtf8,
  /** @deprecated Internal, with no replacement. */
  formatUtcTime,
  /** @deprecated Internal, with no replacement. */
  formatUuid,
  /** @deprecated Internal, with no replacement. */
  formatUuidHex,
  /** @deprecated Internal, with no replacement. */
  fromBase64,
  /** @deprecated Internal, with no replacement. */
  hex32,
  /** @deprecated Internal, with no replacement. */
  INTEGER_RANGES,
  /** @deprecated Internal, with no replacement. */
  type IntegerType,
  /** @deprecated Internal, with no replacement. */
  parseUuid,
  /** @deprecated Internal, with no replacement. */
  plainBytes,
  /** @deprecated Internal, with no replacement. */
  Reader,
  /** @deprecated Internal, with no replacement. */
  toBase64,
  /** @deprecated Internal, with no replacement. */
  uvarintSize,
  /** @deprecated Internal, with no replacement. */
  Writer,
  /** @deprecated Internal, with no replacement. */
  ZERO_UUID,
} from "../../core/wire/index.ts";
export {
  /** @deprecated Internal, with no replacement. */
  nextLikelySize,
} from "../../core/wire/message-codec.ts";

/** @deprecated Run `kwire generate ts` again. */
export type ApiFacts = Readonly<Record<"apiKey" | "apiVersion" | "headerVersion", number>>;
/** @deprecated Run `kwire generate ts` again. */
export type ApiCodec<T> = MessageCodec<T> & ApiFacts;
/** @deprecated Run `kwire generate ts` again. */
export type ReadSteps = readonly (readonly [key: string, read: string | ((reader: FastReader) => unknown)])[];
/** @deprecated Run `kwire generate ts` again. */
export type WriteSteps = readonly (readonly [string, string | ((writer: FastWriter, value: never) => void)])[];

/** Whether reading fails at the first byte after the end. `makeCodec` reads bad bytes again with such a reader. */
function isExact(reader: FastReader): boolean {
  return reader.limit === reader.view.byteLength;
}

/** @deprecated Run `kwire generate ts` again. */
export function makeApiCodec<T>(subject: string, parts: CodecParts<T>, facts: ApiFacts): ApiCodec<T> {
  return { ...makeCodec(subject, parts), ...facts };
}

/** @deprecated Run `kwire generate ts` again. */
export function readLocated(reader: FastReader, error: unknown, start: number, steps: ReadSteps): unknown {
  if (!isExact(reader)) return error;
  const again = new FastReader(reader.bytes, start);
  for (const [key, read] of steps) {
    const { position } = again;
    try {
      if (typeof read === "string") again[read as "int8"]();
      else read(again);
    } catch {
      return within(error, key, position);
    }
  }
  return error;
}

/** @deprecated Run `kwire generate ts` again. */
export function elementLocated(error: unknown, index: number, reader?: FastReader): unknown {
  return reader && isExact(reader) ? within(error, `[${index}]`, reader.position) : error;
}

/** @deprecated Run `kwire generate ts` again. */
export function tagLocated(
  reader: FastReader,
  error: unknown,
  tag: number,
  keys: Readonly<Record<number, string>>,
): unknown {
  return isExact(reader) && !Number.isNaN(tag) ? within(error, keys[tag] ?? `tag(${tag})`, reader.position) : error;
}

/** @deprecated Run `kwire generate ts` again. `makeCodec` finds the field that can't be written. */
export function writeLocated(error: unknown, _value: object, _steps: WriteSteps): unknown {
  return error;
}

/** Puts a key before the path of an error. */
function within(error: unknown, key: string, position: number): WireError {
  const cause = error instanceof WireError ? error : new WireError("unexpected end of input", { code: "truncated" });
  const { code, reason, path = "", byteOffset = position } = cause;
  const whole = key && /^\w/.test(path) ? `${key}.${path}` : key + path;
  return new WireError(reason, { code, byteOffset, path: whole || undefined });
}
