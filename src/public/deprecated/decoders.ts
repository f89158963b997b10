import type { Api, Catalog, Direction } from "../../core/catalog/index.ts";
import type { MessageLayout } from "../../core/layout/index.ts";
import * as today from "../../core/protocol/index.ts";
import { type SpanOptions, type Traced, traced, withLimits } from "./described-span.ts";

/** A request or a response, with the tree of its bytes. */
export type DecodedFrame = today.DecodedFrame & Traced;
/** A message without size and header, with the tree of its bytes. */
export type DecodedMessage = today.DecodedMessage & Traced;
/** Options of `decodeFrame` and `decodeRequest`. */
export type DecodeFrameOptions = today.DecodeFrameOptions & SpanOptions;

/** Decodes a request or a response with its size and header. For bad bytes, the result has an `error`. */
export function decodeFrame(
  catalog: Catalog,
  api: Api,
  direction: Direction,
  version: number,
  bytes: Uint8Array,
  options: DecodeFrameOptions = {},
): DecodedFrame {
  const frame = today.decodeFrame(catalog, api, direction, version, bytes, withLimits(options));
  return traced(frame, { catalog, isSample: options.sample });
}

/**
 * Decodes a request, whose header names its API and version. For bad bytes after those, the result has an `error`.
 * @throws KwireError if the API or the version is missing or unknown
 */
export function decodeRequest(catalog: Catalog, bytes: Uint8Array, options: DecodeFrameOptions = {}): DecodedFrame {
  return traced(today.decodeRequest(catalog, bytes, withLimits(options)), { catalog, isSample: options.sample });
}

/** Decodes a message without size and header. With `stored`, it starts with the version that Kafka writes before it. */
export function decodeMessage(
  catalog: Catalog,
  layout: MessageLayout,
  bytes: Uint8Array,
  options: Parameters<typeof today.decodeMessage>[3] & Pick<SpanOptions, "sample"> = {},
): DecodedMessage {
  return traced(today.decodeMessage(catalog, layout, bytes, options), { catalog, isSample: options.sample });
}
