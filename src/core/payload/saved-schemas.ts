import { KwireError } from "../error/index.ts";
import { MAX_DEPTH } from "./limits.ts";
import { isObject, jsonOrNothing, withoutComments } from "./parse-json.ts";
import { type RegistryEntry, registryEntryOf } from "./registry-entry.ts";
import { type NamedSchema, type RegistrySchema, textOf } from "./schema-source.ts";

type Format = RegistrySchema["format"];

const JSON_SCHEMA_TYPES = ["null", "boolean", "integer", "number", "string", "array", "object"];
const PROTO_START = /^\s*(?:syntax|edition|package|import|option|message|enum)\b/;
/** What `curl -i` prints before the body. */
const HTTP_HEAD = /^HTTP\/\d.{0,8000}?\r?\n\r?\n/s;

/** Returns the format of a schema file by its extension. */
export function formatOfFile(name: string): Format | undefined {
  if (/\.avsc$/i.test(name)) return "avro";
  if (/\.json$/i.test(name)) return "json";
  return /\.(?:proto|protoset|desc|binpb|pb)$/i.test(name) ? "protobuf" : undefined;
}

/**
 * Returns the schemas in a file: a schema itself, one in a JSON string, a registry's response, or a list of responses.
 * The content decides on the format, and the extension only where that can't. The list is empty if neither does.
 */
export function savedSchemasIn(file: NamedSchema): RegistryEntry[] {
  const { name } = file;
  const named = formatOfFile(name);
  const whole = textOf(file);
  const body = whole.replace(HTTP_HEAD, "");
  const text = withoutComments(body);
  const json = jsonOrNothing(text);
  // A string can also be the name of an Avro type.
  if (typeof json === "string" && (named === "protobuf" || /[^\w.]/.test(json)))
    return savedSchemasIn({ name, content: json });
  const responses = responsesIn(json);
  if (responses.length > 0) return responses;
  const format = json === undefined ? formatOfText(text, named) : formatOfJson(json, named);
  return format ? [{ format, content: body === whole ? file.content : body, wanted: [] }] : [];
}

function responsesIn(json: unknown): RegistryEntry[] {
  const list: unknown[] = Array.isArray(json) ? json : [json];
  if (!list.every((one) => isObject(one) && typeof one.schema === "string" && one.type === undefined)) return [];
  try {
    return list.map(registryEntryOf);
  } catch (error) {
    if (error instanceof KwireError) return [];
    throw error;
  }
}

function formatOfText(text: string, named: Format | undefined): Format | undefined {
  return PROTO_START.test(text) ? "protobuf" : (named ?? (/^\s*[{[]/.test(text) ? "json" : undefined));
}

function formatOfJson(json: unknown, named: Format | undefined): Format {
  return named === "avro" || isOnlyAvro(json) ? "avro" : "json";
}

/** Whether a schema can't be a JSON Schema: it's a name or a union, or it has one of Avro's own types. */
function isOnlyAvro(json: unknown): boolean {
  let schema = json;
  for (let depth = 0; depth < MAX_DEPTH && isObject(schema) && schema.type === "array"; depth++) schema = schema.items;
  // In JSON Schema, `items` can be a list of schemas.
  if (Array.isArray(schema)) return schema === json || schema.some((branch) => typeof branch === "string");
  if (!isObject(schema)) return typeof schema === "string";
  const { type, logicalType, $schema } = schema;
  if ($schema !== undefined || typeof type !== "string") return false;
  return logicalType !== undefined || (!JSON_SCHEMA_TYPES.includes(type) && type !== "any");
}
