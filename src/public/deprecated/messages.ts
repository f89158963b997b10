import {
  type Api,
  type Catalog,
  checkFixedHeaders,
  type Direction,
  headerVersionOf,
  schemaCatalog,
} from "../../core/catalog/index.ts";
import { compile, type Int64As } from "../../core/codec/index.ts";
import type { SentRequest } from "../../core/conversation/index.ts";
import type { StructValue } from "../../core/layout/index.ts";
import { frameCodec as cachedFrameCodec } from "../../core/messages/codecs.ts";
import type { FrameSource } from "../../core/messages/frame-of.ts";
import { readerOf } from "../../core/messages/frame-reader.ts";
import * as today from "../../core/messages/index.ts";
import { makeFrameCodec } from "../../core/wire/index.ts";

export type {
  /** @deprecated Pass the bytes of the request to `reader.sent`. */
  SentRequest,
} from "../../core/conversation/index.ts";
export type {
  /** @deprecated Use `Message` of `kafka-wire/messages`. */
  MessageTypes,
} from "../../core/messages/message-types.ts";
export type {
  /** @deprecated Write `FrameCodec`. The compiler needs this name for declarations, because it ignores an alias. */
  FrameCodec as FrameCodecType,
} from "../../core/wire/index.ts";

/** Encodes and decodes a request or a response, alone or as a frame. */
export type FrameCodec<Body, _Header = unknown> = today.FrameCodec<Body>;
/** @deprecated Write `bigint` or `number`. */
export type Int64Of<As extends Int64As> = As extends "number" ? number : bigint;
/** @deprecated Use `FrameHeader` of `kafka-wire/messages`. */
export type RequestHeaderInput = today.FrameHeader;
/** @deprecated Use `FrameHeader` of `kafka-wire/messages`. */
export type ResponseHeaderInput = Pick<today.FrameHeader, "correlationId">;
/** @deprecated Use `RequestFrame` or `ResponseFrame` of `kafka-wire/messages`. */
export type TypedFrame<Body, Version extends number = number> = { readonly apiVersion: Version; decode(): Body };
/** @deprecated Use `FrameReader` of `kafka-wire/messages`. */
export type RequestReader<As extends Int64As = "bigint"> = today.FrameReader<
  today.RequestFrame<today.ApiName, number, As> | today.TokenFrame
>;
/** @deprecated Use `ClientReader` of `kafka-wire/messages`. */
export type ResponseReader<As extends Int64As = "bigint"> = {
  /** @deprecated Pass the bytes of the request. */
  sent(request: SentRequest): void;
} & today.ClientReader<today.ResponseFrame<today.ApiName, number, As> | today.TokenFrame>;

/** Options of a reader for all messages. */
export interface FrameReaderOptions<As extends Int64As = Int64As> extends today.FrameReaderOptions<As> {
  /** @deprecated Use `createCodecReader` with generated codecs. */
  catalog?: Catalog;
}

/** Makes a reader for the requests of one connection. */
export function createFrameReader<As extends Int64As = "bigint">(
  role: "server",
  options?: FrameReaderOptions<As>,
): RequestReader<As>;
/** Makes a reader for the responses of one connection. Announce each request with `sent`. */
export function createFrameReader<As extends Int64As = "bigint">(
  role: "client",
  options?: FrameReaderOptions<As>,
): ResponseReader<As>;
export function createFrameReader(role: "server" | "client", options: FrameReaderOptions = {}): unknown {
  const reader = options.catalog
    ? readerOf(role, sourceOf(options.catalog, options.int64), options)
    : today.createFrameReader(role as "client", options);
  const { sent } = reader;
  reader.sent = (request: Uint8Array | SentRequest) =>
    sent("apiKey" in Object(request) ? headerOf(request as SentRequest) : (request as Uint8Array));
  return reader;
}

/** Writes a request with an empty client ID, no tagged fields and no body. */
function headerOf({ apiKey, apiVersion, correlationId }: SentRequest): Uint8Array {
  const view = new DataView(new ArrayBuffer(15));
  view.setInt32(0, view.byteLength - 4);
  view.setInt16(4, apiKey);
  view.setInt16(6, apiVersion);
  view.setInt32(8, correlationId);
  return new Uint8Array(view.buffer);
}

function sourceOf(catalog: Catalog, int64: Int64As | undefined): FrameSource {
  checkFixedHeaders(catalog, "frame readers");
  const codecs: Record<string, FrameCodec<StructValue>> = {};
  return {
    findApi: (apiKey) => catalog.findApi(apiKey),
    findHeaderVersion: (direction, apiKey, version) => catalog.findHeaderVersion(direction, apiKey, version),
    codecOf: (direction, apiKey, version) =>
      (codecs[`${apiKey} ${version}`] ??= frameCodec(catalog, catalog.api(apiKey), direction, version, int64)),
  };
}

/** @deprecated Use `requests`, `responses` or `codecForFrame` of `kafka-wire/messages`. */
export function frameCodec(
  catalog: Catalog,
  api: Api,
  direction: Direction,
  version: number,
  int64: Int64As = "bigint",
): FrameCodec<StructValue> {
  if (catalog === schemaCatalog()) return cachedFrameCodec(api, direction, version, int64);
  checkFixedHeaders(catalog, "frame codecs");
  const headerVersion = headerVersionOf(catalog, api, direction, version);
  const body = compile(catalog.layout(api[direction].name, version), { int64 });
  return makeFrameCodec<StructValue>(body, { direction, apiKey: api.apiKey, apiVersion: version, headerVersion });
}

/**
 * Returns the codec of a message such as `ConsumerProtocolSubscription`, with the version that Kafka writes before it.
 * For requests and responses, use `requests` and `responses`.
 */
export function message<
  Name extends today.MessageName,
  Version extends today.VersionOf<Name>,
  As extends Int64As = "bigint",
>(
  name: Name,
  version: Version,
  options: today.CodecOptions<As> = {},
): today.MessageCodec<today.Message<Name, Version, As>> {
  if (!/(?:Request|Response)$/.test(name)) return today.message(name as never, version as never, options) as never;
  const schema = schemaCatalog().message(name);
  return cachedFrameCodec(schemaCatalog().apiOf(schema)!, schema.type as Direction, version, options.int64) as never;
}
