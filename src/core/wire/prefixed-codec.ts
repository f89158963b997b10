import { leftoverError, WireError } from "../error/index.ts";
import { checkBytes, checkRange } from "./check-range.ts";
import type { ElementLimit } from "./element-limit.ts";
import { FastWriter } from "./fast-writer.ts";
import type { Input, MessageCodec } from "./message-codec.ts";
import { Reader } from "./reader.ts";

/** A number before a message. `version` is the message's version; the others identify the message. */
export type PrefixField = readonly [name: string, type: "int16" | "int32" | "uvarint", value: number];

/**
 * The numbers before a message. They identify the message and its version. Requests and responses have headers instead.
 */
export interface MessagePrefix {
  fields: readonly PrefixField[];
  /** Whether the version is in the message's own first field. */
  isInside?: boolean;
  /** The newest known version, if newer ones are decoded in the same way. */
  newest?: number;
}

/**
 * Makes the codec of a message that contains its version. It encodes `version`, and decodes every version that `bodyOf`
 * knows. Fields that aren't in the bytes get their defaults, and a `version` field has the version of the bytes.
 * @param bodyOf returns the codec of the message without its prefix, at any version
 */
export function makePrefixedCodec<T>(
  version: number,
  bodyOf: (version: number) => MessageCodec<T> | undefined,
  { fields, isInside = false, newest }: MessagePrefix,
): MessageCodec<T> {
  const own = bodyOf(version)!;
  const { subject } = own;

  const versioned = (value: Input<T>): Input<T> =>
    isInside && value ? ({ ...(value as object), version } as Input<T>) : value;
  const writeTo = (writer: FastWriter, value: Input<T>): void => {
    writer.need(5 * fields.length);
    if (!isInside) for (const [, type, number] of fields) writer[type](number);
    own.writeTo(writer, versioned(value));
  };
  const written = (value: Input<T>): FastWriter => {
    const writer = new FastWriter();
    writeTo(writer, value);
    return writer;
  };

  /** Reads the prefix and returns the version in it. */
  const readPrefix = (reader: Reader): number => {
    let said = version;
    for (const [name, type, expected] of fields) {
      const byteOffset = reader.position;
      const got = type === "uvarint" ? reader.unsignedVarint() : reader[type]();
      if (name === "version") said = got;
      else if (got !== expected)
        throw new WireError(`expected ${expected}, got ${got}`, { code: "malformed", byteOffset, path: name });
    }
    return said;
  };

  const decodeAt: MessageCodec<T>["decodeAt"] = (bytes, start, end, options) => {
    checkRange(bytes, start, end);
    const reader = new Reader(bytes, start, end);
    try {
      const said = readPrefix(reader);
      const at = newest !== undefined && said > newest ? newest : said;
      const body = bodyOf(at);
      if (!body) throw new WireError(`unknown version ${said}`, { code: "unknown-version", byteOffset: start });
      const read = body.decodeAt(bytes, isInside ? start : reader.position, end, options);
      if (at !== version) {
        // The bytes replace the first value, so that the heap never holds both values.
        read.value = own.encode(read.value as Input<T>) as T;
        read.value = own.decode(read.value as Uint8Array, options);
      }
      // Later versions add their fields at the end.
      return { value: read.value, end: at === said ? read.end : end };
    } catch (error) {
      throw error instanceof WireError ? error.at({ message: subject }) : error;
    }
  };

  return {
    subject,
    writeTo,
    encode: (value) => written(value).finish(),
    encodePieces: (value) => written(value).finishPieces(),
    decodeAt,
    decode(bytes: Uint8Array, options?: ElementLimit) {
      checkBytes(bytes);
      const { value, end } = decodeAt(bytes, 0, bytes.length, options);
      if (end < bytes.length) throw leftoverError(bytes.length - end, end, subject);
      return value;
    },
  };
}
