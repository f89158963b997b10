import { COMPRESSION_TYPES, type CompressionType, loadCodecs } from "../../../../src/core/compression/index.ts";

/** Loads each codec that the browser can get, and returns the others. A file can be listed without them, so it never rejects. */
export async function loadAvailableCodecs(): Promise<CompressionType[]> {
  const results = await Promise.allSettled(COMPRESSION_TYPES.map((type) => loadCodecs([type])));
  return COMPRESSION_TYPES.filter((_, i) => results[i]!.status === "rejected");
}
