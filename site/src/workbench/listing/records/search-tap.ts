import type { RecordStory } from "../../../../../src/troubleshoot/story/index.ts";
import { pageSchemas } from "../../schemas/page-schemas.ts";
import type { SearchProgress } from "../search.ts";
import { askTap, parseWithBytes } from "../tap-client.ts";
import type { FoundRecords, SearchRecords } from "./record-search.ts";

/** A line from the tap: first the progress, then each story, then the end. */
type Line = SearchProgress | { story: RecordStory } | Omit<FoundRecords, "stories">;

/** Returns the search for the records that a tap still has. */
export function tapSearch(token: string): SearchRecords {
  return async (query, onProgress, signal) => {
    const stories: RecordStory[] = [];
    const lacksPageSchemas = (query.key ?? query.contains) !== undefined && pageSchemas.ownFiles.length > 0;
    try {
      const response = await askTap(`records?query=${encodeURIComponent(JSON.stringify(query))}`, token, signal);
      for await (const text of linesOf(response)) {
        const line = parseWithBytes<Line>(text);
        if ("share" in line) onProgress(line);
        else if ("story" in line) stories.push(line.story);
        else return { ...line, stories, lacksPageSchemas };
      }
      throw new Error("the tap stopped it because a newer search started.");
    } catch (error) {
      if (!signal.aborted) throw error;
      return { stories, isFull: false, unreadCount: 0 };
    }
  };
}

async function* linesOf({ body }: Response): AsyncGenerator<string> {
  const reader = body!.pipeThrough(new TextDecoderStream()).getReader();
  let rest = "";
  for (let read = await reader.read(); !read.done; read = await reader.read()) {
    const lines = read.value.split("\n");
    lines[0] = rest + lines[0];
    rest = lines.pop()!;
    yield* lines;
  }
}
