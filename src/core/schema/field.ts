import { judgeDefault } from "./default-rules.ts";
import type { FieldNode } from "./field-node.ts";
import { checkFieldType, readFieldFlexibleVersions, readFieldName, readFieldType } from "./field-properties.ts";
import { checkFieldTags, checkTagNumbers } from "./field-tags.ts";
import { type FieldType, formatFieldType, structNameOf } from "./field-type.ts";
import { quote } from "./java-text.ts";
import type { FieldSchema } from "./message-schema.ts";
import { type ListItem, Properties } from "./properties.ts";
import type { ReadContext } from "./read-context.ts";
import { ENTITY_TYPES, FIELD_PROPERTIES } from "./schema-words.ts";
import { VersionRange } from "./version-range.ts";

const INT32 = 2 ** 31;
/** Replaces an invalid type, so that the rest of the field can be read. */
const NO_TYPE: FieldType = { kind: "primitive", name: "string" };

/**
 * Reads one field and everything inside it. Returns undefined if its name, type or versions are invalid.
 * @source Kafka 4.2.0 generator, the constructor of `FieldSpec`
 */
export function readField(context: ReadContext, item: ListItem): FieldNode | undefined {
  const { problems } = context;
  const { node } = item;
  if (node.kind !== "object") {
    problems.error(item, "a field must be an object with a name, a type and versions");
    return undefined;
  }
  const properties = new Properties(context, node, item.path, "a field", FIELD_PROPERTIES);
  const name = readFieldName(context, properties);
  const type = readFieldType(context, properties);
  const taggedVersions = properties.versions("taggedVersions") ?? VersionRange.none;
  const ownVersions = properties.versions("versions");
  const versions = ownVersions ?? (taggedVersions.isEmpty ? undefined : taggedVersions);
  if (!versions && !properties.isBroken("versions") && !properties.isBroken("taggedVersions")) {
    problems.error(properties, "the field needs versions; write 0+ for every version");
  }
  const nullableVersions = properties.versions("nullableVersions") ?? VersionRange.none;
  const given = { type: type ?? NO_TYPE, versions: versions ?? VersionRange.none, nullableVersions };
  const field: FieldSchema = {
    ...given,
    name: name ?? "",
    taggedVersions,
    tag: properties.integer("tag", -INT32, INT32 - 1),
    flexibleVersions: readFieldFlexibleVersions(context, properties),
    default: judgeDefault(properties.text("default") ?? "", given).text,
    ignorable: properties.flag("ignorable"),
    mapKey: properties.flag("mapKey"),
    zeroCopy: properties.flag("zeroCopy"),
    entityType: properties.word("entityType", [...ENTITY_TYPES.keys()], context.mode === "load"),
    about: properties.text("about") ?? "",
    fields: [],
    range: node.range,
  };
  if (type) checkFieldType(context, properties, field);
  if (versions) checkFieldTags(context, properties, field);
  const inner = readInnerFields(context, properties, type);
  if (context.generator === "4.x" && inner.given && type && structNameOf(type) && versions && !ownVersions) {
    // Kafka 3.5 has such a field.
    const severity = context.mode === "load" ? "warning" : "error";
    problems.report(severity, properties, "a field that declares a struct needs versions, not only taggedVersions");
  }
  if (name === undefined || !type || !versions) return undefined;
  return { field: { ...field, fields: inner.nodes.map((each) => each.field) }, properties, fields: inner.nodes };
}

/** Reads the fields inside any field, but keeps them only for a struct or an array of structs. */
function readInnerFields(context: ReadContext, properties: Properties, type: FieldType | undefined): FieldList {
  const isStruct = type !== undefined && structNameOf(type) !== undefined;
  const list = readFieldList(context, properties, isStruct);
  if (!type || !list.given || isStruct) return list;
  const place = properties.at("fields");
  if (type.kind === "array") {
    context.problems.warning(place, `${formatFieldType(type)} can't have fields; they are ignored`);
  } else {
    context.problems.error(place, `${type.name} can't have fields; only structs and arrays of structs can`);
  }
  return { nodes: [], given: list.given };
}

/** The fields of a struct, and whether the file has any, valid or not. */
export interface FieldList {
  nodes: readonly FieldNode[];
  given: boolean;
}

/**
 * Reads the property `fields` of a message, struct or field.
 * @param isStruct whether to check names and tags; not for an array of scalars
 * @source Kafka 4.2.0 generator, the constructor of `StructSpec`
 */
export function readFieldList(context: ReadContext, owner: Properties, isStruct: boolean): FieldList {
  let nodes: FieldNode[] = [];
  let given = false;
  for (const list of owner.lists("fields")) {
    nodes = list.map((item) => readField(context, item)).filter((node) => node !== undefined);
    given = list.length > 0;
    if (!isStruct) continue;
    checkNames(context, nodes);
    // An invalid field may have had the missing tag.
    checkTagNumbers(context, nodes, nodes.length === list.length);
  }
  return { nodes, given };
}

function checkNames({ problems, generator }: ReadContext, nodes: readonly FieldNode[]): void {
  const seen = new Set<string>();
  for (const { field, properties } of nodes) {
    if (seen.has(field.name)) {
      const text = `the struct already has a field ${quote(field.name)}`;
      problems.report(generator === "3.9" ? "warning" : "error", properties.at("name"), text);
    }
    seen.add(field.name);
  }
}
