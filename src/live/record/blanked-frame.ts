import { defaultCatalog } from "../../core/catalog/index.ts";
import { HIDDEN } from "../../core/protocol/index.ts";
import { blankSecrets, openDoc } from "../../inspect/edit/index.ts";
import { type DissectedMessage, type Exchange, hasSecret, subjectOf } from "../../traffic/dissect/index.ts";

/** Size, API key, version, correlation ID, and the length of the client ID. */
const BEFORE_CLIENT_ID = 14;

/** Returns the frame of a message with its secrets overwritten. The records of an intact message stay as they are. */
export function blankedFrame(
  { sent, clientId }: Pick<Exchange, "sent" | "clientId">,
  message: DissectedMessage,
): Uint8Array {
  const catalog = defaultCatalog();
  const frame = message.frame!;
  const subject = subjectOf(catalog, frame);
  if (!subject)
    return blankedFrom(frame.bytes, message === sent && clientId === HIDDEN ? BEFORE_CLIENT_ID : frame.bodyStart);
  if (!hasSecret(catalog, message) && !hasUnknownTags(message.value)) return frame.bytes;
  const view = openDoc(catalog, { subject, bytes: frame.bytes, locks: [] });
  return blankSecrets(catalog, view, hasSecret(catalog, sent)).doc.bytes;
}

/** Returns a copy that has x from a position on. */
export function blankedFrom(bytes: Uint8Array, start: number): Uint8Array {
  return new Uint8Array(bytes).fill(0x78, start);
}

function hasUnknownTags(value: unknown): boolean {
  if (typeof value !== "object" || value === null || value instanceof Uint8Array) return false;
  return "unknownTaggedFields" in value || Object.values(value).some(hasUnknownTags);
}
