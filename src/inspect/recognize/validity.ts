import type { Catalog } from "../../core/catalog/index.ts";
import type { Explanation, Verdict } from "../explanation/index.ts";

/** The part of a reading that names a frame's message. */
type MessageKind = { kind: "frame"; api: string; direction: string; version: number } | { kind: "message" | "records" };

/** Returns the likeliest verdict about each message of an input. */
export function listMessageVerdicts({ verdicts, frames }: Explanation): Verdict[] {
  if (frames.length === 0) return verdicts.slice(0, 1);
  return frames.flatMap((frame) => frame.verdicts.slice(0, 1));
}

/** Whether kwire has read an input to its end, and found only valid messages. */
export function areMessagesValid(explanation: Explanation): boolean {
  return areMessagesIntact(explanation) && listMessageVerdicts(explanation).every(isValidMessage);
}

/** Whether kwire has read an input to its end without a fault. Its values may still break a rule. */
export function areMessagesIntact(explanation: Explanation): boolean {
  // A request log doesn't have the original bytes.
  if (!explanation.bytes) return false;
  const lastFrame = explanation.frames.at(-1);
  const isPartial = lastFrame !== undefined && lastFrame.end < explanation.bytes.length;
  const messages = listMessageVerdicts(explanation);
  return !isPartial && messages.length > 0 && messages.every(isIntact);
}

/** Whether a verdict reads a message or records without a fault. */
export function isIntact({ reading, faults }: Verdict): boolean {
  return reading !== undefined && faults.length === 0;
}

function isValidMessage(verdict: Verdict): boolean {
  return isIntact(verdict) && !verdict.ruleNotes?.some(({ broken }) => broken);
}

/** Says so if a valid request has a version that Kafka has removed. */
export function describeRemoval(catalog: Catalog, verdict: Verdict): string | undefined {
  return isValidMessage(verdict) ? describeRemovedVersion(catalog, verdict.reading) : undefined;
}

/** Says if the bytes fit a version that Kafka has removed. A response doesn't carry its version. */
export function describeRemovedVersion(catalog: Catalog, reading: MessageKind | undefined): string | undefined {
  if (reading?.kind !== "frame" || reading.direction !== "request") return undefined;
  const { api, version } = reading;
  const { request } = catalog.api(api);
  // A fork can keep a version.
  if (catalog.messages.get(request.name)?.validVersions.contains(version)) return undefined;
  const release = catalog.releasesOf(request.name, version)?.removedIn;
  return release && `Valid bytes, but Kafka ${release} removed ${api} v${version}.`;
}

/** Says so if a verdict's fix depends on a guess. */
export function describeGuess({ isFixGuessed }: Verdict): string | undefined {
  if (!isFixGuessed) return undefined;
  return "A response doesn't name its API or version, so kwire guessed them. Another version would have other mistakes.";
}
