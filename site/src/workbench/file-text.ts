import { decodeLeniently } from "../../../src/core/text/index.ts";

/** Reads a dropped file as text. `Blob.text` would ignore the byte order mark of UTF-16. */
export async function readFileText(file: Blob): Promise<string> {
  const bytes = new Uint8Array(await file.arrayBuffer());
  return decodeLeniently(bytes);
}
