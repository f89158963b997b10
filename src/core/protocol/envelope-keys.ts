import type { JsonObject } from "../codec/index.ts";
import { checkKeys, KwireError, similarKey } from "../error/index.ts";
import type { MessageLayout } from "../layout/index.ts";

/** The keys next to the header and the body. */
const KEYS = ["message", "version", "prefix", "sizePrefix", "body", "error", "raw"];
const BOTH_DIRECTIONS = ["request", "requestHeader", "response", "responseHeader"];

/** `kwire show --json` and a broker's request log have both directions. */
function isExchange(json: JsonObject): boolean {
  return json.request !== undefined && json.response !== undefined;
}

function knownKeysOf(json: JsonObject, { schema: { type } }: MessageLayout): string[] {
  return KEYS.concat(isExchange(json) ? BOTH_DIRECTIONS : [type, `${type}Header`]);
}

/** Returns the keys of a message's JSON that kwire doesn't read. */
export function extraKeysOf(json: JsonObject, layout: MessageLayout): string[] {
  // A broker's request log adds times and addresses.
  if (isExchange(json) && json.totalTimeMs !== undefined) return [];
  const known = knownKeysOf(json, layout);
  return Object.keys(json).filter((key) => !known.includes(key));
}

/**
 * Rejects what would otherwise be ignored, and replaced by defaults.
 * @throws KwireError `invalid-value`
 */
export function checkEnvelope(json: JsonObject, layout: MessageLayout): void {
  const { type } = layout.schema;
  const known = knownKeysOf(json, layout);
  const hasBody = json[type] !== undefined || json.body !== undefined;
  for (const key of extraKeysOf(json, layout)) {
    const isNearMiss = similarKey(key, known.concat(BOTH_DIRECTIONS)) !== undefined;
    const isField = layout.struct.allFields.some((field) => field.key === key);
    // Without a body, any key may be meant as the body.
    if (isNearMiss || isField || !hasBody) checkKeys({ [key]: null }, known);
  }
  if (json[type] !== undefined && json.body !== undefined)
    throw new KwireError(`expected "${type}" or "body", got both`, { code: "invalid-value" });
  for (const key of ["prefix", "sizePrefix"])
    if (typeof (json[key] ?? true) !== "boolean")
      throw new KwireError("expected true or false", { code: "invalid-value", location: key });
}
