import { WireError } from "../../error/index.ts";
import { hex32 } from "../../wire/index.ts";
import { corrupt } from "../output.ts";

/** The first four bytes of a frame. */
export const MAGIC = 0xfd2fb528;
/** The first four bytes of a frame to skip, without their lowest four bits, which can be anything. */
export const SKIPPABLE_MAGIC = 0x184d2a5;
/** Maximum window size: zstd rejects larger ones by default. */
const MAX_WINDOW = 2 ** 27;
/** Maximum size of a block, before and after decompression. */
export const MAX_BLOCK: number = 2 ** 17;

/** The size of the longest header. */
export const LARGEST_HEADER = 18;

/** The header of a frame. */
export interface ZstdFrameHeader {
  /** Start of the first block, or of the next frame if this one can be skipped. */
  end: number;
  isSkippable: boolean;
  /** The largest offset of a copy. */
  window: number;
  /** Decompressed size of the frame; undefined if the header doesn't contain it. */
  contentSize: number | undefined;
  hasChecksum: boolean;
}

/**
 * Reads the header of a frame.
 * @throws WireError `malformed`; `limit` if the window is too large
 */
export function readFrameHeader(bytes: Uint8Array, start: number): ZstdFrameHeader {
  const magic = littleEndian(bytes, start, 4);
  if (magic >>> 4 === SKIPPABLE_MAGIC) {
    const end = start + 8 + littleEndian(bytes, start + 4, 4);
    if (end > bytes.length) throw new TruncatedFrameError(end - start, bytes.length - start, start);
    return { end, isSkippable: true, window: 0, contentSize: undefined, hasChecksum: false };
  }
  if (magic !== MAGIC)
    throw corrupt(`zstd: expected a frame, which starts with ${hex32(MAGIC)}, got ${hex32(magic)}`, start);
  const flags = littleEndian(bytes, start + 4, 1);
  if (flags & 0x08) throw corrupt("zstd: expected the reserved bit of the header to be 0", start + 4);
  // The window of a frame with a single segment is its whole content.
  const isSingleSegment = (flags & 0x20) !== 0;
  const dictionaryAt = start + (isSingleSegment ? 5 : 6);
  const sizeAt = dictionaryAt + [0, 1, 2, 4][flags & 3]!;
  const sizeWidth = [isSingleSegment ? 1 : 0, 2, 4, 8][flags >> 6]!;
  const dictionary = littleEndian(bytes, dictionaryAt, sizeAt - dictionaryAt);
  const size = littleEndian(bytes, sizeAt, sizeWidth) + (sizeWidth === 2 ? 256 : 0);
  if (dictionary !== 0) throw corrupt(`zstd: dictionaries are not supported: ${dictionary}`, dictionaryAt);
  const windowCode = bytes[start + 5]!;
  const window = isSingleSegment ? size : 2 ** (10 + (windowCode >> 3)) * (1 + (windowCode & 7) / 8);
  if (window > MAX_WINDOW) {
    const reason = `zstd: expected a window of at most ${MAX_WINDOW} bytes, got ${window}`;
    throw new WireError(reason, { code: "limit", byteOffset: start + 5 });
  }
  const contentSize = sizeWidth === 0 ? undefined : size;
  return { end: sizeAt + sizeWidth, isSkippable: false, window, contentSize, hasChecksum: (flags & 0x04) !== 0 };
}

/** The error for data that ends inside a frame. */
export class TruncatedFrameError extends WireError {
  constructor(expected: number, left: number, byteOffset: number) {
    super(`zstd: expected ${expected} bytes, got ${left}`, { code: "malformed", byteOffset });
  }
}

function littleEndian(bytes: Uint8Array, at: number, width: number): number {
  if (at + width > bytes.length)
    throw new TruncatedFrameError(width, Math.max(bytes.length - at, 0), Math.min(at, bytes.length));
  let value = 0;
  for (let i = 0, weight = 1; i < width; i++, weight *= 256) value += bytes[at + i]! * weight;
  return value;
}
