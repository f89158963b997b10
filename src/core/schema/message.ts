import { readFieldList } from "./field.ts";
import type { FieldNode } from "./field-node.ts";
import { readHeaderVersions } from "./header-versions.ts";
import { quote } from "./java-text.ts";
import type { JsonNode } from "./json-node.ts";
import { checkMessageType, checkValidVersions, readFlexibleVersions, readListeners } from "./message-rules.ts";
import type { MessageSchema, MessageType, SchemaSource, StructSchema } from "./message-schema.ts";
import { type ListItem, Properties } from "./properties.ts";
import type { ReadContext } from "./read-context.ts";
import { MESSAGE_PROPERTIES, messageTypes, STRUCT_PROPERTIES } from "./schema-words.ts";
import { VersionRange } from "./version-range.ts";

/** A message that was read. */
export interface MessageNode {
  schema: MessageSchema;
  properties: Properties;
  fields: readonly FieldNode[];
  commonStructs: readonly StructNode[];
}

/**
 * Reads a whole schema file. Returns undefined if its name, type or validVersions are invalid.
 * @source Kafka 4.2.0 generator, the constructor of `MessageSpec`
 */
export function readMessage(context: ReadContext, node: JsonNode, source: SchemaSource): MessageNode | undefined {
  const { problems, mode, generator } = context;
  if (node.kind !== "object") {
    problems.error(
      { range: node.range, path: "/" },
      "a schema must be an object with a name, a type and validVersions",
    );
    return undefined;
  }
  const checked = MESSAGE_PROPERTIES.filter((property) => generator !== "3.9" || property !== "headerVersions");
  const known = mode === "load" ? [...MESSAGE_PROPERTIES, "about"] : checked;
  const properties = new Properties(context, node, "/", "a message", known);
  const type = properties.word("type", messageTypes(generator)) as MessageType | undefined;
  const name = properties.text("name");
  const validVersions = properties.versions("validVersions");
  if (!type && !properties.isBroken("type")) {
    problems.error(properties, `the message needs a type: ${messageTypes(generator).join(", ")}`);
  }
  if (name === undefined && !properties.isBroken("name")) problems.error(properties, "the message needs a name");
  if (!validVersions && !properties.isBroken("validVersions")) {
    problems.error(properties, "the message needs validVersions, such as 0-2");
  }
  const gone = validVersions?.isEmpty === true;
  const about = mode === "load" ? properties.text("about") : undefined;
  const header = {
    apiKey: properties.integer("apiKey", -(2 ** 15), 2 ** 15 - 1),
    deprecatedVersions: properties.versions("deprecatedVersions") ?? VersionRange.none,
    flexibleVersions: readFlexibleVersions(context, properties, gone),
    listeners: readListeners(context, properties),
    latestVersionUnstable: properties.flag("latestVersionUnstable"),
  };
  const headerVersions = readHeaderVersions(context, properties, type, validVersions);
  const fields = readFieldList(context, properties, true).nodes;
  const commonStructs = properties.lists("commonStructs").map((list) => {
    return list.map((item) => readCommonStruct(context, item)).filter((each) => each !== undefined);
  });
  if (name !== undefined && !/^[A-Za-z][A-Za-z0-9]*$/.test(name)) {
    problems.warning(properties.at("name"), `${quote(name)} isn't a valid class name in Java; use letters and digits`);
  }
  if (validVersions) checkValidVersions(context, properties, validVersions);
  if (!type || name === undefined || !validVersions) return undefined;
  const structs = commonStructs.at(-1) ?? [];
  const schema: MessageSchema = {
    name,
    type,
    validVersions,
    ...header,
    ...(headerVersions && { headerVersions }),
    // Without versions, only the name and the key of a message are kept.
    ...(gone && { listeners: [], latestVersionUnstable: false }),
    fields: fields.map((each) => each.field),
    commonStructs: structs.map((each) => each.struct),
    ...(about && { about }),
    source,
  };
  if (!gone) checkMessageType(context, properties, schema);
  return { schema, properties, fields, commonStructs: structs };
}

/** A common struct that was read. */
interface StructNode {
  struct: StructSchema;
  properties: Properties;
  fields: readonly FieldNode[];
}

/** Reads one item of `commonStructs`. Returns undefined if its name or versions are invalid. */
function readCommonStruct(context: ReadContext, item: ListItem): StructNode | undefined {
  const { problems } = context;
  if (item.node.kind !== "object") {
    problems.error(item, "a common struct must be an object with a name, versions and fields");
    return undefined;
  }
  const properties = new Properties(context, item.node, item.path, "a common struct", STRUCT_PROPERTIES);
  const name = properties.text("name");
  const versions = properties.versions("versions");
  properties.versions("deprecatedVersions");
  if (name === undefined && !properties.isBroken("name")) problems.error(properties, "the struct needs a name");
  if (!versions && !properties.isBroken("versions")) {
    problems.error(properties, "the struct needs versions; write 0+ for every version");
  }
  const { nodes } = readFieldList(context, properties, true);
  if (name === undefined || !versions) return undefined;
  const fields = nodes.map((node) => node.field);
  return { struct: { name, versions, fields, range: item.range }, properties, fields: nodes };
}
