import { leftoverError, WireError } from "../error/index.ts";
import { checkBytes, checkRange } from "./check-range.ts";
import { type ElementLimit, elementLimitError, MAX_ELEMENTS } from "./element-limit.ts";
import type { EncodedBytes } from "./encoded-bytes.ts";
import { FastReader } from "./fast-reader.ts";
import { FastWriter } from "./fast-writer.ts";
import { isRefusal, refusedPart } from "./find-refused.ts";
import type { UnknownTag } from "./unknown-tag.ts";

/**
 * A value to encode. Fields that you leave out get their defaults, and an int64 can be a number. If the type has
 * several versions, you can set the fields of all of them.
 */
export type Input<T> = VersionInput<T, T>;

/** The input for one of `All` versions. What it contains can be of any of them. */
type VersionInput<T, All> = T extends bigint
  ? bigint | number
  : T extends string | number | boolean | null | undefined | Uint8Array | UnknownTag
    ? T
    : T extends readonly unknown[]
      ? readonly Input<Member<All, number>>[]
      : { readonly [Key in keyof T]?: Input<Member<All, Key>> | undefined };

/** A field or an element, in each version that has it. */
type Member<All, Key> = All extends object ? All[Key & keyof All] : never;

/** Encodes and decodes the body of one message at one version. */
export interface MessageCodec<T> {
  /** `FetchRequest v12`. */
  readonly subject: string;
  /**
   * Decodes a body that fills `bytes`. Bytes and records in it are views, not copies.
   * @throws WireError with the place, `leftover` if bytes are left; TypeError if `bytes` isn't a Uint8Array
   */
  decode(bytes: Uint8Array): T;
  /** Decodes a body with your own limit for array elements. */
  decode(bytes: Uint8Array, options: ElementLimit | undefined): T;
  /**
   * Decodes a body that starts at `start` and can end before `end`.
   * @throws WireError with the place; RangeError if `[start, end)` isn't inside the bytes
   */
  decodeAt(bytes: Uint8Array, start: number, end: number, options?: ElementLimit): { value: T; end: number };
  /**
   * Encodes a body. No other result shares its buffer, so you can transfer it.
   * @throws WireError if a value doesn't fit
   */
  encode(value: Input<T>): EncodedBytes;
  /**
   * Same as {@link MessageCodec.encode}, but returns several pieces to write one after the other. Large bytes and records
   * aren't copied.
   * @throws WireError if a value doesn't fit
   */
  encodePieces(value: Input<T>): Uint8Array[];
  /**
   * Writes a body after what a writer already has.
   * @throws WireError if a value doesn't fit; don't use the writer after that
   */
  writeTo(writer: FastWriter, value: Input<T>): void;
}

/** The functions of a codec. */
export interface CodecParts<T> {
  read: (reader: FastReader) => T;
  write: (writer: FastWriter, value: Input<T>) => void;
  /** Decodes bytes that `read` rejected, or throws an error with the place. */
  readRefused?: (bytes: Uint8Array, start: number, end: number, maxElements: number) => { value: T; end: number };
  /** Encodes a value that `write` rejected, or throws an error with the place. */
  writeRefused?: (value: Input<T>) => Uint8Array;
}

/**
 * Makes a codec from functions that report errors without a place.
 * @param subject start of error messages: `FetchRequest v12`
 */
export function makeCodec<T>(subject: string, parts: CodecParts<T>): MessageCodec<T> {
  return { subject, ...reading(subject, parts), ...writing(subject, parts) };
}

