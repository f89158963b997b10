import { WireError } from "../error/index.ts";
import { plainBytes, Writer } from "../wire/index.ts";
import { type CompressionCodec, completeCodec, type Inflated, type InflateOptions } from "./codec.ts";
import { chooseChunkSize, chooseInflateChunkSize, type InflateSync, nodeZlib, tryInflate } from "./node-zlib.ts";
import { copyToNewMemory, corrupt, inflateInto, type Output } from "./output.ts";
import { ZlibContext } from "./zlib-context.ts";
import { readFrame } from "./zstd/frame.ts";
import { MAGIC, MAX_BLOCK, readFrameHeader, TruncatedFrameError, type ZstdFrameHeader } from "./zstd/header.ts";
import { inputOf, type ZstdInput } from "./zstd/input.ts";

/** A guess of how many times longer than the input the output is. */
const USUAL_RATIO = 4;
/** Node's zlib reads one frame per call, and a call takes as long as some kilobytes. */
const MAX_CALLS = 16;
/** For shorter input, our own decoder is done before zlib has set itself up. */
const WORTH_A_CALL = 1024;
/** zlib allocates the window first. For a large one that takes milliseconds, too long for few bytes. */
const LARGE_WINDOW = 2 ** 26;
const FEW_BYTES = 2 ** 16;
/** `ZSTD_c_compressionLevel` in zstd.h. */
const LEVEL_PARAMETER = 100;
/** @source zstd-jni, `ZstdInputStreamNoFinalizer`, which misses a truncated frame in the same buffer as a whole one */
const TRUNCATED_TAIL = "Kafka may store this batch, and Java may read it, but librdkafka can't";
const scratch = new Uint8Array(MAX_BLOCK);
/** A context keeps the memory of its window. Levels up to 19 need at most this size. */
const MAX_KEPT_WINDOW = 2 ** 23;
const decompressor = new ZlibContext("createZstdDecompress");
/** The compressor for the last level. */
let compressor: { level: number | undefined; context: ZlibContext } | undefined;

/** zstd frames, one after the other. Node's zlib reads them if it has zstd, else our own decoder. */
export const zstd: CompressionCodec = completeCodec({
  inflate,
  deflateTransient: (bytes, level) => {
    const params: Record<number, number> = level === undefined ? {} : { [LEVEL_PARAMETER]: level };
    if (!compressor || compressor.level !== level) {
      compressor?.context.close();
      compressor = { level, context: new ZlibContext("createZstdCompress", { params }) };
    }
    const chunkSize = chooseChunkSize(bytes);
    const compressed =
      compressor.context.run(bytes, { expected: bytes.length, maxBytes: Number.POSITIVE_INFINITY, chunkSize }) ??
      nodeZlib()?.zstdCompressSync?.(bytes, { chunkSize, params });
    if (compressed) return compressed;
    if (level === undefined) return writeStored(bytes);
    throw new WireError("this platform can't compress zstd: leave out the level, or use Node", {
      code: "invalid-value",
    });
  },
});

function inflate(bytes: Uint8Array, { maxBytes, keep = copyToNewMemory }: InflateOptions): Inflated {
  const shared = inflateInContext(bytes, maxBytes);
  if (shared) return { bytes: keep(shared), error: undefined };
  if (bytes.length < WORTH_A_CALL) {
    const inflated = inflateInto(
      Math.min(maxBytes, MAX_BLOCK),
      0,
      (output) => read(plainBytes(bytes), output, undefined),
      scratch,
      keep,
    );
    // zlib is faster for long output. It also accepts a few damaged frames, as Kafka does.
    if (!inflated.error) return inflated;
  }
  const zlib = nodeZlib()?.zstdDecompressSync;
  const expected = zlib ? 0 : bytes.length * USUAL_RATIO;
  return inflateInto(maxBytes, expected, (output) => read(plainBytes(bytes), output, zlib));
}

