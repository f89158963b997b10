import { KwireError } from "../../error/index.ts";
import { MAX_DEPTH } from "../limits.ts";
import { isObject, parseJsonSchema } from "../parse-json.ts";
import { brokenSchema, checkedName, type NamedSchema, type SchemaFiles, textOf } from "../schema-source.ts";
import { printableName } from "../text.ts";

/** The JSON of a record, an enum or a fixed, and where it is. */
export interface AvroDefinition {
  file: string;
  fullName: string;
  namespace: string;
  schema: Readonly<Record<string, unknown>>;
}

/** Whether JSON defines a named type. */
export function isNamedType(json: unknown): boolean {
  return isObject(json) && ["record", "error", "enum", "fixed"].includes(json.type as string);
}

/**
 * Returns the full name of a named type.
 * @param around namespace of the enclosing type
 */
export function definitionOf(file: string, schema: Readonly<Record<string, unknown>>, around: string): AvroDefinition {
  const { name, namespace = around } = schema;
  if (typeof name !== "string" || name === "") throw brokenSchema(file, "", `expected a name for each ${schema.type}`);
  const isFull = name.includes(".") || typeof namespace !== "string" || namespace === "";
  const fullName = checkedName(file, isFull ? name.replace(/^\./, "") : `${namespace}.${name}`);
  return { file, fullName, namespace: fullName.slice(0, Math.max(fullName.lastIndexOf("."), 0)), schema };
}

/** The named types that a schema can use. Its own definitions come before those of other files. */
export class AvroDefinitions {
  /** The JSON of the schema itself. */
  readonly main: unknown;
  readonly #files: SchemaFiles;
  readonly #unread: Set<NamedSchema>;
  readonly #byName = new Map<string, AvroDefinition>();
  /** The names that the schema and its references define. */
  readonly #own: ReadonlySet<string>;
  /** For a name with several different definitions, the file of a later one. */
  readonly #rivals = new Map<string, string>();

  constructor(files: SchemaFiles) {
    this.#files = files;
    this.#unread = new Set(files.others);
    this.main = this.#add(files.main);
    for (const file of files.references) this.#add(file);
    this.#own = new Set(this.#byName.keys());
  }

  /**
   * Finds a type by the name that a schema uses for it.
   * @throws KwireError `schema` if it comes from other files, and those disagree
   */
  find(name: string, namespace: string): AvroDefinition | undefined {
    const fullName = name.includes(".") || namespace === "" ? name.replace(/^\./, "") : `${namespace}.${name}`;
    const known = (): AvroDefinition | undefined => this.#byName.get(fullName) ?? this.#byName.get(name);
    if (this.#own.has(known()?.fullName ?? "")) return known();
    for (const file of this.#unread) {
      if (!textOf(file).includes(`${name.slice(name.lastIndexOf(".") + 1)}"`)) continue;
      this.#unread.delete(file);
      this.#addIfValid(file);
    }
    const found = known();
    const rival = found && this.#rivals.get(found.fullName);
    if (!found || rival === undefined) return found;
    throw brokenSchema(
      found.file,
      "",
      `expected one definition of ${printableName(found.fullName)}, got another in ${printableName(rival)}`,
    );
  }

  /** A broken file in the same folder must not break the schemas that don't need it. */
  #addIfValid(file: NamedSchema): void {
    try {
      this.#add(file);
    } catch (error) {
      if (!(error instanceof KwireError)) throw error;
    }
  }

  #add(file: NamedSchema): unknown {
    this.#files.admit(file);
    const json = parseJsonSchema(file);
    this.#collect(file.name, json, "", 0);
    return json;
  }

  #define(definition: AvroDefinition): void {
    const { fullName, file } = definition;
    const earlier = this.#byName.get(fullName);
    if (!earlier) this.#byName.set(fullName, definition);
    else if (shapeOf(earlier) !== shapeOf(definition)) this.#rivals.set(fullName, file);
  }

  #collect(file: string, json: unknown, around: string, depth: number): void {
    if (depth > MAX_DEPTH) throw brokenSchema(file, "", `expected at most ${MAX_DEPTH} levels of nesting, got more`);
    if (Array.isArray(json)) for (const branch of json) this.#collect(file, branch, around, depth + 1);
    if (!isObject(json)) return;
    const definition = isNamedType(json) ? definitionOf(file, json, around) : undefined;
    if (definition) this.#define(definition);
    const fields: unknown[] = Array.isArray(json.fields) ? json.fields : [];
    const inside = [json.type, json.items, json.values, ...fields.filter(isObject).map(({ type }) => type)];
    for (const type of inside)
      if (typeof type === "object") this.#collect(file, type, definition?.namespace ?? around, depth + 1);
  }
}

/** The part of a definition that decides how its values are read. */
function shapeOf({ schema: { type, fields, symbols, size } }: AvroDefinition): string {
  const own = Array.isArray(fields) ? fields.map((field) => [field?.name, field?.type]) : undefined;
  return JSON.stringify([type, own, symbols, size]);
}
