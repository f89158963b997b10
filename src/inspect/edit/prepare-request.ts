import type { Catalog } from "../../core/catalog/index.ts";
import type { JsonObject } from "../../core/codec/index.ts";
import { KwireError } from "../../core/error/index.ts";
import { decodeRequest, encodeJson, isSampleFrame, type MessageParts } from "../../core/protocol/index.ts";
import { type Affected, listAffected, tryDecodeRequest } from "./affected.ts";
import { completeRecords } from "./complete-records.ts";
import { completeRequest, type UnsetField } from "./complete-request.ts";
import { encodeWithValues } from "./dropped-values.ts";
import { renewRecords } from "./renew-records.ts";
import {
  type ChangedFrame,
  findOrigins,
  listRemaining,
  type PathValue,
  type SampleValue,
  useCarefulValues,
} from "./sample-values.ts";

/** A request as JSON. A field that the JSON lacks is unset. */
interface JsonDraft {
  kind: "json";
  json: JsonObject;
  edit?: ((parts: MessageParts) => void) | undefined;
  onExtraKeys?: (keys: string[]) => void;
}

/** A frame on the site. A value that it shares with a sample counts as unset. */
export interface FrameDraft {
  /** On a reference page, the smallest sample also gets a careful client's values. An `unchanged` frame is only described. */
  kind: "workbench" | "reference" | "unchanged";
  bytes: Uint8Array;
  /** Returns the frames that the site offers for an API, with a version's made-up ones. */
  listSamples(catalog: Catalog, api: string, version: number): Uint8Array[];
}

/** What a user wants to send. */
export type RequestDraft = JsonDraft | FrameDraft | { kind: "raw"; bytes: Uint8Array };

/** What kwire sends for a draft. */
export interface PreparedRequest {
  bytes: Uint8Array;
  /** Whether the user gave bytes that kwire neither changes nor checks. */
  isRaw: boolean;
  /** What the user must set before it's sent. */
  unset: UnsetField[];
  /** Only for a frame on the site whose API and version are known. */
  facts?: RequestFacts;
}

/** What a user should know before a frame is sent. */
export interface RequestFacts {
  api: string;
  version: number;
  affected: Affected[];
  /** Whether the user gave the smallest sample of a reference page. */
  isSmallest: boolean;
  /** Whether decoding failed, so that the request may affect more. */
  isDamaged: boolean;
  /** The values that kwire has put in the place of the sample's. */
  changes: PathValue[];
  remaining: SampleValue[];
}

/**
 * Prepares a request for sending. Each request of `kwire send` and of the site's Send button passes through here.
 * @throws KwireError if JSON doesn't fit its message; DroppedValueError if the version would leave out a value
 */
export function prepareRequest(catalog: Catalog, draft: RequestDraft, now: number = Date.now()): PreparedRequest {
  if (draft.kind === "raw") return { bytes: draft.bytes, isRaw: true, unset: [] };
  return draft.kind === "json" ? prepareJson(catalog, draft, now) : prepareFrame(catalog, draft, now);
}

function prepareJson(catalog: Catalog, { json, ...options }: JsonDraft, now: number): PreparedRequest {
  const schema = typeof json.message === "string" ? catalog.message(json.message) : undefined;
  if (schema && schema.type !== "request")
    throw new KwireError(`expected a request, got ${schema.name}`, { code: "invalid-value" });
  if (schema?.name === "ProduceRequest") completeRecords(json.request ?? json.body, now);
  // This stays undefined if the JSON has raw bytes.
  let unset: UnsetField[] | undefined;
  const write = (_: Catalog, parts: MessageParts): Uint8Array => {
    unset = completeRequest(parts.layout, parts.body);
    return encodeWithValues(catalog, parts);
  };
  const bytes = encodeJson(catalog, json, { ...options, write });
  return { bytes, isRaw: unset === undefined, unset: unset ?? [] };
}

function prepareFrame(catalog: Catalog, { kind, bytes, listSamples }: FrameDraft, now: number): PreparedRequest {
  const given = tryDecodeRequest(catalog, bytes);
  if (!given) return { bytes, isRaw: true, unset: [] };
  const { api, version, error } = given;
  const isRaw = kind === "unchanged" || error !== undefined;
  const origins = findOrigins(catalog, given, listSamples(catalog, api.name, version));
  const isSmallest = isSampleFrame(catalog, given, bytes);
  const isFilledIn = kind === "reference" && isSmallest;
  let prepared: ChangedFrame = { bytes, changes: [] };
  if (isFilledIn) prepared = useCarefulValues(catalog, given);
  else if (!isRaw) prepared = renewRecords(catalog, given, bytes, origins, now);
  // Renewed records still have the sample's keys and values, so they are compared as they were.
  const frame = isFilledIn ? decodeRequest(catalog, prepared.bytes) : given;
  const remaining = listRemaining(catalog, frame, origins);
  const facts = { api: api.name, version, isSmallest, isDamaged: error !== undefined, changes: prepared.changes };
  return {
    bytes: prepared.bytes,
    isRaw,
    unset: isRaw ? [] : remaining.flatMap(({ need }) => need ?? []),
    facts: { ...facts, remaining, affected: listAffected(catalog, frame) },
  };
}
