// Reads a capture or a segment in the background, so that the page stays usable.
import { ListedFile } from "./listed-file.ts";
import type { EntryMessage, Listing } from "./listing.ts";

/** A reply to the page. The page sends a file first, then numbers of entries. */
export type Reply =
  | { progress: number }
  | { listing: Listing | undefined }
  | { number: number; messages: EntryMessage[] }
  | { error: string };

const reply: (message: Reply) => void = (message) => postMessage(message);
let file: ListedFile;
let newest: File | number;
let queue = Promise.resolve();

addEventListener("message", ({ data }: MessageEvent<File | number>) => {
  newest = data;
  queue = queue.then(() => handle(data)).catch((error: Error) => reply({ error: error.message }));
});

async function handle(request: File | number): Promise<void> {
  if (request !== newest) return;
  if (typeof request === "number") return reply({ number: request, messages: await file.messagesOf(request) });
  file = new ListedFile(request, (progress) => reply({ progress }));
  reply({ listing: await file.list() });
}
