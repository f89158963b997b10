import { isObject } from "../parse-json.ts";
import { brokenSchema, checkedName, type SchemaFiles } from "../schema-source.ts";
import { printableName, quote } from "../text.ts";
import { type AvroDefinition, AvroDefinitions, definitionOf, isNamedType } from "./definitions.ts";
import { isCount, withLogicalType } from "./logical-types.ts";
import { type AvroRecord, type AvroType, PRIMITIVES } from "./types.ts";

/** Where a type is written. */
interface Scope {
  file: string;
  namespace: string;
  /** `demo.Order.city`; empty at the top. */
  place: string;
}

/**
 * Parses an Avro schema. It only checks what reading needs, so defaults and names can be invalid.
 * @throws KwireError `schema`
 * @source Avro 1.12, "Schema Declaration"
 */
export function parseAvroSchema(files: SchemaFiles): AvroType {
  return new AvroParser(new AvroDefinitions(files)).parse(files.main.name);
}

class AvroParser {
  readonly #definitions: AvroDefinitions;
  readonly #named = new Map<string, AvroType>();
  /** Records get their fields afterwards, so a long chain of names can't overflow the stack. */
  readonly #records: [AvroRecord, AvroDefinition][] = [];

  constructor(definitions: AvroDefinitions) {
    this.#definitions = definitions;
  }

  parse(file: string): AvroType {
    const root = this.#typeOf(this.#definitions.main, { file, namespace: "", place: "" });
    for (const [record, definition] of this.#records) record.fields = this.#fieldsOf(definition);
    return root;
  }

  #typeOf(json: unknown, scope: Scope): AvroType {
    if (typeof json === "string") return this.#typeNamed(json, scope);
    if (Array.isArray(json)) return this.#unionOf(json, scope);
    if (!isObject(json) || json.type === undefined) return fail(scope, "a type", json);
    if (isNamedType(json)) return this.#define(definitionOf(scope.file, json, scope.namespace));
    if (json.type !== "array" && json.type !== "map") return withLogicalType(this.#typeOf(json.type, scope), json);
    const property = json.type === "array" ? "items" : "values";
    if (json[property] === undefined) fail(scope, `"${property}" in the ${json.type}`, undefined);
    return { kind: json.type, label: json.type, element: this.#typeOf(json[property], scope) };
  }

  #typeNamed(name: string, scope: Scope): AvroType {
    const primitive = PRIMITIVES.find((kind) => kind === name);
    if (primitive) return { kind: primitive, label: primitive };
    const definition = this.#definitions.find(name, scope.namespace);
    if (definition) return this.#define(definition);
    const reason = `unknown type ${quote(name.slice(0, 200))}. Add the schema that defines it`;
    throw brokenSchema(scope.file, scope.place, reason);
  }

  #unionOf(json: readonly unknown[], scope: Scope): AvroType {
    const branches = json.map((branch) => this.#typeOf(branch, scope));
    if (branches.some(({ kind }) => kind === "union"))
      throw brokenSchema(scope.file, scope.place, "expected other types in a union, got a union");
    return { kind: "union", label: "union", branches };
  }

  #define(definition: AvroDefinition): AvroType {
    const type = this.#named.get(definition.fullName) ?? this.#newType(definition);
    this.#named.set(definition.fullName, type);
    return type;
  }

  #newType(definition: AvroDefinition): AvroType {
    const { fullName, schema } = definition;
    const label = printableName(fullName.slice(fullName.lastIndexOf(".") + 1));
    const { type, size, symbols } = schema;
    if (type === "fixed") {
      if (!isCount(size)) fail(scopeOf(definition), "a size of 0 or more", size);
      return withLogicalType({ kind: "fixed", label, fullName, size }, schema);
    }
    if (type === "enum") {
      if (!Array.isArray(symbols) || symbols.some((symbol) => typeof symbol !== "string"))
        fail(scopeOf(definition), "a list of strings as symbols", symbols);
      return { kind: "enum", label, fullName, symbolsAsJson: symbols.map(quote) };
    }
    const record: AvroRecord = { kind: "record", label, fullName, fields: [] };
    this.#records.push([record, definition]);
    return record;
  }

  #fieldsOf(definition: AvroDefinition): AvroRecord["fields"] {
    const { fields } = definition.schema;
    const scope = scopeOf(definition);
    if (!Array.isArray(fields)) fail(scope, "a list of fields", fields);
    return fields.map((field: unknown) => {
      const name = isObject(field) ? field.name : undefined;
      if (!isObject(field) || typeof name !== "string") fail(scope, "a name for each field", name);
      const place = `${scope.place}.${printableName(checkedName(scope.file, name))}`;
      return { name, type: this.#typeOf(field.type, { ...scope, place }) };
    });
  }
}

function scopeOf({ file, namespace, fullName }: AvroDefinition): Scope {
  return { file, namespace, place: printableName(fullName) };
}

function fail({ file, place }: Scope, expected: string, got: unknown): never {
  throw brokenSchema(file, place, `expected ${expected}, got ${describe(got)}`);
}

function describe(json: unknown): string {
  if (json === undefined) return "nothing";
  if (typeof json === "string") return quote(json.slice(0, 40));
  return Array.isArray(json) ? "a list" : isObject(json) ? "an object" : String(json);
}
