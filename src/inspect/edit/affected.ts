import { type Catalog, nameOfValue } from "../../core/catalog/index.ts";
import { KwireError } from "../../core/error/index.ts";
import { type DecodedFrame, decodeRequest } from "../../core/protocol/index.ts";
import { ZERO_UUID } from "../../core/wire/index.ts";
import { iterateSetFields, type SetField } from "./set-fields.ts";

/** Something that a request names. */
export interface Affected {
  /** `topic`, `topic ID`, `group`, `transactional ID`, or the type of a resource, such as `broker`. */
  kind: string;
  /** Null stands for all of this kind. */
  name: string | null;
  isPrefix: boolean;
}

/** By a field's entity type, or by its key where Kafka's schema has no entity type. */
const KINDS: ReadonlyMap<string, string> = new Map([
  ["topicName", "topic"],
  ["topicId", "topic ID"],
  ["groupId", "group"],
  ["transactionalId", "transactional ID"],
]);
const PREFIXED = 4;

/** Decodes a request; undefined if its API or version is unknown. */
export function tryDecodeRequest(catalog: Catalog, bytes: Uint8Array, sizePrefix = true): DecodedFrame | undefined {
  try {
    return decodeRequest(catalog, bytes, { sizePrefix });
  } catch (error) {
    if (error instanceof KwireError) return undefined;
    throw error;
  }
}

/** Lists the topics, groups, transactions and resources that a request names, each once. */
export function listAffected(catalog: Catalog, frame: DecodedFrame): Affected[] {
  const { requestData } = frame.body;
  const forwarded = requestData instanceof Uint8Array ? tryDecodeRequest(catalog, requestData, false) : undefined;
  const { api, version, body } = forwarded ?? frame;
  const fields = iterateSetFields(catalog.layout(api.request.name, version).struct, body);
  const all = [...fields].flatMap((set) => listInField(catalog, set));
  return [...new Map(all.map((affected) => [JSON.stringify(affected), affected])).values()];
}

function listInField(catalog: Catalog, set: SetField): Affected[] {
  const { field, value } = set;
  if (field.key === "resourceName" || field.key === "resourceNameFilter") return [describeResource(catalog, set)];
  if (field.message === "ElectLeadersRequest" && value === null)
    return [{ kind: "topic", name: null, isPrefix: false }];
  const kind = KINDS.get(field.schema.entityType ?? "") ?? KINDS.get(field.key);
  if (!kind) return [];
  const names = [value].flat().filter((name) => typeof name === "string" && name !== "" && name !== ZERO_UUID);
  return names.map((name) => ({ kind, name: name as string, isPrefix: false }));
}

/** The resource of a setting or an ACL has its type in the field next to its name. */
function describeResource(catalog: Catalog, { field, value, struct }: SetField): Affected {
  const types = catalog.namedValues(field.message, field.schemaPath.replace("ResourceName", "ResourceType"));
  const type = types && nameOfValue(types, Number(struct.resourceType ?? struct.resourceTypeFilter));
  const isKnown = type !== undefined && type !== "ANY" && type !== "UNKNOWN";
  const kind = isKnown ? type.toLowerCase().replace("_id", " ID").replace("_", " ") : "resource";
  // An ACL's wildcard, and the settings that all brokers share.
  const isAll = value === "*" || (kind === "broker" && value === "");
  const isPrefix = (struct.resourcePatternType ?? struct.patternTypeFilter) === PREFIXED;
  return { kind, name: isAll ? null : (value as string | null), isPrefix };
}
