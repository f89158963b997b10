import { defaultCatalog } from "../../core/catalog/index.ts";
import { KwireError } from "../../core/error/index.ts";
import type { FieldLayout, StructValue } from "../../core/layout/index.ts";
import { HIDDEN, readConsumerMember, roleOf, secretsIn } from "../../core/protocol/index.ts";
import { encodeUtf8, Reader, type UnknownTag } from "../../core/wire/index.ts";
import { blankSecrets, openDoc } from "../../inspect/edit/index.ts";
import {
  type CapturedMessage,
  carriesMetadata,
  type DissectedMessage,
  type Exchange,
  frameCodecOf,
  hasSecret,
  isWhole,
  subjectOf,
} from "../../traffic/dissect/index.ts";

/** Size, API key, version, correlation ID, and the length of the client ID. */
export const BEFORE_CLIENT_ID = 14;
/** Blanking through a tree keeps more, such as the numbers in a damaged message. For a large message, it takes seconds. */
export const MAX_TREE_BYTES: number = 1 << 15;
/** The byte that takes the place of secrets. */
export const X = 0x78;

/**
 * Returns the frame of a message with its secrets overwritten. Users' records in an intact message stay as they are.
 * @param isMetadata pass false if you overwrite the records of the metadata log yourself
 */
export function blankedFrame(
  exchange: Pick<Exchange, "sent" | "clientId" | "apiName" | "topics">,
  message: DissectedMessage,
  isMetadata: boolean = message !== exchange.sent && carriesMetadata(exchange),
): Uint8Array {
  const { sent, clientId } = exchange;
  const catalog = defaultCatalog();
  const frame = message.frame!;
  const subject = subjectOf(catalog, frame);
  const bodyStart = message === sent && clientId === HIDDEN ? BEFORE_CLIENT_ID : frame.bodyStart;
  if (!subject) return blankedFrom(frame.bytes, bodyStart);
  const isSecret = hasSecret(catalog, message);
  if (isMetadata || (isSecret && frame.bytes.length <= MAX_TREE_BYTES)) {
    const view = openDoc(catalog, { subject, bytes: frame.bytes, locks: [] });
    return blankSecrets(catalog, view, { requestHasSecret: hasSecret(catalog, sent), isMetadata }).doc.bytes;
  }
  if (!isSecret && unknownTagsIn(message.value).next().done) return withBlankHeader(frame, frame.bytes);
  return withBlankHeader(frame, withBlankValues(message) ?? blankedFrom(frame.bytes, bodyStart));
}

/** Returns a copy that has x from a position on. */
export function blankedFrom(bytes: Uint8Array, start: number): Uint8Array {
  return new Uint8Array(bytes).fill(X, start);
}

/**
 * Encodes a message again without its secrets. Returns undefined unless it is intact and keeps its size.
 * @param keptKey a field that stays, although it counts as a secret elsewhere
 */
export function withBlankValues(message: DissectedMessage, keptKey?: string): Uint8Array | undefined {
  if (!isWhole(message)) return undefined;
  const { request, direction, bodyStart } = message.frame!;
  const bytes = new Uint8Array(message.frame!.bytes);
  const codec = frameCodecOf(request.apiKey, direction, message.layout!.version);
  const value = codec.decode(bytes.subarray(bodyStart)) as StructValue;
  for (const { data } of unknownTagsIn(value)) data.fill(X);
  for (const { holder, field } of secretsIn(defaultCatalog(), message.layout!.struct, value))
    if (field.key !== keptKey)
      holder[field.key] = (blankedMember(field, holder[field.key]) ??
        blanked(holder[field.key])) as StructValue[string];
  try {
    const body = codec.encode(value as never);
    if (bodyStart + body.length !== bytes.length) return undefined;
    bytes.set(body, bodyStart);
    return bytes;
  } catch (error) {
    // The encoder is stricter than the decoder.
    if (error instanceof KwireError) return undefined;
    throw error;
  }
}

/** Returns a subscription or an assignment without its user data. Returns undefined for anything else. */
function blankedMember({ message, schemaPath }: FieldLayout, value: unknown): Uint8Array | undefined {
  const catalog = defaultCatalog();
  const role = roleOf(message, schemaPath);
  const member = role && readConsumerMember(catalog, role, value as Uint8Array);
  if (!member) return undefined;
  for (const { holder, field } of secretsIn(catalog, member.layout.struct, member.value)) {
    // Decoded bytes are views, so this changes the value.
    const secret = holder[field.key];
    if (!(secret instanceof Uint8Array)) return undefined;
    secret.fill(X);
  }
  return value as Uint8Array;
}

function blanked(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(blanked);
  return typeof value === "string" ? "x".repeat(encodeUtf8(value).length) : blankedFrom(value as Uint8Array, 0);
}

/** Overwrites the tagged fields of a header. Kafka defines none, so nothing is known about their content. */
export function withBlankHeader(frame: CapturedMessage, bytes: Uint8Array): Uint8Array {
  const isRequest = frame.direction === "request";
  if ((frame.headerVersion ?? 0) < (isRequest ? 2 : 1) || frame.bodyStart >= bytes.length) return bytes;
  const idLength = isRequest ? new DataView(frame.bytes.buffer, frame.bytes.byteOffset).getInt16(12) : 0;
  const start = isRequest ? BEFORE_CLIENT_ID + Math.max(idLength, 0) : 8;
  if (frame.bodyStart <= start + 1) return bytes;
  const copy = new Uint8Array(bytes);
  const reader = new Reader(frame.bytes, start, frame.bodyStart);
  for (let count = reader.unsignedVarint(); count > 0; count--) {
    reader.unsignedVarint();
    const size = reader.unsignedVarint();
    copy.fill(X, reader.position, reader.position + size);
    reader.position += size;
  }
  return copy;
}

/** Finds the unknown tagged fields anywhere in a value. */
export function* unknownTagsIn(value: unknown): Generator<UnknownTag> {
  if (typeof value !== "object" || value === null || value instanceof Uint8Array) return;
  for (const [key, inner] of Object.entries(value))
    if (key === "unknownTaggedFields") yield* inner as UnknownTag[];
    else if (typeof inner === "object") yield* unknownTagsIn(inner);
}
