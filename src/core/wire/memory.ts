/** A Uint8Array that may also have the text methods of Node's Buffer. */
export interface TextBytes extends Uint8Array {
  utf8Slice?(start: number, end: number): string;
  latin1Slice?(start: number, end: number): string;
  utf8Write?(text: string, start: number): number;
}

interface BufferConstructorLike {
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

/** Rounds up a size of at most 1 GiB. */
export function roundUpToPowerOf2(size: number): number {
  return 1 << (32 - Math.clz32(size - 1));
}

/** Keeps the view of the last buffer, but not of a large one, because that would keep its memory. */
const MAX_KEPT = 1 << 21;
let keptBuffer: ArrayBufferLike | undefined;
let keptView: DataView;

/** Returns a view of a whole buffer. Creating one takes as long as decoding a small message. */
export function wholeView(buffer: ArrayBufferLike): DataView {
  return buffer === keptBuffer ? keptView : newView(buffer);
}

function newView(buffer: ArrayBufferLike): DataView {
  const view = new DataView(buffer);
  if ((buffer.maxByteLength ?? view.byteLength) <= MAX_KEPT) {
    keptBuffer = buffer;
    keptView = view;
  }
  return view;
}
