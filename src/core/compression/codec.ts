import { WireError } from "../error/index.ts";

/**
 * The compression types in a batch's attributes, by ID.
 * @source Kafka 4.4.0, `CompressionType`
 */
export const COMPRESSION_TYPES = ["none", "gzip", "snappy", "lz4", "zstd"] as const;

/** `none`, `gzip`, `snappy`, `lz4` or `zstd`. */
export type CompressionType = (typeof COMPRESSION_TYPES)[number];

/**
 * The lowest and highest level of each type that has levels here. Kafka also has levels for lz4, but our writer hasn't.
 * @source Kafka 4.3.1, `CompressionType`
 */
export const COMPRESSION_LEVELS: Partial<Record<CompressionType, readonly [min: number, max: number]>> = {
  gzip: [1, 9],
  zstd: [-131_072, 22],
};

/** Returns a copy of bytes that the next call of a codec overwrites. */
export type KeepOutput = (shared: Uint8Array) => Uint8Array;

/** Options for decompressing. */
export interface InflateOptions {
  /** Maximum size of the output. The limit applies during decompression, whatever size the input announces. */
  maxBytes: number;
  /** The magic of the batch. In magic 0, lz4 frames have a wrong header checksum. 2 by default. */
  magic?: number;
  /** Copies output of up to 2 MiB out of the memory that all calls share. By default, it goes to new memory. */
  keep?: KeepOutput | undefined;
}

/** The output. If there is an `error`, it has everything that was decompressed before it. */
export interface Inflated {
  bytes: Uint8Array;
  error: WireError | undefined;
  /** Set if the checksum of the content is wrong. Kafka doesn't check it. */
  wrongChecksum?: { stored: number; computed: number } | undefined;
  /** A fault in the framing for which Kafka rejects the data, although all of it could be decompressed. */
  flaw?: WireError | undefined;
}

/** Reads and writes one compression type in Kafka's framing. */
export interface CompressionCodec {
  /** Never throws for bad input: the result has the error, with its byte offset in the input. */
  inflate(bytes: Uint8Array, options: InflateOptions): Inflated;
  /**
   * @param level the caller checks it against {@link COMPRESSION_LEVELS}. The default is the same as Kafka's.
   * @throws WireError `invalid-value` for a zstd level on a platform that can't compress zstd
   */
  deflate(bytes: Uint8Array, level?: number): Uint8Array;
  /** Like {@link deflate}, but returns a view of shared memory. Copy it before you use any codec again. */
  deflateTransient(bytes: Uint8Array, level?: number): Uint8Array;
}

/** Adds `deflate` to a codec. */
export function completeCodec(codec: Omit<CompressionCodec, "deflate">): CompressionCodec {
  // A Buffer's own `slice` doesn't copy.
  return { ...codec, deflate: (bytes, level) => Uint8Array.prototype.slice.call(codec.deflateTransient(bytes, level)) };
}

/** The error for decompressed data that exceeds its limit. */
export class OutputLimitError extends WireError {
  constructor(maxBytes: number) {
    super(`the decompressed data exceeds the limit of ${maxBytes} bytes`, { code: "limit" });
  }
}
