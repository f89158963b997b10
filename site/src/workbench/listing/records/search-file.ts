import { defaultCatalog } from "../../../../../src/core/catalog/index.ts";
import type { PayloadSchemas } from "../../../../../src/core/payload/index.ts";
import { CaptureFiles, TopicNames } from "../../../../../src/traffic/dissect/index.ts";
import { RecordFinder } from "../../../../../src/troubleshoot/story/index.ts";
import { searchChunks } from "../search-chunks.ts";
import type { SearchRecords } from "./record-search.ts";

/**
 * Returns the search for the records of a capture file, which reads it again. Load the codecs first.
 * @param keylog TLS secrets, in the format of a key log
 */
export function fileSearch(
  file: File,
  keylog: string | undefined,
  payloads: PayloadSchemas | undefined,
  showSecrets = false,
): SearchRecords {
  return async (query, onProgress, signal) => {
    const catalog = defaultCatalog();
    const names = new TopicNames();
    const finder = new RecordFinder(catalog, names, query, { payloads, showSecrets });
    const chunks = (start: number): AsyncGenerator<Uint8Array> =>
      searchChunks(file, start, (share) => onProgress({ share, matchCount: finder.matchCount }));
    const traffic = new CaptureFiles([{ name: file.name, isPipe: false, size: () => file.size, chunks }], {
      catalog,
      bytes: "borrowed",
      keylog,
      names,
      findsNames: true,
      namesOwnTopics: true,
      // The list of exchanges has said so.
      onError() {},
      onEvent: (event) => finder.add(event),
    });
    for await (const _ of traffic.read()) if (signal.aborted) break;
    const { isFull, unreadCount, hasUndecoded, unsearched, metadataGaps } = finder;
    return { stories: finder.stories(), isFull, unreadCount, hasUndecoded, unsearched, metadataGaps };
  };
}
