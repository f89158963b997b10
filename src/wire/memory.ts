/** A Uint8Array that may also have the text methods of Node's Buffer. */
export interface TextBytes extends Uint8Array {
  utf8Slice?(start: number, end: number): string;
  utf8Write?(text: string, start: number): number;
}

interface BufferConstructorLike {
  from(buffer: ArrayBufferLike): TextBytes;
  allocUnsafeSlow(size: number): TextBytes;
}

// Uses the global, so that bundlers don't add a replacement for browsers.
const Buffer = (globalThis as { Buffer?: BufferConstructorLike }).Buffer;

/** Allocates memory that may contain old data. Write all of it before you read it. */
export function allocate(size: number): Uint8Array {
  return new Uint8Array(allocateText(size).buffer);
}

/** Like {@link allocate}, but returns the fastest kind of view on the platform. */
export function allocateText(size: number): TextBytes {
  return Buffer ? Buffer.allocUnsafeSlow(size) : new Uint8Array(size);
}

/** Returns all bytes of a buffer as the fastest kind of view on the platform. */
export function bytesOf(buffer: ArrayBufferLike): TextBytes {
  return Buffer ? Buffer.from(buffer) : new Uint8Array(buffer);
}