/** Only takes exactly one whole frame, because a context that stops inside a frame would continue it in the next call. */
function inflateInContext(bytes: Uint8Array, maxBytes: number): Uint8Array | undefined {
  let header: ZstdFrameHeader;
  try {
    header = readFrameHeader(bytes, 0);
  } catch {
    return undefined;
  }
  if (header.isSkippable || header.window > MAX_KEPT_WINDOW) return undefined;
  const { end, largestOutput } = measureFrame(bytes, header);
  if (end !== bytes.length) return undefined;
  return decompressor.run(bytes, {
    expected: header.contentSize ?? largestOutput,
    // After a larger window, a context would accept copies from beyond this one.
    maxBytes: Math.min(maxBytes, header.window),
    chunkSize: chooseInflateChunkSize(header.contentSize ?? bytes.length * USUAL_RATIO, maxBytes),
  });
}

function read(bytes: Uint8Array, output: Output, zlib: InflateSync | undefined): void {
  let input: ZstdInput | undefined;
  const readByOurs = (header: ZstdFrameHeader): number => {
    input ??= inputOf(bytes);
    return readFrame(input, header, output);
  };
  /** Returns where the frame ends. */
  const readAt = (at: number, frame: number): number => {
    const header = readFrameHeader(bytes, at);
    output.allow(header.contentSize ?? 0);
    if (header.isSkippable) return header.end;
    const isWorthIt = frame < MAX_CALLS && (header.window < LARGE_WINDOW || bytes.length - at > FEW_BYTES);
    const end = zlib && isWorthIt && output.left > 0 ? measureFrame(bytes, header).end : Infinity;
    if (!zlib || end > bytes.length) return readByOurs(header);
    // With more input, zlib would also read the next frame, and report no error if only its first bytes are there.
    const oneFrame = bytes.subarray(at, end);
    const inflated = tryInflate(zlib, oneFrame, output.left, header.contentSize ?? oneFrame.length * USUAL_RATIO);
    // This is final. Our decoder only finds the place of the error and the output before it, which zlib doesn't return.
    if (!inflated) throw corrupt("zstd: Node's zlib rejects the frame", readByOurs(header));
    output.adopt(inflated.bytes);
    return at + inflated.read;
  };
  for (let at = 0, frame = 0; frame === 0 || at < bytes.length; frame++) {
    try {
      at = readAt(at, frame);
    } catch (error) {
      // Without its four bytes of magic, the rest may not be a frame.
      if (!(error instanceof TruncatedFrameError) || frame === 0 || at + 4 > bytes.length) throw error;
      const reason = `${error.reason}: the data ends inside frame ${frame + 1}`;
      throw new WireError(reason, { code: "malformed", byteOffset: error.byteOffset, hint: TRUNCATED_TAIL });
    }
  }
}

/** Follows the headers of a frame's blocks. If the frame is truncated, `end` is greater than `bytes.length`. */
function measureFrame(
  bytes: Uint8Array,
  { end, hasChecksum, window }: ZstdFrameHeader,
): { end: number; largestOutput: number } {
  let largestOutput = 0;
  for (let at = end; at + 3 <= bytes.length;) {
    const blockHeader = bytes[at]! | (bytes[at + 1]! << 8) | (bytes[at + 2]! << 16);
    const repeatsOneByte = (blockHeader & 6) === 2;
    const isCompressed = (blockHeader & 6) === 4;
    at += 3 + (repeatsOneByte ? 1 : blockHeader >> 3);
    largestOutput += isCompressed ? Math.min(window, MAX_BLOCK) : blockHeader >> 3;
    if (blockHeader & 1) return { end: at + (hasChecksum ? 4 : 0), largestOutput };
  }
  return { end: bytes.length + 1, largestOutput };
}

/** Writes a frame without compression, for platforms that have none. */
function writeStored(bytes: Uint8Array): Uint8Array {
  const writer = new Writer(bytes.length + 32);
  littleEndian(writer, MAGIC, 4);
  writer.int8(0xa0 - 0x100); // one segment, a content size of four bytes
  littleEndian(writer, bytes.length, 4);
  for (let at = 0; at === 0 || at < bytes.length; at += MAX_BLOCK) {
    const block = bytes.subarray(at, at + MAX_BLOCK);
    const last = at + MAX_BLOCK >= bytes.length ? 1 : 0;
    littleEndian(writer, block.length * 8 + last, 3);
    writer.raw(block);
  }
  return writer.finish();
}

function littleEndian(writer: Writer, value: number, width: number): void {
  for (let i = 0; i < width; i++) writer.int8((value >>> (8 * i)) & 0xff);
}
