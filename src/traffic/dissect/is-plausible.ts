import { API_KEYS, type Catalog } from "../../core/catalog/index.ts";
import { visitEntries } from "./entries.ts";
import type { CapturedMessage, DissectedMessage } from "./message.ts";
import { isTopicName } from "./topic-names.ts";

/** librdkafka sends 3 bytes after Metadata v13, and some of its versions send 4 after ApiVersions v0. */
const MAX_LEFTOVER = 4;

/** Whether bytes that look like a header are a message. Used if the capture doesn't show where a frame begins. */
export function isPlausible(catalog: Catalog, frame: CapturedMessage, message: DissectedMessage): boolean {
  const { isMalformed, leftoverBytes, layout, value } = message;
  if (isMalformed) return false;
  const topics: string[] = [];
  if (layout) visitEntries(catalog, layout.struct, value, { topic: (name, id) => void topics.push(name ?? id!) });
  // An ACL can be for all topics.
  if (!topics.every((topic) => isTopicName(topic) || topic === "*")) return false;
  // Without its end, nearly any bytes can be read as a body, and the numbers 0 and 1 are everywhere.
  if (frame.isTruncated && topics.length === 0 && frame.request.correlationId <= 1) return false;
  if (frame.kind === "response") return leftoverBytes === 0;
  // The correlation ID of a response reads as API key 0 and a version.
  if (frame.request.apiKey === API_KEYS.Produce && topics.length === 0) return false;
  return frame.clientId ? leftoverBytes <= MAX_LEFTOVER : leftoverBytes === 0 && !frame.isTruncated;
}
