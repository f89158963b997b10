import { type Catalog, formatVersions } from "../../catalog/index.ts";
import { decode, type JsonObject, toJson } from "../../codec/index.ts";
import type { MessageSchema } from "../../schema/index.ts";
import { fromBase64, Reader, toBase64 } from "../../wire/index.ts";
import { LOG_TOPICS, logTopic } from "./log-topics.ts";
import { logSchema } from "./whole-message.ts";

/** A record of one of Kafka's own topics. Null if there is no key or value. */
export interface LogRecordJson {
  key: JsonObject | null;
  value: JsonObject | null;
}

/** Returns the topic of the one coordinator whose schemas fit a record, such as `__consumer_offsets`. */
export function coordinatorTopicOf(
  catalog: Catalog,
  key: Uint8Array | null,
  value: Uint8Array | null,
): string | undefined {
  const topics = Object.keys(LOG_TOPICS).filter((topic) => {
    const json = LOG_TOPICS[topic]!.kind === "coordinator-key" && logRecordJson(catalog, topic, key, value);
    return json && !json.value?.error;
  });
  return topics.length === 1 ? topics[0] : undefined;
}

/** Writes the key and value of a record as JSON. Returns undefined if the topic isn't Kafka's own, or if the key or the metadata doesn't fit. A value that doesn't fit its key is `{ error, base64 }`. */
export function logRecordJson(
  catalog: Catalog,
  topic: string,
  key: Uint8Array | null,
  value: Uint8Array | null,
): LogRecordJson | undefined {
  const format = logTopic(topic);
  if (format?.kind === "coordinator-key" && key && key.length >= 2) {
    const type = new Reader(key).int16();
    const found = logSchema(catalog, format.artifact, format.kind, type);
    const keyJson = found && bodyJson(catalog, found.schema, found.version ?? 0, key, 2);
    if (!keyJson) return undefined;
    const own = { type, name: found.schema.name, data: keyJson };
    if (!value) return { key: own, value };
    const schema = catalog.findMessage(found.schema.name.replace(/Key$/, "Value"));
    const version = value.length < 2 ? -1 : new Reader(value).int16();
    const data = schema && bodyJson(catalog, schema, version, value, 2);
    if (data?.protocolType === "consumer" && Array.isArray(data.members))
      for (const member of data.members) openMember(catalog, member as JsonObject);
    if (data) return { key: own, value: { version, data } };
    const known = schema ? catalog.versions(schema.name) : [];
    const name = found.schema.name.replace(/Key$/, "Value");
    const error =
      known.includes(version) || value.length < 2
        ? `expected a whole ${name}, got ${value.length} bytes that don't fit`
        : `expected ${name} ${formatVersions(known)}, got v${version}`;
    return { key: own, value: { error, base64: toBase64(value) } };
  }
  if (format?.kind !== "metadata" || value?.[0] !== 1 || value.length < 3) return undefined;
  // The version of the framing, the type and the version are below 128, so they take a byte each.
  const [, type, version] = value as unknown as [number, number, number];
  const found = logSchema(catalog, format.artifact, format.kind, type);
  const data = found && bodyJson(catalog, found.schema, version, value, 3);
  return data && { key: null, value: { type, name: found.schema.name, version, data } };
}

/** The messages in the bytes of a member of a classic consumer group. */
const MEMBER_MESSAGES = { subscription: "ConsumerProtocolSubscription", assignment: "ConsumerProtocolAssignment" };

function openMember(catalog: Catalog, member: JsonObject): void {
  for (const [key, name] of Object.entries(MEMBER_MESSAGES)) {
    const bytes = fromBase64(String(member[key]));
    const schema = catalog.findMessage(name);
    const json = schema && bytes && bytes.length >= 2 && bodyJson(catalog, schema, new Reader(bytes).int16(), bytes, 2);
    if (json) member[key] = json;
  }
}

function bodyJson(
  catalog: Catalog,
  { name }: MessageSchema,
  version: number,
  bytes: Uint8Array,
  start: number,
): JsonObject | undefined {
  if (!catalog.versions(name).includes(version)) return undefined;
  const layout = catalog.layout(name, version);
  const { value, end, error } = decode(layout, bytes, { start, trace: false });
  return error || end < bytes.length ? undefined : (toJson(layout, value).json as JsonObject);
}
