import { WireError } from "../error/index.ts";
import { COMPRESSION_TYPES, type CompressionCodec, type CompressionType, type Inflated } from "./codec.ts";

/** Each module is loaded when first needed, so that a page without compressed batches loads no library. */
const LOADERS: Record<Exclude<CompressionType, "none">, () => Promise<CompressionCodec>> = {
  gzip: async () => {
    const module = await import("./gzip.ts");
    inflateRaw = module.inflateRaw;
    return module.gzip;
  },
  snappy: async () => (await import("./snappy.ts")).snappy,
  lz4: async () => (await import("./lz4.ts")).lz4,
  zstd: async () => (await import("./zstd.ts")).zstd,
};

let inflateRaw: ((bytes: Uint8Array, maxBytes: number) => Inflated) | undefined;

const loaded = new Map<CompressionType, CompressionCodec>([
  [
    "none",
    {
      inflate: (bytes) => ({ bytes, error: undefined }),
      deflate: (bytes) => bytes,
      deflateTransient: (bytes) => bytes,
    },
  ],
]);

/**
 * Loads compression types, all by default. After that, reading and writing compressed records is synchronous. Every type can be
 * read everywhere. zstd can only compress in Node, Bun and Deno.
 *
 * All calls share memory that stays in use: at most 4.3 MiB for batches and CRCs, 4.1 MiB each for snappy and lz4, and
 * 2 MiB for gzip and zstd. On Node 26, they also reuse three compressors and decompressors of zlib.
 * @throws WireError `invalid-value` for an unknown type
 * @throws whatever the platform throws where a module cannot be fetched
 */
export async function loadCodecs(
  types: CompressionType | Iterable<CompressionType> = COMPRESSION_TYPES,
): Promise<void> {
  // One after the other: in Jest, imports that run at the same time fail if they share a module.
  for (const type of typeof types === "string" ? [types] : types) {
    if (!COMPRESSION_TYPES.includes(type))
      throw new WireError(`expected a compression type (${COMPRESSION_TYPES.join(", ")}), got "${type}"`, {
        code: "invalid-value",
      });
    if (type !== "none" && !loaded.has(type)) loaded.set(type, await LOADERS[type]());
  }
}

/** Returns a compression type that was loaded; undefined if {@link loadCodecs} wasn't called for it. */
export function codecOf(type: CompressionType): CompressionCodec | undefined {
  return loaded.get(type);
}

/** Returns the reader for deflate without gzip's framing; undefined if {@link loadCodecs} wasn't called for gzip. */
export function rawDeflate(): typeof inflateRaw {
  return inflateRaw;
}
