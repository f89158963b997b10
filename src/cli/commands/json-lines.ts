import type { Catalog } from "../../core/catalog/index.ts";
import {
  decode,
  encode,
  fromJson,
  isObject,
  type JsonObject,
  type JsonValue,
  toJson,
  valuesEqual,
} from "../../core/codec/index.ts";
import { checkKeys, KwireError } from "../../core/error/index.ts";
import type { MessageLayout } from "../../core/layout/index.ts";
import { decodeRecords } from "../../core/protocol/index.ts";
import { batchesJson } from "../../core/records/index.ts";
import { fromHex, toHex } from "../../core/wire/index.ts";

/** The keys of `decode --lines` and `encode --lines`. Each accepts what the other prints. */
export const LINE_KEYS: readonly string[] = [
  "schema",
  "version",
  "hex",
  "json",
  "unknownTags",
  "records",
  "remaining",
  "canonical",
  "writeError",
];

/** Selects record batches instead of a schema. */
const RECORDS = "records";

/**
 * Responds to a line of `decode --lines`: `{schema, version, hex}` → `{json, unknownTags?, records?, remaining,
 * canonical, writeError?}`, or `{error}`. `hex` is a body. `canonical` is true if Kafka would write the same bytes.
 *
 * If the schema is `records`, `hex` is record batches or a message set, and the response is `{sizeInBytes, batches,
 * validBytes | error}`. Compression codecs must be loaded.
 */
export function decodeLine(catalog: Catalog, question: JsonObject): JsonObject {
  if (question.schema === RECORDS) {
    const bytes = hexOf(question.hex, "hex");
    return batchesJson(bytes.length, decodeRecords(catalog, bytes));
  }
  const layout = layoutOf(catalog, question);
  const bytes = hexOf(question.hex, "hex");
  const decoded = decode(layout, bytes);
  if (decoded.error) throw decoded.error;
  const { json, leftOut } = toJson(layout, decoded.value);
  const reply: JsonObject = { json };
  const unknownTags = leftOut.unknownTags.map(({ path, tag, data }) => ({ path, tag, hex: toHex(data) }));
  if (unknownTags.length > 0) reply.unknownTags = unknownTags;
  const records = leftOut.records.map(({ path, data }) => ({ path, hex: toHex(data) }));
  if (records.length > 0) reply.records = records;
  reply.remaining = bytes.length - decoded.end;
  try {
    reply.canonical = valuesEqual(encode(layout, decoded.value), bytes.subarray(0, decoded.end));
  } catch (error) {
    if (!(error instanceof KwireError)) throw error;
    reply.canonical = false;
    reply.writeError = error.message;
  }
  return reply;
}

/**
 * Responds to a line of `encode --lines`: `{schema, version, json, unknownTags?, records?}` → `{hex}`, or `{error}`.
 * Bytes that Kafka's JSON can't contain have the same format as in {@link decodeLine}.
 */
export function encodeLine(catalog: Catalog, question: JsonObject): JsonObject {
  const layout = layoutOf(catalog, question);
  const leftOut = {
    unknownTags: listOf(question, "unknownTags", ["path", "tag", "hex"]).map((item) => ({
      path: String(item.path ?? ""),
      tag: Number(item.tag),
      data: hexOf(item.hex, "unknownTags"),
    })),
    records: listOf(question, "records", ["path", "hex"]).map((item) => ({
      path: String(item.path),
      data: hexOf(item.hex, "records"),
    })),
  };
  const body = fromJson(layout, question.json ?? null, leftOut);
  return { hex: toHex(encode(layout, body)) };
}

function layoutOf(catalog: Catalog, question: JsonObject): MessageLayout {
  const { schema, version } = question;
  if (typeof schema !== "string" || typeof version !== "number")
    throw new KwireError('expected "schema" (a message name) and "version" (a number)', { code: "syntax" });
  return catalog.layout(catalog.message(schema).name, version);
}

function hexOf(value: JsonValue | undefined, name: string): Uint8Array {
  const bytes = typeof value === "string" ? fromHex(value) : undefined;
  if (!bytes) throw new KwireError("expected hex digits, two per byte", { code: "syntax", location: name });
  return bytes;
}

function listOf(question: JsonObject, name: string, keys: readonly string[]): JsonObject[] {
  const list = question[name] ?? [];
  if (!Array.isArray(list) || !list.every(isObject))
    throw new KwireError("expected an array of objects", { code: "syntax", location: name });
  for (const [i, item] of list.entries()) checkKeys(item, keys, `${name}[${i}]`);
  return list;
}
