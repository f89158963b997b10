/** Each read is a call to another process, so a search reads much at once. */
const READ_BYTES = 1 << 22;
/** A search can stop after each chunk, and one of a compressed file can be a hundred times as long. */
const CHUNK_BYTES = 1 << 18;

/**
 * Reads a file for a search, from a position on. At each new percent, its worker can take a message that stops it.
 * @param onProgress gets the share of the file that has been read
 */
export async function* searchChunks(
  file: Blob,
  start: number,
  onProgress: (share: number) => void,
): AsyncGenerator<Uint8Array> {
  let shownPercent = -1;
  for (let from = start; from < file.size; from += READ_BYTES) {
    const bytes = new Uint8Array(await file.slice(from, from + READ_BYTES).arrayBuffer());
    for (let at = 0; at < bytes.length; at += CHUNK_BYTES) {
      const share = (from + at) / file.size;
      if (Math.floor(100 * share) > shownPercent) {
        shownPercent = Math.floor(100 * share);
        onProgress(share);
        await takeMessages();
      }
      yield bytes.subarray(at, at + CHUNK_BYTES);
    }
  }
}

/** Lets the messages in that wait. A timer would do that too, but browsers stretch repeated ones to 4 ms. */
async function takeMessages(): Promise<void> {
  const { port1, port2 } = new MessageChannel();
  await new Promise((resolve) => {
    port1.onmessage = resolve;
    port2.postMessage(undefined);
  });
  port1.close();
}
