import * as today from "../../core/compression/index.ts";

export {
  /** @deprecated Internal, with no replacement. */
  COMPRESSION_TYPES,
  /** @deprecated Import it from `kafka-wire/records`. */
  type CompressionType,
  /** @deprecated Internal, with no replacement. */
  type InflateOptions,
  /** @deprecated Import it from `kafka-wire/records`. */
  loadCodecs,
} from "../../core/compression/index.ts";

/** @deprecated Internal, with no replacement. */
export type Inflated = today.Inflated & { warning?: string | undefined };
/** @deprecated Internal, with no replacement. */
export interface CompressionCodec {
  inflate(bytes: Uint8Array, options: today.InflateOptions): Inflated;
  deflate(bytes: Uint8Array): Uint8Array;
}

/** @deprecated Use `encodeBatch` and `iterateRecords` of `kafka-wire/records`, which compress and decompress batches. */
export function codecOf(type: Parameters<typeof today.codecOf>[0]): CompressionCodec | undefined {
  const codec = today.codecOf(type);
  if (!codec) return undefined;
  return {
    // `list.map(codec.deflate)` must not pass the index as a level.
    deflate: (bytes) => codec.deflate(bytes),
    inflate(bytes, options) {
      const { wrongChecksum, flaw, ...rest } = codec.inflate(bytes, options);
      if (flaw) return { ...rest, warning: flaw.reason };
      return wrongChecksum ? { ...rest, warning: "the lz4 checksum is wrong" } : rest;
    },
  };
}