function reading<T>(
  subject: string,
  { read, readRefused }: CodecParts<T>,
): Pick<MessageCodec<T>, "decode" | "decodeAt"> {
  const refused = (
    error: unknown,
    { position, limit, elementsLeft }: FastReader,
    bytes: Uint8Array,
    start: number,
    end: number,
    maxElements: number,
  ): { value: T; end: number } => {
    if (!isRefusal(error)) throw error;
    // This error has no path, because reading again to find it would spend the memory twice.
    if (elementsLeft < 0 && error instanceof WireError)
      throw elementLimitError(maxElements, error.byteOffset! - bytes.byteOffset).at({ message: subject });
    if (readRefused) return readRefused(bytes, start, end, maxElements);
    try {
      // Code that the first release generated can name the field, but only if its buffer ends where the bytes do.
      read(new FastReader(new Uint8Array(bytes.subarray(0, end)), start, end, maxElements));
    } catch (again) {
      if ((again as WireError).path) throw (again as WireError).at({ message: subject });
    }
    // The reader notices the end only after passing it, so any error beyond it means that the input is too short.
    const isInside = error instanceof WireError && position <= limit;
    const {
      code,
      reason,
      byteOffset = position,
    } = isInside ? error : { code: "truncated" as const, reason: "unexpected end of input", byteOffset: limit };
    throw new WireError(reason, {
      code,
      // The reader's positions start with the buffer.
      byteOffset: byteOffset - bytes.byteOffset,
      message: subject,
      hint: "run `kwire decode` to see every field up to there",
    });
  };

  // If this throws, nothing holds the value any more, so `refused` can use its memory.
  const readChecked = (reader: FastReader): T => {
    const value = read(reader);
    reader.end();
    return value;
  };

  return {
    decodeAt(bytes, start, end, options) {
      checkRange(bytes, start, end);
      const maxElements = options?.maxElements ?? MAX_ELEMENTS;
      const reader = new FastReader(bytes, start, end, maxElements);
      try {
        return { value: readChecked(reader), end: reader.position - bytes.byteOffset };
      } catch (error) {
        return refused(error, reader, bytes, start, end, maxElements);
      }
    },
    // Same as decodeAt for all bytes, but creates one object less, which matters for small messages.
    decode(bytes: Uint8Array, options?: ElementLimit) {
      checkBytes(bytes);
      const maxElements = options?.maxElements ?? MAX_ELEMENTS;
      const reader = new FastReader(bytes, 0, bytes.length, maxElements);
      try {
        const value = readChecked(reader);
        if (reader.position === reader.limit) return value;
      } catch (error) {
        const result = refused(error, reader, bytes, 0, bytes.length, maxElements);
        if (result.end === bytes.length) return result.value;
        throw leftoverError(bytes.length - result.end, result.end, subject);
      }
      throw leftoverError(reader.limit - reader.position, reader.position - bytes.byteOffset, subject);
    },
  };
}

function writing<T>(
  subject: string,
  { write, writeRefused }: CodecParts<T>,
): Pick<MessageCodec<T>, "encode" | "encodePieces" | "writeTo"> {
  let likelySize: number | undefined;
  const refused = (error: Error, value: Input<T>): WireError => {
    const alone = (part: unknown): void => {
      const writer = new FastWriter();
      write(writer, part as Input<T>);
      writer.finishPieces();
    };
    return refusedPart(alone, value, error).at({ message: subject });
  };

  /** Undefined if the functions reject the value, although it may be valid. */
  const written = (value: Input<T>): FastWriter | undefined => {
    const writer = new FastWriter(likelySize);
    try {
      write(writer, value);
    } catch (error) {
      if (!isRefusal(error)) throw error;
      if (writeRefused) return undefined;
      throw refused(error, value);
    }
    likelySize = nextLikelySize(likelySize, writer.size);
    return writer;
  };

  return {
    encode: (value) => written(value)?.finish() ?? writeRefused!(value),
    encodePieces: (value) => written(value)?.finishPieces() ?? [writeRefused!(value)],
    writeTo(writer, value) {
      const { written } = writer;
      try {
        write(writer, value);
      } catch (error) {
        if (!isRefusal(error)) throw error;
        if (!writeRefused) throw refused(error, value);
        const bytes = writeRefused(value);
        writer.rewind(written);
        writer.raw(bytes);
      }
    },
  };
}

/**
 * Learns the size of messages, so that memory is allocated only once for each.
 * @param likelySize expected size of the last message
 * @param size its actual size
 */
export function nextLikelySize(likelySize: number | undefined, size: number): number {
  const fits = likelySize !== undefined && size <= likelySize && size >= likelySize >> 2;
  return fits ? likelySize : size + (size >> 3) + 64;
}
