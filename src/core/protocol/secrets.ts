import type { Catalog } from "../catalog/index.ts";
import { type FieldLayout, type StructLayout, type StructValue, structOf } from "../layout/index.ts";

/** Takes the place of a value that may be a secret. Kafka's request log has the same text. */
export const HIDDEN = "[hidden]";

/** Facts about the message around a value. */
export interface Surroundings {
  /** Whether the message doesn't fit its layout. Any field can then have the bytes of a password. */
  isDamaged: boolean;
  /** The text in the field `name` or `key` next to the value: the name of a configuration. */
  name?: string | undefined;
  /** For a response, whether its request had a secret. Undefined if the request isn't known. */
  requestHasSecret?: boolean | undefined;
}

/**
 * Keys of strings that aren't secrets. All other strings and all bytes count as secrets.
 *
 * These are missing on purpose: user names, because they are half of a login, addresses of clients, and free text from
 * users or plugins.
 */
const HARMLESS_KEYS: ReadonlySet<string> = new Set([
  // Names of topics, groups, members and clients, which are in every log. Only some of them have an entityType.
  ...["topic", "topics", "topicName", "subscribedTopicNames", "sourceTopics", "repartitionSinkTopics", "group"],
  ...["groupId", "transactionalId", "transactionalIdPattern", "key", "coordinatorKeys", "name", "resourceName"],
  ...["resourceNameFilter", "clientId", "clusterId", "memberId", "instanceId", "groupInstanceId", "leader"],
  ...["processId", "regularExpression", "subscribedTopicRegex", "sourceTopicRegex", "subtopologyId", "stores"],
  "successors",
  // Addresses of brokers.
  ...["host", "hostName", "v0Host", "hostFilter", "listener", "rack", "rackId", "racks", "logDir", "path"],
  // Names that Kafka or a plugin defines.
  ...["protocolType", "protocolName", "protocolData", "protocol", "assignorName", "serverAssignor", "mechanism"],
  ...["mechanisms", "feature", "clientSoftwareName", "clientSoftwareVersion", "configurationKeys", "documentation"],
  ...["requestedMetrics", "unknownStateFilters"],
  // Why a member joins or leaves its group.
  "reason",
]);

/** Messages whose `name` is a user name. */
const USERS: ReadonlySet<string> = new Set([
  "AlterUserScramCredentialsRequest",
  "DefaultPrincipalData",
  "DescribeUserScramCredentialsRequest",
  "RemoveUserScramCredentialRecord",
  "UserScramCredentialRecord",
]);

/** Whether a string or bytes may be shown. Every output that hides secrets decides with this function. */
export function mayShow(
  catalog: Catalog,
  field: FieldLayout,
  value: string | Uint8Array,
  around: Surroundings,
): boolean {
  if (value.length === 0) return true;
  if (typeof value !== "string") return false;
  if (field.message === "RequestHeader") return mayShowClientId(value, around.isDamaged);
  // A zero byte is a sign that the string has run into the next fields.
  if (around.isDamaged || value.includes("\0")) return false;
  if (isHarmless(catalog, field)) return true;
  if (/errorMessage$/i.test(field.key))
    return !(around.requestHasSecret ?? requestCanHaveSecret(catalog, field.message));
  return field.key === "value" && isHarmlessConfig(around.name ?? "", value);
}

/** Keys of the fields that let their holder log in. An Envelope can carry any of them. */
const CREDENTIAL_KEYS: ReadonlySet<string> = new Set(
  "authBytes hmac salt saltedPassword requestData responseData".split(" "),
);
/** Names of configurations whose values let their holder log in. */
const CREDENTIAL_CONFIGS = /password|secret|credential|jaas\.config|[._](?:key|token|user\.info)$/i;

/** Whether a field is known to have a password, a token or a key. These are some of the values that {@link mayShow} refuses. */
export function isCredential({ key }: FieldLayout, { name = "", requestHasSecret = false }: Surroundings): boolean {
  if (/errorMessage$/i.test(key)) return requestHasSecret;
  return CREDENTIAL_KEYS.has(key) || (key === "value" && CREDENTIAL_CONFIGS.test(name));
}

