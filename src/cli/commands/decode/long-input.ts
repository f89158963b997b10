// Tells from the start of a long input that a command can't succeed.

import type { Catalog } from "../../../core/catalog/index.ts";
import { KwireError } from "../../../core/error/index.ts";
import { decodeRecords } from "../../../core/protocol/index.ts";
import { MAX_TEXT_LENGTH, textOfBytes } from "../../../inspect/input/index.ts";
import { isZeros } from "../../io/endless-zeros.ts";
import { isLogSegment } from "../../io/file-kind.ts";
import { type Framing, hasRequestHeader, type MessageReader, sizeAt } from "./message-reader.ts";

const START_HINT = "kwire only decoded the start of this long input";
/** Guessing takes hundreds of times the memory of the bytes. */
const GUESSED_BYTES = 1 << 16;

/** @throws KwireError `limit` for text */
export function expectBinary(start: Uint8Array): void {
  if (textOfBytes(start) === undefined) return;
  throw new KwireError(`expected at most ${MAX_TEXT_LENGTH} characters of text, got more`, {
    code: "limit",
    hint: "pass the bytes as binary. To read a log, run kwire explain",
  });
}

/** @throws KwireError if the first message has an error that more bytes can't repair */
export function expectMessage(start: Uint8Array, reader: MessageReader, { sizePrefix, body }: Framing): void {
  // An error in one frame doesn't hide the next.
  if (sizePrefix && !body && sizeAt(start, 0) !== undefined) return;
  expectNoLastingError(start, (bytes) => {
    const { frame, message } = reader.read(bytes);
    return (frame ?? message).error;
  });
}

/** @throws KwireError if the first batch has an error that more bytes can't repair */
export function expectRecords(start: Uint8Array, catalog: Catalog): void {
  // An error in one batch doesn't hide the next.
  if (!isLogSegment(start)) expectNoLastingError(start, (bytes) => decodeRecords(catalog, bytes).error);
}

/** @throws KwireError if a request has neither a size nor a header. You may send one that is otherwise malformed. */
export function expectRequest(start: Uint8Array, catalog: Catalog): void {
  expectBinary(start);
  if (sizeAt(start, 0) !== undefined || hasRequestHeader(catalog, start, true)) return;
  throw new KwireError("expected a request that begins with its size", { code: "malformed", hint: START_HINT });
}

/**
 * Checks a start whose framing is unknown.
 * @throws KwireError if it's neither frames nor batches, and `decode` has an error that more bytes can't repair
 */
export function expectKafkaBytes(start: Uint8Array, decode: (bytes: Uint8Array) => KwireError | undefined): void {
  expectBinary(start);
  if (isZeros(start)) throw new KwireError("expected a message, got zeros", { code: "malformed", hint: START_HINT });
  if (sizeAt(start, 0) !== undefined || isLogSegment(start)) return;
  expectNoLastingError(start.subarray(0, GUESSED_BYTES), decode);
}

/**
 * Decodes the start of an input.
 * @throws KwireError the error of `decode`, if more bytes can't repair it
 */
function expectNoLastingError(start: Uint8Array, decode: (bytes: Uint8Array) => KwireError | undefined): void {
  const findError = (bytes: Uint8Array): KwireError | undefined => {
    try {
      return decode(bytes);
    } catch (error) {
      if (error instanceof KwireError) return error;
      throw error;
    }
  };
  const error = findError(start);
  // An error that is due to the missing bytes changes with their number.
  const errorInHalf = findError(start.subarray(0, start.length / 2));
  if (!error || (error.code !== "leftover" && error.message !== errorInHalf?.message)) return;
  const { reason, code, location } = error;
  throw new KwireError(reason, { code, location, hint: START_HINT });
}
