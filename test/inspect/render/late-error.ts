import { fromHex } from "../../../src/core/wire/index.ts";

/** A MetadataResponse v0, written by hand. Its only error is in the second partition of the second topic. */
export const METADATA_WITH_LATE_ERROR: Uint8Array = fromHex(
  [
    "00000059 00000001 00000000 00000002",
    // Topic `a`, without partitions.
    "0000 0001 61 00000000",
    // A topic whose name is HTML and a line break.
    "0000 0004 3c623e0a 00000002",
    "0000 00000006 00000001 00000000 00000000",
    "ffff 00000007 00000002 00000004 00000001 00000002 00000003 00000004 00000001 00000002",
  ]
    .join("")
    .replaceAll(" ", ""),
)!;
