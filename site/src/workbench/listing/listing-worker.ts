// Reads a capture or a segment in the background, so that the page stays usable.
import type { PayloadSchemaFile } from "../../../../src/core/payload/index.ts";
import { noteText } from "../../../../src/traffic/log/index.ts";
import type { RecordQuery } from "../../../../src/troubleshoot/story/index.ts";
import { payloadSchemasOf } from "../schemas/payload-schemas-of.ts";
import { ListedFile } from "./listed-file.ts";
import type { EntryMessage, Listing } from "./listing.ts";
import { fileSearch } from "./records/search-file.ts";
import type { SearchReply } from "./search.ts";
import { type BatchQuery, segmentSearch } from "./search-segment.ts";

/** Asks for a search, with a port for its replies. A message on that port stops it. */
export interface SearchRequest {
  query: RecordQuery | BatchQuery;
  schemas: readonly PayloadSchemaFile[];
  showSecrets: boolean;
}

/** The page sends a file first, then numbers of entries and searches. */
export type Request =
  { file: File; keylog: string | undefined } | { number: number; showSecrets: boolean } | SearchRequest;

/** A reply to the page. */
export type Reply =
  | { progress: number }
  | { listing: Listing | undefined }
  | { number: number; messages: EntryMessage[] }
  | { error: string };

/** The command's note names its flag. For a file, the page has a button. */
const HIDDEN_VALUES = `Values that may be secrets weren't searched. To include them, open a row that has one, and click "Show secrets".`;

const reply: (message: Reply) => void = (message) => postMessage(message);
let source: { file: File; keylog: string | undefined };
let listed: ListedFile;
let newest: Request;
let queue = Promise.resolve();

addEventListener("message", ({ data, ports }: MessageEvent<Request>) => {
  // A search doesn't wait in the queue, and the messages of an entry don't wait for it.
  if ("query" in data) return void search(data, ports[0]!);
  newest = data;
  queue = queue.then(() => handle(data)).catch((error: Error) => reply({ error: error.message }));
});

async function handle(request: Exclude<Request, SearchRequest>): Promise<void> {
  if (request !== newest) return;
  if ("number" in request)
    return reply({ number: request.number, messages: await listed.messagesOf(request.number, request.showSecrets) });
  source = request;
  listed = new ListedFile(request.file, (progress) => reply({ progress }));
  listed.keylog = request.keylog;
  reply({ listing: await listed.list() });
}

async function search({ query, schemas, showSecrets }: SearchRequest, port: MessagePort): Promise<void> {
  const post = (message: SearchReply<unknown>): void => port.postMessage(message);
  const searching = new AbortController();
  port.onmessage = () => searching.abort();
  try {
    const payloads = schemas.length > 0 ? await payloadSchemasOf(schemas) : undefined;
    const found =
      "clauses" in query
        ? await segmentSearch(source.file, payloads, showSecrets)(query, post, searching.signal)
        : await fileSearch(source.file, source.keylog, payloads, showSecrets)(query, post, searching.signal);
    const gaps = found.metadataGaps?.map((gap) => (gap === noteText({ kind: "hidden-values" }) ? HIDDEN_VALUES : gap));
    post({ found: { ...found, metadataGaps: gaps } });
  } catch (error) {
    post({ error: (error as Error).message });
  }
}