/** Whether a message has a field that is only for credentials. */
export function canHaveCredential({ allFields }: StructLayout): boolean {
  return allFields.some(({ key, type }) => {
    const struct = structOf(type);
    return struct ? canHaveCredential(struct) : CREDENTIAL_KEYS.has(key);
  });
}

/**
 * Damage in the body can't reach the client ID, which comes before it. If the ID's own length is too large, it includes
 * the lengths and counts that begin the body, and those are control characters.
 */
export function mayShowClientId(clientId: string, isDamaged: boolean): boolean {
  return isDamaged ? !/\p{Cc}/u.test(clientId) : !clientId.includes("\0");
}

/** In a damaged message, a longer run of bytes that pass {@link mayBeText} isn't shown as a number. */
export const LONGEST_NUMBER = 3;

/** Whether a byte could belong to a text or a key. Small numbers mostly consist of the other three. */
export function mayBeText(byte: number): boolean {
  return byte > 1 && byte !== 0xff;
}

/** Finds the strings and bytes of an intact value that may not be shown. It doesn't look at records. */
export function* secretsIn(
  catalog: Catalog,
  { allFields }: StructLayout,
  holder: StructValue,
): Generator<{ holder: StructValue; field: FieldLayout }> {
  const around = { isDamaged: false, name: String(holder.name ?? holder.key) };
  for (const field of allFields) {
    const { key, type } = field;
    const struct = structOf(type);
    if (type.kind === "records" || type.kind === "uuid") continue;
    for (const value of [holder[key] ?? []].flat()) {
      if (struct) yield* secretsIn(catalog, struct, value as StructValue);
      else if (typeof value !== "string" && !(value instanceof Uint8Array)) continue;
      else if (!mayShow(catalog, field, value, around)) yield { holder, field };
    }
  }
}

/** Whether a message has a field for a secret, apart from records and error messages. */
export function canHaveSecret(catalog: Catalog, { allFields }: StructLayout): boolean {
  return allFields.some((field) => {
    const struct = structOf(field.type);
    if (struct) return canHaveSecret(catalog, struct);
    return field.type.kind !== "records" && !/errorMessage$/i.test(field.key) && !isHarmless(catalog, field);
  });
}

function requestCanHaveSecret(catalog: Catalog, response: string): boolean {
  const request = catalog.apis.find((api) => api.response.name === response)?.request.name;
  const version = request === undefined ? undefined : catalog.versions(request).at(-1);
  return version === undefined || canHaveSecret(catalog, catalog.layout(request!, version).struct);
}

const harmless = new WeakMap<FieldLayout, boolean>();

/** Whether a field without fields of its own never has a secret. */
function isHarmless(catalog: Catalog, field: FieldLayout): boolean {
  let result = harmless.get(field);
  if (result !== undefined) return result;
  const { message, key, schema, schemaPath, type } = field;
  const { kind } = type.kind === "array" ? type.element : type;
  if (kind !== "string") result = kind !== "bytes" && kind !== "records";
  else if (schema.entityType !== undefined || catalog.namedValues(message, schemaPath)) result = true;
  else result = HARMLESS_KEYS.has(key) && !(key === "name" && USERS.has(message));
  harmless.set(field, result);
  return result;
}

/** Last words in the names of configurations whose values are numbers or switches. */
const AMOUNTS =
  /\b(?:ms|seconds?|minutes|hours|bytes|size|num|messages|requests|enable|disable|factor|replicas|partitions|threads|limit|locks|level|ratio|lag|isr|preallocate)$/;
const AMOUNT = /^(?:-?\d+(?:\.\d+)?|true|false)$/;
/** Configurations whose value is one of a few words. */
const CHOICES = /^(?:log\.)?(?:cleanup\.policy|compression\.type|message\.timestamp\.type)$/;

/**
 * Whether the value of a configuration isn't a secret. Kafka treats a value as secret if it doesn't know the name, or if the
 * type is PASSWORD.
 */
function isHarmlessConfig(name: string, value: string): boolean {
  return CHOICES.test(name) || (AMOUNTS.test(name) && AMOUNT.test(value));
}
