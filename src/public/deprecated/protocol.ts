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

export {
  /** @deprecated Use `apiKeys` of `kafka-wire/messages`. */
  API_KEYS,
  /** @deprecated Import it from `kafka-wire`. */
  type Api,
  /** @deprecated Internal, with no replacement. */
  type ApiError,
  /** @deprecated Internal, with no replacement. */
  type ApiHistory,
  /** @deprecated Internal, with no replacement. */
  type ApiPast,
  /** @deprecated Internal, with no replacement. */
  type ApiSpan,
  /** @deprecated Internal, with no replacement. */
  type ApiVersionRanges,
  /** @deprecated Internal, with no replacement. */
  advertisedVersions,
  /** @deprecated Internal, with no replacement. */
  apiHistory,
  /** @deprecated Internal, with no replacement. */
  BROKERS,
  /** @deprecated Internal, with no replacement. */
  clientVersions,
  /** @deprecated Internal, with no replacement. */
  closestNames,
  /** @deprecated Import it from `kafka-wire`. */
  type Direction,
  /** @deprecated Import it from `kafka-wire`. */
  defaultCatalog,
  /** @deprecated Write `Catalog["errors"][number]`. */
  type ErrorCodeFact,
  /** @deprecated Internal, with no replacement. */
  findRelease,
  /** @deprecated Internal, with no replacement. */
  formatVersions,
  /** @deprecated Use `kwire compat --response FILE`. */
  guessRelease,
  /** @deprecated Use `catalog.findHeaderVersion`. */
  headerVersionOf,
  /** @deprecated Internal, with no replacement. */
  type Listener,
  /** @deprecated Internal, with no replacement. */
  listenersOf,
  /** @deprecated Internal, with no replacement. */
  type MatrixCell,
  /** @deprecated Internal, with no replacement. */
  type MatrixRow,
  /** @deprecated Internal, with no replacement. */
  type NamedValue,
  /** @deprecated Write `Catalog["enumerations"][number]`. */
  type NamedValues,
  /** @deprecated Internal, with no replacement. */
  nameOfValue,
  /** @deprecated Use `kwire compat --response FILE`. */
  nearestGuesses,
  /** @deprecated You don't need it: the catalogue loads its texts itself. */
  provideWords,
  /** @deprecated Internal, with no replacement. */
  type ReleaseGuess,
  /** @deprecated Import it from `kafka-wire`. */
  releaseCatalog,
  /** @deprecated Use `kwire compat --json`. */
  releaseMatrix,
  /** @deprecated Use `catalog.findHeaderVersion`. */
  requestHeaderVersion,
  /** @deprecated Use `catalog.findHeaderVersion`. */
  responseHeaderVersion,
  /** @deprecated Internal, with no replacement. */
  type SchemaForm,
  /** @deprecated Internal, with no replacement. */
  type ServerOptions,
  /** @deprecated Use `kwire compat --json`. */
  supportedVersions,
  /** @deprecated Internal, with no replacement. */
  type VersionDifference,
  /** @deprecated Internal, with no replacement. */
  type VersionReleases,
} from "../../core/catalog/index.ts";
export {
  /** @deprecated Import it from `kafka-wire`. */
  formatJson,
  /** @deprecated Import it from `kafka-wire`. */
  parseJson,
} from "../../core/codec/index.ts";
export {
  /** @deprecated Internal, with no replacement. */
  type AdvertisedApis,
  /** @deprecated Import it from `kafka-wire`. */
  encodeFrame,
  /** @deprecated Import it from `kafka-wire`. */
  encodeMessage,
  /** @deprecated Import it from `kafka-wire`. */
  type FrameValue,
  /** @deprecated Use `kwire decode --kafka-json`. */
  frameJson,
  /** @deprecated Internal, with no replacement. */
  hasOwnSize,
  /** @deprecated Internal, with no replacement. */
  readApiVersions,
  /** @deprecated Internal, with no replacement. */
  sampleOf,
  /** @deprecated Use `kwire encode --sample --print-json`. */
  sampleValue,
} from "../../core/protocol/index.ts";
export {
  /** @deprecated Import it from `kafka-wire`. */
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
  /** @deprecated Import it from `kafka-wire`. */
  type DecodedFrame,
  /** @deprecated Import it from `kafka-wire`. */
  type DecodedMessage,
  /** @deprecated Import it from `kafka-wire`. */
  type DecodeFrameOptions,
  /** @deprecated Import it from `kafka-wire`. */
  decodeFrame,
  /** @deprecated Import it from `kafka-wire`. */
  decodeMessage,
  /** @deprecated Import it from `kafka-wire`. */
  decodeRequest,
} from "./decoders.ts";
export {
  decodeLine,
  encodeLine,
} from "./lines.ts";

/** @deprecated Use `Batches` of `kafka-wire/records`. */
export type DecodedBatches = Batches & Spans & Traced;
type Spans = { spans: Span[]; spansLeft: number };
/** @deprecated Use `RecordsOptions` of `kafka-wire/records`. */
export type RecordLimits = today.RecordLimits & SpanOptions;
/** @deprecated Internal, with no replacement. */
export type Specimen = today.Specimen & { span: Span };
/** @deprecated Internal, with no replacement. */
export type SaslToken = today.SaslToken & { spans: Span[] };

/** @deprecated Use `explain` of `kafka-wire`. */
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

/** @deprecated Use `explain` of `kafka-wire`. */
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

/** @deprecated Use `encodeMessage` of `kafka-wire`, which writes the prefix if you set `stored`. */
export function storedPrefix(schema: MessageSchema, version: number): readonly (readonly [...PrefixField, string])[] {
  return prefixOfMessage(schema, version).map(([name, type, value]) => {
    const part = Object.values(today.PREFIX_FIELDS).find((part) => part.name === name && part.typeName === type)!;
    return [name, type, value, describe(createNode(part, 0))];
  });
}
