import { setImmediate } from "node:timers/promises";
import type { Registry } from "../../../live/registry/index.ts";
import { inCaptureOrder, type RecordFinder, type RecordStory } from "../../../troubleshoot/story/index.ts";
import type { RecentExchanges } from "../../../troubleshoot/tap/index.ts";
import { jsonWithBytes } from "./bytes-json.ts";
import { newSchemaIdsIn } from "./new-schema-ids.ts";

/** A search works this long before the traffic gets its turn. */
const SLICE_MS = 2;

/**
 * Replays the recent exchanges through a finder. It yields lines of JSON: the progress, each story, and then the totals.
 * @param registry gives the finder its schemas. They are loaded first, because the finder would block for them.
 */
export async function* searchLines(
  recent: RecentExchanges,
  finder: RecordFinder,
  registry: Registry | undefined,
): AsyncGenerator<string> {
  const { first, last } = recent;
  let droppedCount = first - 1;
  let sliceEnd = performance.now() + SLICE_MS;
  const pause = async (): Promise<void> => {
    await setImmediate();
    sliceEnd = performance.now() + SLICE_MS;
  };
  for (let number = first; number <= last; number++) {
    // New traffic can push an exchange out meanwhile.
    const exchange = recent.exchangeOf(number);
    if (!exchange) {
      droppedCount++;
      continue;
    }
    if (registry) for (const id of newSchemaIdsIn(exchange, recent.names, registry)) await registry.load(id);
    finder.add({ kind: "request", exchange });
    finder.add({ kind: "exchange", exchange });
    if (performance.now() < sliceEnd) continue;
    yield lineOf({ share: (number - first) / (last - first + 1), matchCount: finder.matchCount });
    await pause();
  }
  const stories: RecordStory[] = [];
  for (const story of finder.eachStory()) {
    stories.push(story);
    if (performance.now() >= sliceEnd) await pause();
  }
  for (const story of stories.sort(inCaptureOrder)) {
    yield lineOf({ story });
    if (performance.now() >= sliceEnd) await pause();
  }
  const { isFull, unreadCount, hasUndecoded, metadataGaps } = finder;
  yield lineOf({ isFull, unreadCount, hasUndecoded, metadataGaps, droppedCount });
}

function lineOf(value: object): string {
  return `${jsonWithBytes(value)}\n`;
}
