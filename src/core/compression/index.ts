/** The compression types of record batches. Each is loaded when first needed. @module */

export {
  COMPRESSION_LEVELS,
  COMPRESSION_TYPES,
  type CompressionCodec,
  type CompressionType,
  type Inflated,
  type InflateOptions,
  type KeepOutput,
  OutputLimitError,
} from "./codec.ts";
export { damagedFileError, type InflateStream, inflateStream, ZSTD_START } from "./inflate-stream.ts";
export { codecOf, loadCodecs, rawDeflate } from "./load.ts";
export { readLz4Header } from "./lz4-header.ts";
