import type { WireError } from "../error/index.ts";

/**
 * The compression types in a batch's attributes, by ID.
 * @source Kafka 4.4.0, `CompressionType`
 */
export const COMPRESSION_TYPES = ["none", "gzip", "snappy", "lz4", "zstd"] as const;

/** `none`, `gzip`, `snappy`, `lz4` or `zstd`. */
export type CompressionType = (typeof COMPRESSION_TYPES)[number];

/** Options for decompressing. */
export interface InflateOptions {
  /** Maximum size of the output. The limit applies during decompression, whatever size the input announces. */
  maxBytes: number;
  /** The magic of the batch. In magic 0, lz4 frames have a wrong header checksum. 2 by default. */
  magic?: number;
}

/** The output. If there is an `error`, it has everything that was decompressed before it. */
export interface Inflated {
  bytes: Uint8Array;
  error: WireError | undefined;
  /** Set if the checksum of the content is wrong. Kafka doesn't check it. */
  wrongChecksum?: { stored: number; computed: number } | undefined;
}

/** Reads and writes one compression type in Kafka's framing. */
export interface CompressionCodec {
  /** Never throws for bad input: the result has the error, with its byte offset in the input. */
  inflate(bytes: Uint8Array, options: InflateOptions): Inflated;
  deflate(bytes: Uint8Array): Uint8Array;
}
