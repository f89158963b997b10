import { API_KEYS } from "../catalog/index.ts";
import type { CapturedMessage } from "./exchange.ts";
import type { Skimmer } from "./skim.ts";

/** librdkafka sends this many bytes after Metadata v13. */
const MAX_LEFTOVER = 3;
/** Topic IDs match too. */
const TOPIC_NAME = /^[\w.-]{1,249}$/;

/** Whether bytes that look like a header are a message. Used if the capture doesn't show where a frame begins. */
export function isPlausible(skimmer: Skimmer, message: CapturedMessage): boolean {
  const { isMalformed, leftoverBytes, topics } = skimmer.skim(message);
  if (isMalformed || ![...topics].every((topic) => TOPIC_NAME.test(topic))) return false;
  // Without its end, nearly any bytes can be read as a body, and the numbers 0 and 1 are everywhere.
  if (message.isTruncated && topics.size === 0 && message.request.correlationId <= 1) return false;
  if (message.kind === "response") return leftoverBytes === 0;
  // The correlation ID of a response reads as API key 0 and a version.
  if (message.request.apiKey === API_KEYS.Produce && topics.size === 0) return false;
  return message.clientId ? leftoverBytes <= MAX_LEFTOVER : leftoverBytes === 0 && !message.isTruncated;
}
