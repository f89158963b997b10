import { type Catalog, type Direction, prefixOfMessage } from "../catalog/index.ts";
import { fromJson, isObject, type JsonObject, type JsonValue, toJson } from "../codec/index.ts";
import { checkSpelling, KwireError } from "../error/index.ts";
import type { MessageLayout, StructValue } from "../layout/index.ts";
import { checkEnvelope, extraKeysOf } from "./envelope-keys.ts";
import { decodeFrame, encodeFrame, type FrameValue, headerLayout } from "./frame.ts";
import { rawOf, withRaw } from "./raw-bytes.ts";
import { recordsAsJson } from "./records-json.ts";
import { decodeMessage, encodeMessage, withOwnVersion } from "./stored.ts";
import { withValueHint } from "./value-hint.ts";

/** A message with its framing. */
export interface MessageParts {
  layout: MessageLayout;
  /** Undefined if the body has no size and no header. */
  header: StructValue | undefined;
  body: StructValue;
  /** Whether the header comes after an int32 size. */
  sizePrefix: boolean;
  /** Whether the version comes before the body, in messages that aren't requests or responses. */
  stored: boolean;
}

/** Writes a message with its framing. */
export function encodeParts(catalog: Catalog, parts: MessageParts): Uint8Array {
  try {
    return writeParts(catalog, parts);
  } catch (error) {
    throw withValueHint(catalog, parts.layout, parts.body, error);
  }
}

function writeParts(catalog: Catalog, { layout, header, body, sizePrefix, stored }: MessageParts): Uint8Array {
  if (!header) return encodeMessage(layout, body, { stored });
  const frame = encodeFrame(catalog, { ...frameOf(catalog, layout), header, body });
  return sizePrefix ? frame : frame.subarray(4);
}

/** Reads bytes as the same message as `parts`, with the same framing. */
export function decodeParts(catalog: Catalog, parts: MessageParts, bytes: Uint8Array): MessageParts {
  const { layout, sizePrefix, stored } = parts;
  if (!parts.header) return { ...parts, body: decodeMessage(catalog, layout, bytes, { stored }).value };
  const { api, direction, version } = frameOf(catalog, layout);
  const { header, body } = decodeFrame(catalog, api, direction, version, bytes, { sizePrefix });
  return { ...parts, header, body };
}

/**
 * Returns a message as JSON with its name, version, header and body. {@link encodeJson} turns it back into the same
 * bytes. The format is Kafka's JSON, except that records are batches. If encoding the fields would give other bytes,
 * for example because the message is damaged, the JSON also has the original bytes as `raw`.
 * @param parts the decoded `bytes`
 * @param error the error that decoding ended with
 */
export function messageToJson(
  catalog: Catalog,
  bytes: Uint8Array,
  parts: MessageParts,
  error: KwireError | undefined,
): JsonObject {
  const json = partsToJson(catalog, parts);
  if (error) json.error = error.message;
  return withRaw(json, bytes, (own) => encodeParts(catalog, partsFromJson(catalog, own)));
}

/** What {@link encodeJson} does besides encoding. */
interface EncodeJsonOptions {
  /** Changes the message before it is encoded. Its `raw` bytes then don't count. */
  edit?: ((parts: MessageParts) => void) | undefined;
  /** Takes the place of {@link encodeParts}. It isn't called for `raw` bytes. */
  write?: typeof encodeParts;
  /** Gets the keys that are ignored, such as a `note` next to the body. */
  onExtraKeys?: (keys: string[]) => void;
}

/**
 * Encodes JSON from {@link messageToJson}, or a batch from {@link recordsAsJson}.
 * @throws KwireError `syntax` if the JSON doesn't have the message's name and version; WireError if a value doesn't fit
 */
export function encodeJson(catalog: Catalog, json: JsonObject, options: EncodeJsonOptions = {}): Uint8Array {
  const { edit, write = encodeParts, onExtraKeys } = options;
  if (isBatchJson(json)) return recordsAsJson().read([json], "");
  const parts = partsFromJson(catalog, json);
  const extra = extraKeysOf(json, parts.layout);
  if (extra.length > 0) onExtraKeys?.(extra);
  const own = Object.fromEntries(Object.entries(json).filter(([key]) => !extra.includes(key)));
  const readAgain = (raw: Uint8Array): JsonObject => partsToJson(catalog, decodeParts(catalog, parts, raw));
  const raw = edit ? undefined : rawOf(own, "", readAgain);
  edit?.(parts);
  return raw ?? write(catalog, parts);
}

/** Whether JSON is a record batch, or the raw bytes of one, instead of a message. */
export function isBatchJson(json: JsonObject): boolean {
  const hasOnlyBytes = Object.keys(json).every((key) => key === "raw" || key === "error");
  return json.magic !== undefined || json.baseOffset !== undefined || hasOnlyBytes;
}

function partsToJson(catalog: Catalog, { layout, header, body, sizePrefix, stored }: MessageParts): JsonObject {
  const records = recordsAsJson();
  const json: JsonObject = { message: layout.name, version: layout.version };
  if (!stored && prefixOfMessage(layout.schema, layout.version).length > 0) json.prefix = false;
  if (header && !sizePrefix) json.sizePrefix = false;
  const value = toJson(layout, body, records).json;
  if (!header) return { ...json, body: value };
  const frame = frameOf(catalog, layout);
  json[`${frame.direction}Header`] = toJson(headerLayout(catalog, frame), header, records).json;
  json[frame.direction] = value;
  return json;
}

function partsFromJson(catalog: Catalog, json: JsonObject): MessageParts {
  const { message, version, sizePrefix = true, prefix = true } = json;
  if (typeof message !== "string" || typeof version !== "number") {
    checkSpelling(json, ["message", "version"]);
    throw new KwireError('expected "message" (its name) and "version" (a number)', {
      code: "syntax",
      hint: Array.isArray(json.records)
        ? 'for a record batch, add "magic": 2 instead'
        : "add those keys, or name the message before the file: kwire encode Fetch 18 FILE",
    });
  }
  const layout = catalog.layout(catalog.message(message).name, version);
  const records = recordsAsJson();
  const read = (own: MessageLayout, value: JsonValue = {}): StructValue => fromJson(own, value, {}, records);
  const framing = { layout, sizePrefix: sizePrefix !== false, stored: prefix !== false };
  const { type } = layout.schema;
  checkEnvelope(json, layout);
  const header = json[`${type}Header`];
  const given = json[type] ?? json.body ?? {};
  const value = read(layout, given);
  const body = isObject(given) && given.version === undefined ? withOwnVersion(layout, value) : value;
  if (header === undefined) return { ...framing, header, body };
  return { ...framing, header: read(headerLayout(catalog, frameOf(catalog, layout)), header), body };
}

/** @throws KwireError `invalid-value` if the message isn't a request or response */
function frameOf(
  catalog: Catalog,
  { name, schema, version }: MessageLayout,
): Pick<FrameValue, "api" | "direction" | "version"> {
  const api = catalog.apiOf(schema);
  if (!api)
    throw new KwireError(`${name} has no header, because it isn't a request or response`, { code: "invalid-value" });
  return { api, direction: schema.type as Direction, version };
}
