import { allocateText } from "./memory.ts";

/** Node's method also takes a plain Uint8Array. */
const { utf8Write } = allocateText(0);
const encoder = new TextEncoder();
/** Up to this length, writing characters here is faster than calling the platform's encoder. */
const SHORT_WRITE = 32;

/**
 * Writes text as UTF-8 at `at`. There must be room for three bytes per UTF-16 unit.
 * @returns number of bytes; -1 if the text has an unpaired surrogate, which UTF-8 can't encode
 */
export function writeText(text: string, bytes: Uint8Array, at: number): number {
  const { length } = text;
  if (length <= SHORT_WRITE) {
    let i = 0;
    for (; i < length; i++) {
      const code = text.charCodeAt(i);
      if (code > 0x7f) break;
      bytes[at + i] = code;
    }
    if (i === length) return length;
  }
  const size = utf8Write ? utf8Write.call(bytes, text, at) : encoder.encodeInto(text, bytes.subarray(at)).written;
  // If there are as many bytes as characters, all are ASCII.
  return size === length || text.isWellFormed() ? size : -1;
}
