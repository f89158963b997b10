import { codecOf, type Inflated, rawDeflate } from "../../compression/index.ts";
import { KwireError, WireError } from "../../error/index.ts";
import { crc32 } from "../../wire/index.ts";
import { quote } from "../text.ts";

/** Decompresses the data of a block in a container. */
export type BlockCodec = (data: Uint8Array, maxBytes: number) => Inflated;

const CRC_SIZE = 4;

/** Each function returns undefined if its library isn't loaded. */
const CODECS = new Map<string, () => BlockCodec | undefined>([
  ["deflate", rawDeflate],
  ["snappy", () => codecOf("snappy") && inflateSnappy],
  ["zstandard", () => codecOf("zstd") && ((data, maxBytes) => codecOf("zstd")!.inflate(data, { maxBytes }))],
]);

/**
 * Returns a codec by its name in a container; undefined for `null`.
 * @throws KwireError `schema` if it's unknown, or isn't loaded
 * @source Avro 1.12, "Required Codecs" and "Optional Codecs"
 */
export function blockCodecOf(name: string, onMissing: () => void): BlockCodec | undefined {
  if (name === "null") return undefined;
  const codec = CODECS.get(name)?.();
  if (codec) return codec;
  if (!CODECS.has(name)) {
    const reason = `expected the codec null, deflate, snappy or zstandard, got ${quote(name.slice(0, 40))}`;
    throw new KwireError(reason, { code: "schema" });
  }
  onMissing();
  throw new KwireError(`the codec ${name} isn't loaded yet`, { code: "schema" });
}

/** The CRC of the content follows the block. */
function inflateSnappy(data: Uint8Array, maxBytes: number): Inflated {
  const { bytes, error } = codecOf("snappy")!.inflate(data.subarray(0, -CRC_SIZE), { maxBytes });
  const stored = data.subarray(-CRC_SIZE).reduce((crc, byte) => crc * 256 + byte, 0);
  if (error || stored === crc32(bytes)) return { bytes, error };
  return { bytes, error: new WireError("snappy: wrong checksum", { code: "malformed" }) };
}
