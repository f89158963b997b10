import { KwireError } from "../error/index.ts";
import {
  type FieldSchema,
  type FieldType,
  formatFieldType,
  MAX_FIELDS,
  type MessageSchema,
  type StructSchema,
} from "../schema/index.ts";
import { defaultValue } from "./default-value.ts";
import type { FieldLayout, MessageLayout, StructLayout, TypeLayout } from "./layout.ts";

/**
 * Limits paths, because every field stores its own and structs can be a hundred levels deep. Kafka 4.4.0 needs 64
 * characters.
 */
const MAX_PATH_LENGTH = 1_000;

/**
 * Applies a version to a schema: which fields it has, which of them are nullable, flexible or tagged, and how lengths are
 * written.
 *
 * @throws KwireError `unknown-version` if the message doesn't have the version, `schema` if a struct contains itself, `limit`
 * if the message is too large
 */
export function resolveLayout(schema: MessageSchema, version: number): MessageLayout {
  if (!schema.validVersions.contains(version)) {
    const text = schema.validVersions.isEmpty
      ? `${schema.name} has no versions`
      : `expected ${schema.name} v${schema.validVersions}, got v${version}`;
    throw new KwireError(text, { code: "unknown-version" });
  }
  const flexible = schema.flexibleVersions.contains(version);
  const resolver = new Resolver(schema, version, flexible);
  const struct = resolver.struct(schema.name, schema.fields, "");
  return { name: schema.name, version, flexible, struct, schema };
}

class Resolver {
  readonly #schema: MessageSchema;
  readonly #version: number;
  readonly #flexible: boolean;
  readonly #commonStructs: ReadonlyMap<string, StructSchema>;
  /** Each common struct is resolved once. If one is used again before it is finished, it contains itself. */
  readonly #resolved = new Map<string, { struct: StructLayout; fieldCount: number } | "open">();
  readonly #maxFields: number;
  /** Counts the message itself too, so that it also limits thousands of empty versions. */
  #fieldCount = 1;

  constructor(schema: MessageSchema, version: number, flexible: boolean) {
    this.#schema = schema;
    this.#version = version;
    this.#flexible = flexible;
    const { lowest, highest } = schema.validVersions;
    this.#maxFields = MAX_FIELDS / (highest - lowest + 1);
    this.#commonStructs = new Map(schema.commonStructs.map((struct) => [struct.name, struct]));
  }

  struct(name: string, fields: readonly FieldSchema[], path: string): StructLayout {
    this.#count(fields.length, path);
    const present: FieldLayout[] = [];
    const tagged: FieldLayout[] = [];
    const absent: FieldLayout[] = [];
    const all = fields.map((field) => this.#field(field, path));
    for (const layout of all) {
      if (!layout.schema.versions.contains(this.#version)) absent.push(layout);
      else if (layout.tag !== undefined) tagged.push(layout);
      else present.push(layout);
    }
    tagged.sort((a, b) => a.tag! - b.tag!);
    for (const field of absent)
      if (field.ignorable) field.counterpart = present.find(({ schema }) => identifySame(field.schema, schema));
    return {
      name,
      flexible: this.#flexible,
      fields: present,
      taggedFields: tagged,
      absentFields: absent,
      allFields: all,
    };
  }

  #count(fields: number, path = ""): void {
    this.#fieldCount += fields;
    if (this.#fieldCount <= this.#maxFields && path.length <= MAX_PATH_LENGTH) return;
    throw new KwireError(`${this.#schema.name} is too large`, {
      code: "limit",
      location: this.#schema.source.file,
      hint: `at most ${MAX_FIELDS} fields in all versions together, counting those of a struct each time it is used, and paths of at most ${MAX_PATH_LENGTH} characters`,
    });
  }

  #field(field: FieldSchema, path: string): FieldLayout {
    const schemaPath = path === "" ? field.name : `${path}.${field.name}`;
    const tagged = field.taggedVersions.contains(this.#version);
    const flexible = tagged || (field.flexibleVersions?.contains(this.#version) ?? this.#flexible);
    const nullable = field.nullableVersions.contains(this.#version);
    const type = this.#type(field, field.type, { flexible, nullable, tagged, schemaPath });
    return {
      kind: "field",
      message: this.#schema.name,
      name: field.name,
      key: field.name.charAt(0).toLowerCase() + field.name.slice(1),
      typeName: formatFieldType(field.type),
      type,
      tag: tagged ? field.tag : undefined,
      makeDefault: () => defaultValue(field, type),
      ignorable: field.ignorable,
      counterpart: undefined,
      schemaPath,
      schema: field,
    };
  }

  #type(
    field: FieldSchema,
    type: FieldType,
    at: { flexible: boolean; nullable: boolean; tagged: boolean; schemaPath: string },
  ): TypeLayout {
    const { flexible, nullable } = at;
    switch (type.kind) {
      case "array": {
        const element = this.#type(field, type.element, { ...at, nullable: false });
        if (element.kind === "array") throw new Error(`array of arrays in ${at.schemaPath}`);
        return { kind: "array", length: flexible ? "uvarint" : "int32", nullable, element };
      }
      case "struct": {
        const presence = nullable ? (at.tagged ? "uvarint" : "int8") : undefined;
        return { kind: "struct", presence, struct: this.#namedStruct(type.name, field, at.schemaPath) };
      }
      default:
        switch (type.name) {
          case "string":
            return { kind: "string", length: flexible ? "uvarint" : "int16", nullable };
          case "bytes":
          case "records":
            return { kind: type.name, length: flexible ? "uvarint" : "int32", nullable };
          default:
            return { kind: type.name };
        }
    }
  }

  #namedStruct(name: string, field: FieldSchema, schemaPath: string): StructLayout {
    const common = this.#commonStructs.get(name);
    if (!common) return this.struct(name, field.fields, schemaPath);
    const known = this.#resolved.get(name);
    if (known === "open") {
      const text = `${this.#schema.name}: the struct ${name} contains itself at ${schemaPath}`;
      throw new KwireError(text, { code: "schema", location: this.#schema.source.file });
    }
    if (known) {
      this.#count(known.fieldCount);
      return known.struct;
    }
    this.#resolved.set(name, "open");
    const before = this.#fieldCount;
    const struct = this.struct(name, common.fields, name);
    this.#resolved.set(name, { struct, fieldCount: this.#fieldCount - before });
    return struct;
  }
}

/**
 * Whether a field of this version identifies the same thing as one that this version doesn't have, because it is a
 * replacement or an alternative. Schemas don't say so, but `entityType` says what a name or number identifies.
 */
function identifySame(absent: FieldSchema, present: FieldSchema): boolean {
  if (absent.entityType === undefined && present.entityType === undefined) return false;
  const { lowest, highest } = absent.versions;
  const isOptionalSince = !present.nullableVersions.isEmpty && present.nullableVersions.lowest;
  return (
    present.versions.lowest === highest + 1 || present.versions.highest + 1 === lowest || isOptionalSince === lowest
  );
}
