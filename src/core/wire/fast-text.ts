import { allocateText } from "./memory.ts";
import { cachedTexts, claimSlot, isCacheable } from "./text-cache.ts";
import { decodeUtf8 } from "./utf8.ts";

const fromCode = String.fromCharCode;
const { min } = Math;
/** Looked up once, instead of for each text. */
const { utf8Slice } = allocateText(0);

/** Up to this length, creating characters here is faster than calling the platform's decoder. */
const SHORT_READ = 24;

/**
 * Decodes `size` bytes of UTF-8 inside `bytes`. Invalid bytes are replaced as in Java.
 * @param position in `view`, which has the whole buffer
 */
export function readText(bytes: Uint8Array, view: DataView, position: number, size: number): string {
  if (!isCacheable(size)) return readNewText(bytes, position - bytes.byteOffset, view, position, size);
  const slot = claimSlot(view, position, size, 0);
  cachedTexts[slot] ??= readNewText(bytes, position - bytes.byteOffset, view, position, size);
  return cachedTexts[slot];
}

/**
 * Like {@link readText}, for a text that isn't likely to come again.
 * @param at the same place in `bytes` as `position` in `view`
 */
export function readNewText(bytes: Uint8Array, at: number, view: DataView, position: number, size: number): string {
  if (size === 0) return "";
  if (size <= SHORT_READ && isAscii(view, position, size)) return shortText(bytes, at, size);
  if (utf8Slice) {
    const text = utf8Slice.call(bytes, at, at + size);
    if (!text.includes("\ufffd")) return text;
  }
  return decodeUtf8(bytes.subarray(at, at + size)).text;
}

/** Checks at least one byte. The reads can overlap. */
function isAscii(view: DataView, at: number, size: number): boolean {
  if (size < 4) return (view.getInt8(at) | view.getInt8(at + (size >> 1)) | view.getInt8(at + size - 1)) >= 0;
  const last = at + size - 4;
  let all = view.getInt32(last, true);
  for (let p = at; p < last; p += 4) all |= view.getInt32(p, true);
  return (all & 0x80808080) === 0;
}

// One call creates one flat string. Joining strings creates ropes, which are slow to use.
function shortText(b: Uint8Array, p: number, size: number): string {
  // biome-ignore format: a table, a size in a line or two
  switch (size) {
    case 1: return fromCode(b[p]!);
    case 2: return fromCode(b[p]!, b[p + 1]!);
    case 3: return fromCode(b[p]!, b[p + 1]!, b[p + 2]!);
    case 4: return fromCode(b[p]!, b[p + 1]!, b[p + 2]!, b[p + 3]!);
    case 5: return fromCode(b[p]!, b[p + 1]!, b[p + 2]!, b[p + 3]!, b[p + 4]!);
    case 6: return fromCode(b[p]!, b[p + 1]!, b[p + 2]!, b[p + 3]!, b[p + 4]!, b[p + 5]!);
    case 7: return fromCode(b[p]!, b[p + 1]!, b[p + 2]!, b[p + 3]!, b[p + 4]!, b[p + 5]!, b[p + 6]!);
    case 8: return fromCode(b[p]!, b[p + 1]!, b[p + 2]!, b[p + 3]!, b[p + 4]!, b[p + 5]!, b[p + 6]!, b[p + 7]!);
    case 9: return fromCode(b[p]!, b[p + 1]!, b[p + 2]!, b[p + 3]!, b[p + 4]!, b[p + 5]!, b[p + 6]!, b[p + 7]!,
      b[p + 8]!);
    case 10: return fromCode(b[p]!, b[p + 1]!, b[p + 2]!, b[p + 3]!, b[p + 4]!, b[p + 5]!, b[p + 6]!, b[p + 7]!,
      b[p + 8]!, b[p + 9]!);
    case 11: return fromCode(b[p]!, b[p + 1]!, b[p + 2]!, b[p + 3]!, b[p + 4]!, b[p + 5]!, b[p + 6]!, b[p + 7]!,
      b[p + 8]!, b[p + 9]!, b[p + 10]!);
    case 12: return fromCode(b[p]!, b[p + 1]!, b[p + 2]!, b[p + 3]!, b[p + 4]!, b[p + 5]!, b[p + 6]!, b[p + 7]!,
      b[p + 8]!, b[p + 9]!, b[p + 10]!, b[p + 11]!);
    case 13: return fromCode(b[p]!, b[p + 1]!, b[p + 2]!, b[p + 3]!, b[p + 4]!, b[p + 5]!, b[p + 6]!, b[p + 7]!,
      b[p + 8]!, b[p + 9]!, b[p + 10]!, b[p + 11]!, b[p + 12]!);
    case 14: return fromCode(b[p]!, b[p + 1]!, b[p + 2]!, b[p + 3]!, b[p + 4]!, b[p + 5]!, b[p + 6]!, b[p + 7]!,
      b[p + 8]!, b[p + 9]!, b[p + 10]!, b[p + 11]!, b[p + 12]!, b[p + 13]!);
    case 15: return fromCode(b[p]!, b[p + 1]!, b[p + 2]!, b[p + 3]!, b[p + 4]!, b[p + 5]!, b[p + 6]!, b[p + 7]!,
      b[p + 8]!, b[p + 9]!, b[p + 10]!, b[p + 11]!, b[p + 12]!, b[p + 13]!, b[p + 14]!);
    case 16: return fromCode(b[p]!, b[p + 1]!, b[p + 2]!, b[p + 3]!, b[p + 4]!, b[p + 5]!, b[p + 6]!, b[p + 7]!,
      b[p + 8]!, b[p + 9]!, b[p + 10]!, b[p + 11]!, b[p + 12]!, b[p + 13]!, b[p + 14]!, b[p + 15]!);
  }
  // Repeat the last byte up to 24 characters, then cut the text to its size.
  const last = p + size - 1;
  // biome-ignore format: as the table above
  return fromCode(b[p]!, b[p + 1]!, b[p + 2]!, b[p + 3]!, b[p + 4]!, b[p + 5]!, b[p + 6]!, b[p + 7]!,
    b[p + 8]!, b[p + 9]!, b[p + 10]!, b[p + 11]!, b[p + 12]!, b[p + 13]!, b[p + 14]!, b[p + 15]!,
    b[p + 16]!, b[min(p + 17, last)]!, b[min(p + 18, last)]!, b[min(p + 19, last)]!,
    b[min(p + 20, last)]!, b[min(p + 21, last)]!, b[min(p + 22, last)]!, b[last]!).slice(0, size);
}
