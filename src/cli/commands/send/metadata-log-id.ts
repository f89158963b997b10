// A controller only accepts its log's ID in Fetch. With the name, `send` would choose v12, which it refuses.
import { isObject, type JsonObject, type JsonValue } from "../../../core/codec/index.ts";
import { METADATA_TOPIC, METADATA_TOPIC_ID } from "../../../core/protocol/index.ts";

/** Replaces the metadata log's name with its ID, anywhere in the JSON of a Fetch request. */
export function identifyLogInJson(json: JsonObject): JsonObject {
  const entries = Object.entries(json).map(([key, value]) =>
    key === "topic" && value === METADATA_TOPIC ? ["topicId", METADATA_TOPIC_ID] : [key, identifyLogInValue(value)],
  );
  return Object.fromEntries(entries);
}

/** Does the same in a `--set` option. */
export function identifyLogInAssignment(assignment: string): string {
  return assignment.replace(new RegExp(`\\.topic=("?)${METADATA_TOPIC}\\1$`), `.topicId=${METADATA_TOPIC_ID}`);
}

function identifyLogInValue(value: JsonValue): JsonValue {
  if (Array.isArray(value)) return value.map(identifyLogInValue);
  return isObject(value) ? identifyLogInJson(value) : value;
}
