import type { CompressionCodec, Inflated, InflateOptions } from "../../../src/core/compression/index.ts";

/** Runs something as in a browser, which has no zlib. */
export function withoutZlib<T>(run: () => T): T {
  const { getBuiltinModule } = process;
  process.getBuiltinModule = (() => undefined) as unknown as typeof getBuiltinModule;
  try {
    return run();
  } finally {
    process.getBuiltinModule = getBuiltinModule;
  }
}

/** Inflates with Node's zlib, and as a browser does. */
export function inflateOnBoth(
  codec: CompressionCodec,
  bytes: Uint8Array,
  options: InflateOptions,
): { node: Inflated; browser: Inflated } {
  return { node: codec.inflate(bytes, options), browser: withoutZlib(() => codec.inflate(bytes, options)) };
}
