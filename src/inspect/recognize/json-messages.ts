// Finds out which messages a JSON document has, and gives each the form that `encodeJson` reads.
import { type Catalog, type Direction, headerVersionOf, prefixOfMessage } from "../../core/catalog/index.ts";
import { isObject, type JsonObject } from "../../core/codec/index.ts";
import { isBatchJson } from "../../core/protocol/index.ts";
import type { Expected, Reading } from "../explanation/index.ts";

/** A message, or a record batch, in JSON. */
export interface JsonMessage {
  json: JsonObject;
  /** Kafka's JSON has no records and no unknown tagged fields, so only kwire's gives the original bytes. */
  source: "JSON" | "Kafka's JSON" | "a request log";
}

const DIRECTIONS: readonly Direction[] = ["request", "response"];

/** Returns the messages of a document. There are none if it's other JSON, such as a line of an application's log. */
export function findJsonMessages(catalog: Catalog, json: JsonObject, expected: Expected = {}): JsonMessage[] {
  const isNamed =
    typeof json.message === "string" && typeof json.version === "number" && catalog.findMessage(json.message);
  const isBatch =
    isBatchJson(json) && (typeof json.raw === "string" || (json.magic !== undefined && "records" in json));
  if (isNamed || isBatch) return [{ json, source: "JSON" }];
  const logged = isObject(json.requestHeader) ? json.requestHeader : undefined;
  const { requestApiKey, requestApiVersion, correlationId = 0, clientId = null } = logged ?? {};
  const [name, version] = logged ? [requestApiKey, requestApiVersion] : [expected.name, expected.version];
  if ((typeof name !== "number" && typeof name !== "string") || typeof version !== "number") return [];
  const api = catalog.findApi(name);
  const directions = DIRECTIONS.filter((direction) => isObject(json[direction]));
  if (api && directions.length > 0) {
    // `kwire show --json` has the keys of a request log, but adds the response's header or the batches.
    const isOwn = (logged && json.responseHeader !== undefined) || listEntries(json).some(([key]) => key === "magic");
    const source = isOwn ? "JSON" : logged ? "a request log" : "Kafka's JSON";
    const headers = { request: { correlationId, clientId }, response: json.responseHeader ?? { correlationId } };
    return directions
      .filter((direction) => logged || direction === (expected.direction ?? direction))
      .map((direction) => {
        const header = (logged ?? json.responseHeader) && { [`${direction}Header`]: headers[direction] };
        return { json: { message: api[direction].name, version, ...header, body: json[direction]! }, source };
      });
  }
  const message = api?.[expected.direction ?? "request"].name ?? String(name);
  if (logged || !catalog.versions(message).includes(version)) return [];
  const { allFields } = catalog.layout(message, version).struct;
  const isBody = Object.keys(json).every((key) => allFields.some((field) => field.key === key));
  return isBody ? [{ json: { message, version, body: json }, source: "Kafka's JSON" }] : [];
}

/** Returns how to read the bytes of a document that `encodeJson` has accepted. Undefined if it only has `raw` bytes. */
export function readingOfJson(catalog: Catalog, json: JsonObject): Reading | undefined {
  if (isBatchJson(json)) return json.magic === undefined ? undefined : { kind: "records" };
  const { name, schema, version } = catalog.layout(catalog.message(String(json.message)).name, Number(json.version));
  if (json[`${schema.type}Header`] === undefined) {
    const stored = json.prefix !== false && prefixOfMessage(schema, version).length > 0;
    return { kind: "message", name, version, stored };
  }
  const api = catalog.apiOf(schema)!;
  const direction = schema.type as Direction;
  const headerVersion = headerVersionOf(catalog, api, direction, version);
  return { kind: "frame", api: api.name, direction, version, sizePrefix: json.sizePrefix !== false, headerVersion };
}

/** Lists the keys and values at every depth of a document. */
export function* listEntries(json: JsonObject): Generator<[string, unknown]> {
  const left: object[] = [json];
  while (left.length > 0)
    for (const entry of Object.entries(left.pop()!)) {
      yield entry;
      if (typeof entry[1] === "object" && entry[1] !== null) left.push(entry[1]);
    }
}
