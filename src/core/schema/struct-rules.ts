import type { FieldNode } from "./field-node.ts";
import { isStructName, structNameOf } from "./field-type.ts";
import { quote } from "./java-text.ts";
import type { MessageNode } from "./message.ts";
import type { FieldSchema } from "./message-schema.ts";
import type { ReadContext } from "./read-context.ts";
import type { VersionRange } from "./version-range.ts";

/** A struct that is declared in commonStructs or in a field. */
export interface DeclaredStruct {
  name: string;
  versions: VersionRange;
  fields: readonly FieldNode[];
  /**
   * The fields of the struct. All fields that use the struct share this list, because thousands of them can use a
   * struct with thousands of fields.
   */
  schemas: readonly FieldSchema[];
  isCommon: boolean;
}

/**
 * Finds the structs of a message and checks their declarations. Each struct must be declared once, and a field that
 * uses a common struct can't have its own fields.
 * @source Kafka 4.2.0 generator, `StructRegistry.register`
 */
export function findStructs(context: ReadContext, message: MessageNode): ReadonlyMap<string, DeclaredStruct> {
  const { problems } = context;
  const structs = new Map<string, DeclaredStruct>();
  for (const { struct, properties, fields } of message.commonStructs) {
    const { name, versions } = struct;
    if (!isStructName(name)) {
      problems.error(properties.at("name"), `struct names start with a capital letter: ${quote(name)}`);
    } else if (structs.has(name)) {
      problems.error(properties.at("name"), `there is already a common struct ${quote(name)}`);
    }
    if (versions.isEmpty) problems.error(properties.at("versions"), "a common struct needs at least one version");
    if (!structs.has(name)) structs.set(name, { name, versions, fields, schemas: struct.fields, isCommon: true });
  }
  const undeclared = findInlineStructs(context, message.fields, structs);
  for (const { fields } of message.commonStructs) {
    for (const node of fields) checkUseInCommon(context, node, structs);
  }
  // The struct may be declared in a part of the file that is invalid.
  for (const { field, properties } of problems.hasErrors ? [] : undeclared) {
    const text = `the struct ${structNameOf(field.type)} isn't declared; Kafka treats it as a struct without fields`;
    problems.warning(properties.at("type"), text);
  }
  return structs;
}

/** Adds the structs that fields declare, and returns the fields whose struct isn't declared. */
function findInlineStructs(
  context: ReadContext,
  nodes: readonly FieldNode[],
  structs: Map<string, DeclaredStruct>,
): FieldNode[] {
  const { problems } = context;
  const undeclared: FieldNode[] = [];
  for (const node of nodes) {
    const { field, properties, fields } = node;
    const name = structNameOf(field.type);
    if (name === undefined) continue;
    const known = structs.get(name);
    if (known?.isCommon) {
      if (fields.length > 0) {
        problems.error(properties.at("fields"), `the fields of ${name} are in commonStructs; leave them out here`);
      }
    } else if (known) {
      const text = `the struct ${name} is declared twice; to use it more than once, move it to commonStructs`;
      problems.error(properties.at("type"), text);
    } else {
      structs.set(name, { name, versions: field.versions, fields, schemas: field.fields, isCommon: false });
      if (fields.length === 0) undeclared.push(node);
    }
    for (const inner of findInlineStructs(context, fields, structs)) undeclared.push(inner);
  }
  return undeclared;
}

function checkUseInCommon(
  { problems }: ReadContext,
  node: FieldNode,
  structs: ReadonlyMap<string, DeclaredStruct>,
): void {
  const { field, properties } = node;
  const name = structNameOf(field.type);
  const struct = name === undefined ? undefined : structs.get(name);
  if (name === undefined || struct?.isCommon) {
    if (struct && node.fields.length > 0) {
      problems.warning(
        properties.at("fields"),
        `Kafka ignores these fields and uses the struct ${name} in commonStructs`,
      );
    }
  } else if (!struct) {
    problems.error(properties.at("type"), `a common struct can only use common structs, and ${name} isn't one`);
  } else {
    const text = `Kafka uses the struct ${name} of the message's fields; move a struct that is used twice to commonStructs`;
    problems.warning(properties.at("type"), text);
    (field as { fields: typeof field.fields }).fields = struct.schemas;
  }
}
