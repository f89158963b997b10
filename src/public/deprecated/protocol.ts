import { type Api, type Catalog, type Direction, nameOfValue, prefixOfMessage } from "../../core/catalog/index.ts";
import * as today from "../../core/protocol/index.ts";
import type { ByteSlice, Batches as NodeBatches } from "../../core/records/index.ts";
import type { MessageSchema } from "../../core/schema/index.ts";
import { createNode } from "../../core/trace/index.ts";
import { formatUtcTime, type PrefixField } from "../../core/wire/index.ts";
import { describe, findingText } from "../../inspect/render/index.ts";
import type { DecodeOptions } from "./codec.ts";
import type { DecodeFrameOptions } from "./decoders.ts";
import { describedSpan, type SpanOptions, type Traced, traced, withLimits } from "./described-span.ts";
import type { Batches } from "./records.ts";
import type { Span } from "./span.ts";

/** @deprecated See docs/upgrading.md. */
export {
  API_KEYS,
  type Api,
  type ApiError,
  type ApiHistory,
  type ApiPast,
  type ApiSpan,
  type ApiVersionRanges,
  advertisedVersions,
  apiHistory,
  BROKERS,
  clientVersions,
  closestNames,
  type Direction,
  defaultCatalog,
  type ErrorCodeFact,
  findRelease,
  formatVersions,
  guessRelease,
  headerVersionOf,
  type Listener,
  listenersOf,
  type MatrixCell,
  type MatrixRow,
  type NamedValue,
  type NamedValues,
  nameOfValue,
  nearestGuesses,
  provideWords,
  type ReleaseGuess,
  releaseCatalog,
  releaseMatrix,
  requestHeaderVersion,
  responseHeaderVersion,
  type SchemaForm,
  type ServerOptions,
  supportedVersions,
  type VersionDifference,
  type VersionReleases,
} from "../../core/catalog/index.ts";
/** @deprecated See docs/upgrading.md. */
export { formatJson, parseJson } from "../../core/codec/index.ts";
/** @deprecated See docs/upgrading.md. */
export {
  type AdvertisedApis,
  encodeFrame,
  encodeMessage,
  type FrameValue,
  frameJson,
  hasOwnSize,
  readApiVersions,
  sampleOf,
  sampleValue,
} from "../../core/protocol/index.ts";
export {
  Catalog,
  type CatalogFacts,
  cautions,
  type HistoryFacts,
  MessageHistory,
  type Negotiated,
  type NoVersionReason,
  negotiate,
} from "./catalog.ts";
export {
  type DecodedFrame,
  type DecodedMessage,
  type DecodeFrameOptions,
  decodeFrame,
  decodeMessage,
  decodeRequest,
} from "./decoders.ts";
export { decodeLine, encodeLine } from "./lines.ts";

/** @deprecated Use `Batches` of `kafka-wire/records`. */
export type DecodedBatches = Batches & Spans & Traced;
type Spans = { spans: Span[]; spansLeft: number };
/** @deprecated Use `RecordsOptions` of `kafka-wire/records`. */
export type RecordLimits = today.RecordLimits & SpanOptions;
/** @deprecated See docs/upgrading.md. */
export type Specimen = today.Specimen & { span: Span };
/** @deprecated See docs/upgrading.md. */
export type SaslToken = today.SaslToken & { spans: Span[] };

/** @deprecated Use `explain`. */
export function traceRequestHeader(catalog: Catalog, bytes: Uint8Array, options: DecodeFrameOptions = {}): Span {
  return describedSpan(today.traceRequestHeader(catalog, bytes, withLimits(options)), { catalog });
}

/** @deprecated Use `readBatches` of `kafka-wire/records`. */
export function decodeRecords(
  catalog: Catalog,
  bytes: Uint8Array,
  start?: number,
  end?: number,
  limits: RecordLimits = {},
  topic?: string,
): Batches & Spans {
  return withSpans(catalog, today.decodeRecords(catalog, bytes, start, end, withLimits(limits), topic));
}

/** @deprecated Use `readBatches` of `kafka-wire/records`. */
export function traceRecords(catalog: Catalog, bytes: Uint8Array, limits: RecordLimits = {}): DecodedBatches {
  return traced(withSpans(catalog, today.traceRecords(catalog, bytes, withLimits(limits))), { catalog });
}

function withSpans<T extends NodeBatches>(catalog: Catalog, read: T): T & Batches & Spans {
  const spans = read.nodes.map((node) => describedSpan(node, { catalog }));
  return { ...read, spans, spansLeft: read.nodesLeft } as T & Batches & Spans;
}

/** @deprecated Use `kwire show`. */
export function frameSpecimen(catalog: Catalog, api: Api, direction: Direction, version: number): Specimen {
  const specimen = today.frameSpecimen(catalog, api, direction, version);
  return { ...specimen, span: describedSpan(specimen.root, { catalog, isSample: true }) };
}

/** @deprecated Use `kwire show`. */
export function messageSpecimen(catalog: Catalog, name: string, version: number): Specimen {
  const specimen = today.messageSpecimen(catalog, name, version);
  return { ...specimen, span: describedSpan(specimen.root, { catalog, isSample: true }) };
}

/** @deprecated Use `explain`. */
export function readSaslToken(slice: ByteSlice): SaslToken | undefined {
  const token = today.readSaslToken(slice);
  return token && { ...token, spans: token.nodes.map((node) => describedSpan(node)) };
}

/** @deprecated Use `message` of `kafka-wire/messages`. */
export function openConsumerProtocol(
  catalog: Catalog,
  message: string,
  slice: ByteSlice & SpanOptions,
  protocol?: string,
): ReturnType<typeof today.openConsumerProtocol> & { spans: Span[]; error: string | undefined } {
  const opened = today.openConsumerProtocol(catalog, message, withLimits(slice), protocol);
  const error = opened.misfit && findingText({ code: "not-opened", as: message, misfit: opened.misfit });
  return { ...opened, error, spans: opened.nodes.map((node) => describedSpan(node, { catalog })) };
}

/** @deprecated Give the catalogue to `renderTree` or `valueText`. */
export function messageLabels(catalog: Catalog, messageName: string): NonNullable<DecodeOptions["label"]> {
  return ({ schemaPath }, value) => {
    const names = catalog.namedValues(messageName, schemaPath);
    const isTime = catalog.isTime(messageName, schemaPath) && (typeof value === "bigint" || typeof value === "number");
    return (names && nameOfValue(names, value)) ?? (isTime ? formatUtcTime(value) : undefined);
  };
}

/** @deprecated `encodeMessage` writes the prefix with `stored`. */
export function storedPrefix(schema: MessageSchema, version: number): readonly (readonly [...PrefixField, string])[] {
  return prefixOfMessage(schema, version).map(([name, type, value]) => {
    const part = Object.values(today.PREFIX_FIELDS).find((part) => part.name === name && part.typeName === type)!;
    return [name, type, value, describe(createNode(part, 0))];
  });
}
