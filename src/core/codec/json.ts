import { checkKeys, WireError } from "../error/index.ts";
import {
  type MessageLayout,
  presentFields,
  type StructLayout,
  type StructValue,
  type TypeLayout,
  type UnknownTaggedField,
  type Value,
} from "../layout/index.ts";
import { joinPath } from "../trace/index.ts";
import { fromBase64, toBase64 } from "../wire/index.ts";
import { valuesEqual } from "./equals.ts";

/** A JSON value, with int64 as a bigint. */
export type JsonValue = null | boolean | number | bigint | string | JsonValue[] | JsonObject;

/** A JSON object. */
export type JsonObject = { [key: string]: JsonValue };

/** Whether a JSON value is an object, not an array or null. */
export function isObject(json: JsonValue | undefined): json is JsonObject {
  return typeof json === "object" && json !== null && !Array.isArray(json);
}

/** Bytes that Kafka's JSON leaves out, with the path of the struct (`""` for the message) or field that had them. */
export interface LeftOut {
  unknownTags: { path: string; tag: number; data: Uint8Array }[];
  records: { path: string; data: Uint8Array }[];
}

/** Converts records fields to JSON and back, without losing anything. */
export interface RecordsAsJson {
  write(records: Uint8Array): JsonValue;
  /** @throws WireError `invalid-value` with the path */
  read(json: JsonValue[], path: string): Uint8Array;
}

/**
 * Writes a value as Kafka's own JSON: bytes in base64, NaN and infinities as text. Kafka omits tagged fields with their
 * default value, and fields that aren't in the version. It also omits unknown tagged fields and writes `""` for all
 * records. These two are in `leftOut`.
 * @param records writes records. If given, unknown tagged fields are written too, as `unknownTaggedFields` in their
 * struct
 * @source Kafka 4.4.0, the generated `JsonConverter` of each message
 */
export function toJson(
  layout: MessageLayout,
  value: StructValue,
  records?: Pick<RecordsAsJson, "write">,
): { json: JsonValue; leftOut: LeftOut } {
  const leftOut: LeftOut = { unknownTags: [], records: [] };
  return { json: structToJson(layout.struct, value, "", { leftOut, records }), leftOut };
}

interface Writing {
  leftOut: LeftOut;
  records: Pick<RecordsAsJson, "write"> | undefined;
}

function structToJson(layout: StructLayout, value: StructValue, path: string, writing: Writing): JsonValue {
  const json: { [key: string]: JsonValue } = {};
  for (const field of presentFields(layout)) {
    const given = value[field.key] as Value | undefined;
    if (given === undefined) continue;
    if (field.tag !== undefined && valuesEqual(given, field.makeDefault())) continue;
    json[field.key] = valueToJson(field.type, given, joinPath(path, field.key), writing);
  }
  const { unknownTaggedFields: unknown = [] } = value;
  if (!writing.records) for (const { tag, data } of unknown) writing.leftOut.unknownTags.push({ path, tag, data });
  else if (unknown.length > 0) json[UNKNOWN] = unknown.map(({ tag, data }) => ({ tag, data: toBase64(data) }));
  return json;
}

/** The key of a struct's unknown tagged fields, in values and in JSON. */
const UNKNOWN = "unknownTaggedFields";

function valueToJson(type: TypeLayout, value: Value, path: string, writing: Writing): JsonValue {
  if (type.kind === "records" && value instanceof Uint8Array) {
    if (writing.records) return writing.records.write(value);
    writing.leftOut.records.push({ path, data: value });
    return "";
  }
  if (value instanceof Uint8Array) return toBase64(value);
  if (type.kind === "array" && Array.isArray(value))
    return value.map((element, i) => valueToJson(type.element, element, `${path}[${i}]`, writing));
  if (type.kind === "struct" && value !== null) return structToJson(type.struct, value as StructValue, path, writing);
  if (typeof value === "number" && !Number.isFinite(value)) return String(value);
  return value as JsonValue;
}

/**
 * Reads a value from Kafka's JSON. Base64 becomes bytes, and int64 fields become bigints. Numbers can also be text,
 * such as `"NaN"` or `"Infinity"`. Unknown fields and wrong values are kept, so that {@link encode} can report them.
 *
 * @param records reads the JSON that its `write` returned for records
 * @throws WireError `invalid-value` with the path, if the text of a bytes field is not base64
 */
