import { readText, wholeView } from "../wire/index.ts";

/** Bytes before the client ID of a request: size, API key, API version, correlation ID. */
const BEFORE_CLIENT_ID = 12;
/** Bytes of a response's size and correlation ID. */
const RESPONSE_HEAD = 8;
const FIRST_FLEXIBLE_PRODUCE = 9;

/** Start of the body, and the client ID that a request's header has from version 1 on. */
export interface Header {
  bodyStart: number;
  clientId: string | null;
}

/** Reads an int16. Bytes after the end count as 0. */
export function int16At(bytes: Uint8Array, at: number): number {
  return ((bytes[at]! << 24) | (bytes[at + 1]! << 16)) >> 16;
}

/** Reads the header of a request's frame. Returns undefined if the header is longer than the frame. */
export function readRequestHeader(frame: Uint8Array, headerVersion: number): Header | undefined {
  const cursor = new Cursor(frame, BEFORE_CLIENT_ID);
  const length = headerVersion > 0 ? cursor.skipString(false) : -1;
  if (headerVersion > 1) cursor.skipTaggedFields();
  if (!cursor.fits) return undefined;
  const position = frame.byteOffset + BEFORE_CLIENT_ID + 2;
  return {
    bodyStart: cursor.position,
    clientId: length < 0 ? null : readText(frame, wholeView(frame.buffer), position, length),
  };
}

/** Finds the body in a response's frame. Returns undefined if the header is longer than the frame. */
export function responseBodyStart(frame: Uint8Array, headerVersion: number): number | undefined {
  const cursor = new Cursor(frame, RESPONSE_HEAD);
  if (headerVersion > 0) cursor.skipTaggedFields();
  return cursor.fits ? cursor.position : undefined;
}

/** Whether a Produce request has acks=0, so that the broker sends no response. */
export function hasNoAcks(frame: Uint8Array, bodyStart: number, apiVersion: number): boolean {
  const cursor = new Cursor(frame, bodyStart);
  // The transactional ID.
  if (apiVersion >= 3) cursor.skipString(apiVersion >= FIRST_FLEXIBLE_PRODUCE);
  return cursor.position + 2 <= frame.length && int16At(frame, cursor.position) === 0;
}

/** Reads fields without exceptions, which would be slow for a capture full of other bytes. */
class Cursor {
  readonly #bytes: Uint8Array;
  position: number;

  constructor(bytes: Uint8Array, position: number) {
    this.#bytes = bytes;
    this.position = position;
  }

  /** Whether everything so far was inside the bytes. */
  get fits(): boolean {
    return this.position <= this.#bytes.length;
  }

  /** Skips a nullable string and returns its length, which is negative for null. */
  skipString(isCompact: boolean): number {
    const length = isCompact ? this.#uvarint() - 1 : int16At(this.#bytes, this.position);
    if (!isCompact) this.position += 2;
    if (length > 0) this.position += length;
    return length;
  }

  skipTaggedFields(): void {
    for (let count = this.#uvarint(); count > 0 && this.fits; count--) {
      this.#uvarint();
      const size = this.#uvarint();
      this.position += size;
    }
  }

  /** A varint that is too long, or longer than the bytes, moves the position beyond them. */
  #uvarint(): number {
    let value = 0;
    for (let factor = 1; factor <= 0x1000_0000; factor *= 0x80) {
      const byte = this.#bytes[this.position++];
      if (byte === undefined) break;
      value += (byte & 0x7f) * factor;
      if (byte < 0x80) return value;
    }
    this.position = Number.POSITIVE_INFINITY;
    return 0;
  }
}
