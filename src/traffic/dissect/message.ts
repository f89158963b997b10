import { API_KEYS, type Catalog } from "../../core/catalog/index.ts";
import type { RequestPiece, ResponsePiece } from "../../core/conversation/index.ts";
import type { MessageLayout, StructValue } from "../../core/layout/index.ts";
import type { SelfCount } from "../../core/mistakes/index.ts";
import { METADATA_TOPIC, type Subject, secretsIn } from "../../core/protocol/index.ts";

/** The frame of a request or a response. */
export type CapturedMessage = RequestPiece | ResponsePiece;

/** A request or a response, as far as it can be read. */
export interface DissectedMessage {
  /** Undefined if the catalogue doesn't have its API or version. */
  layout: MessageLayout | undefined;
  /** The fields that could be read. Bytes and records in it are only valid as long as `frame` is. */
  value: StructValue;
  /** How many elements the arrays of a request have. For a response, it can be 0 instead. */
  elementCount: number;
  /** How many records a whole Produce request has. NaN for all other messages, and if it isn't known. */
  recordCount: number;
  /** How many bytes are left after the message. */
  leftoverBytes: number;
  /** The first length in its record batches that counts itself, if they were checked. */
  selfCount: SelfCount | undefined;
  /** Whether all fields can be read. */
  isComplete: boolean;
  isMalformed: boolean;
  /** Whether the capture lacks a part of it. */
  isTruncated: boolean;
  /** Whether it is truncated, and nothing shows that the rest wouldn't fit. */
  isValidStart: boolean;
  /** Whether the catalogue doesn't have its API or version. */
  isUnknown: boolean;
  /** Whether it has too many elements to decode. `value` is empty then. */
  isTooLarge: boolean;
  /** Only if you asked for bytes. */
  frame: CapturedMessage | undefined;
}

/** Whether fields may have the bytes of other fields. */
export function isDamaged({ isMalformed, leftoverBytes }: DissectedMessage): boolean {
  return isMalformed || leftoverBytes > 0;
}

/** Whether `value` has the whole message. */
export function isWhole(message: DissectedMessage): boolean {
  return message.isComplete && !message.isTooLarge && !isDamaged(message);
}

/** Whether a request has a secret that an error message could quote. If a part of it is unknown, it may have. */
export function hasSecret(catalog: Catalog, request: DissectedMessage): boolean {
  if (!isWhole(request)) return true;
  return !secretsIn(catalog, request.layout!.struct, request.value).next().done;
}

/** The size of a message on the wire, also if the capture doesn't have all of it. */
export function sizeOnWire({ bytes, isTruncated }: CapturedMessage): number {
  return isTruncated ? 4 + new DataView(bytes.buffer, bytes.byteOffset).getInt32(0) : bytes.length;
}

/**
 * The version of a message's body; undefined if it is unknown.
 * @source KIP-511: brokers read an ApiVersions request of an unknown version as v0
 */
export function bodyVersionOf(message: CapturedMessage): number | undefined {
  const { request, headerVersion } = message;
  if (headerVersion !== undefined) return message.kind === "request" ? request.apiVersion : message.apiVersion;
  return message.kind === "request" && request.apiKey === API_KEYS.ApiVersions ? 0 : undefined;
}

/** Returns how to decode a message; undefined if its API or version is unknown. */
export function subjectOf(catalog: Catalog, message: CapturedMessage): Subject | undefined {
  const { direction, request, headerVersion } = message;
  const api = catalog.findApi(request.apiKey);
  if (!api || headerVersion === undefined) return undefined;
  return { kind: "frame", api: api.name, direction, version: bodyVersionOf(message)!, sizePrefix: true };
}

/** Whether the response of an exchange can have records of the metadata log. */
export function carriesMetadata({ apiName, topics }: { apiName: string | null; topics: readonly string[] }): boolean {
  return apiName === "FetchSnapshot" || (apiName === "Fetch" && topics.includes(METADATA_TOPIC));
}
