import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { loadCodecs } from "../../../src/core/compression/index.ts";
import { openSource } from "../../../src/traffic/analysis/index.ts";
import { CaptureFiles, TopicNames } from "../../../src/traffic/dissect/index.ts";
import { type FinderOptions, RecordFinder, type RecordQuery } from "../../../src/troubleshoot/story/index.ts";

/** Reads a capture into a finder, as `kwire capture --key` does. */
export async function search(capture: Uint8Array, query: RecordQuery = {}, options: FinderOptions = {}) {
  await loadCodecs();
  const [catalog, names] = [defaultCatalog(), new TopicNames()];
  const finder = new RecordFinder(catalog, names, query, { limit: 1e6, maxBytes: 1 << 30, ...options });
  const files = new CaptureFiles([await openSource(capture)], {
    catalog,
    names,
    bytes: "borrowed",
    findsNames: true,
    onError(error) {
      throw error;
    },
    onEvent: (event) => finder.add(event),
  });
  for await (const _ of files.read());
  return { finder, stories: finder.stories() };
}