export function fromJson(
  layout: MessageLayout,
  json: JsonValue,
  leftOut: Partial<LeftOut> = {},
  records?: Pick<RecordsAsJson, "read">,
): StructValue {
  const value = structFromJson(layout.struct, json, "", records) as StructValue;
  for (const { path, data } of leftOut.records ?? []) setAt(value, path, data);
  for (const { path, tag, data } of leftOut.unknownTags ?? []) {
    const struct = at(value, path) as StructValue;
    struct.unknownTaggedFields = [...(struct.unknownTaggedFields ?? []), { tag, data }];
  }
  return value;
}

type ReadRecords = Pick<RecordsAsJson, "read"> | undefined;

function structFromJson(layout: StructLayout, json: JsonValue, path: string, records: ReadRecords): Value {
  if (!isObject(json)) return json as Value;
  const fields = new Map(layout.allFields.map((field) => [field.key, field]));
  // Uses entries, because assigning to a key `__proto__` would change the prototype instead of adding a field that can
  // be rejected.
  return Object.fromEntries(
    Object.entries(json).map(([key, given]) => {
      const field = fields.get(key);
      if (field) return [key, valueFromJson(field.type, given, joinPath(path, key), records)];
      return [key, key === UNKNOWN ? unknownFromJson(given, joinPath(path, key)) : (given as Value)];
    }),
  ) as StructValue;
}

function unknownFromJson(json: JsonValue, path: string): UnknownTaggedField[] {
  if (!Array.isArray(json)) throw new WireError("expected an array", { code: "invalid-value", path });
  return json.map((item, i) => {
    if (isObject(item)) checkKeys(item, ["tag", "data"], `${path}[${i}]`);
    const { tag, data } = (item ?? {}) as { [key: string]: JsonValue };
    if (typeof tag === "number" && typeof data === "string")
      return { tag, data: bytesFromJson(data, `${path}[${i}].data`) };
    throw new WireError('expected "tag" (a number) and "data" (base64)', {
      code: "invalid-value",
      path: `${path}[${i}]`,
    });
  });
}

/** Reads one value of a type from Kafka's JSON; see {@link fromJson}. */
export function valueFromJson(type: TypeLayout, json: JsonValue, path: string, records?: ReadRecords): Value {
  switch (type.kind) {
    case "array":
      return Array.isArray(json)
        ? json.map((element, i) => valueFromJson(type.element, element, `${path}[${i}]`, records))
        : (json as Value);
    case "struct":
      return structFromJson(type.struct, json, path, records);
    case "records":
      if (records && Array.isArray(json)) return records.read(json, path);
      return typeof json === "string" ? bytesFromJson(json, path) : (json as Value);
    case "bytes":
      return typeof json === "string" ? bytesFromJson(json, path) : (json as Value);
    case "bool":
    case "string":
    case "uuid":
      return json as Value;
    case "float64":
      return typeof json === "string" || typeof json === "bigint" ? floatFromJson(json) : (json as Value);
    default:
      return integerFromJson(json);
  }
}

function bytesFromJson(text: string, path: string): Uint8Array {
  const bytes = fromBase64(text);
  if (!bytes)
    throw new WireError(`expected base64, got ${JSON.stringify(text.slice(0, 40))}`, { code: "invalid-value", path });
  return bytes;
}

function floatFromJson(json: string | bigint): Value {
  const number = Number(json);
  return json === "NaN" || (json !== "" && !Number.isNaN(number)) ? number : json;
}

function integerFromJson(json: JsonValue): Value {
  if (typeof json === "string" && /^(-?\d+|0x[0-9a-fA-F]+)$/.test(json)) return BigInt(json);
  return json as Value;
}

/** Returns the struct at a path; `""` is the value itself. */
function at(value: Value, path: string): Value {
  const keys = path.match(/[^.[\]]+/g) ?? [];
  const found = keys.reduce<unknown>((from, key) => (from as Record<string, unknown> | undefined)?.[key], value);
  if (typeof found !== "object" || found === null)
    throw new WireError("no such struct in the JSON", { code: "invalid-value", path });
  return found as Value;
}

function setAt(value: StructValue, path: string, data: Uint8Array): void {
  const cut = path.lastIndexOf(".");
  const parent = at(value, path.slice(0, Math.max(cut, 0))) as StructValue;
  parent[path.slice(cut + 1)] = data;
}
