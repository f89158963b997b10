import { type CompressionType, codecOf, OutputLimitError } from "../compression/index.ts";
import { WireError } from "../error/index.ts";
import { joinPath, type Node, note, notesOf, Tracer } from "../trace/index.ts";
import { Reader } from "../wire/index.ts";
import { INFLATED } from "./format.ts";
import type { RecordsContext } from "./options.ts";

/**
 * Decompresses the content of a leaf and reads it into its own trace. If only a part can be decompressed, that part is
 * read. If the compression type isn't loaded, the leaf and the context say so.
 * @param path path of the leaf, for errors
 * @param read reads the decompressed bytes; positions in its error don't apply to the outer bytes
 */
export function inflateLeaf(
  leaf: Node,
  path: string,
  compression: CompressionType,
  magic: number,
  context: RecordsContext,
  read: (reader: Reader, tracer: Tracer) => WireError | undefined,
): WireError | undefined {
  const compressed = leaf.value as Uint8Array;
  const start = leaf.end - compressed.length;
  const codec = codecOf(compression);
  if (!codec) {
    context.missing.add(compression);
    note(leaf, { code: "not-loaded", compression });
    return undefined;
  }
  const {
    bytes,
    error: fault,
    wrongChecksum,
    flaw,
  } = codec.inflate(compressed, { maxBytes: context.inflatedBytes, magic });
  context.inflatedBytes -= bytes.length;
  if (wrongChecksum) note(leaf, { code: "wrong-lz4-checksum", ...wrongChecksum });
  const locate = ({ code, reason, byteOffset = compressed.length }: WireError, remark?: string): WireError =>
    new WireError(remark ? `${reason}. ${remark}` : reason, { code, path, byteOffset: start + byteOffset });
  if (flaw) note(leaf, { code: "error", error: locate(flaw) });
  const tracer = new Tracer(context.budget);
  const root = tracer.open(INFLATED[compression], 0);
  // Without any output, the records would be reported as missing.
  const error = fault && bytes.length === 0 ? undefined : read(new Reader(bytes), tracer);
  tracer.close(bytes.length);
  notesOf(leaf).inner = { bytes, root };
  if (fault) {
    // The codec only knows the rest of the limit. Its hint says what Kafka does if no record is missing.
    const located =
      fault instanceof OutputLimitError
        ? locate(new OutputLimitError(context.maxInflatedBytes))
        : locate(fault, error || bytes.length === 0 ? undefined : fault.hint);
    notesOf(leaf).error = located;
    return located;
  }
  if (!error) return undefined;
  // A position in the decompressed bytes would be mistaken for one in the outer bytes.
  const place =
    error.byteOffset === undefined ? "" : `, at 0x${error.byteOffset.toString(16)} of the decompressed bytes`;
  const inside = joinPath(path, error.path);
  return new WireError(`${error.reason}${place}`, { code: error.code, path: inside, byteOffset: start });
}
