// Reads a capture or a segment in the background, so that the page stays usable.
import { ListedFile } from "./listed-file.ts";
import type { EntryMessage, Listing } from "./listing.ts";

/** The page sends a file first, then numbers of entries. */
export type Request = { file: File; keylog: string | undefined } | number;

/** A reply to the page. */
export type Reply =
  | { progress: number }
  | { listing: Listing | undefined }
  | { number: number; messages: EntryMessage[] }
  | { error: string };

const reply: (message: Reply) => void = (message) => postMessage(message);
let file: ListedFile;
let newest: Request;
let queue = Promise.resolve();

addEventListener("message", ({ data }: MessageEvent<Request>) => {
  newest = data;
  queue = queue.then(() => handle(data)).catch((error: Error) => reply({ error: error.message }));
});

async function handle(request: Request): Promise<void> {
  if (request !== newest) return;
  if (typeof request === "number") return reply({ number: request, messages: await file.messagesOf(request) });
  file = new ListedFile(request.file, (progress) => reply({ progress }));
  file.keylog = request.keylog;
  reply({ listing: await file.list() });
}
