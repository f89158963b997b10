import type { FieldNode } from "./field-node.ts";
import { structNameOf } from "./field-type.ts";
import type { MessageNode } from "./message.ts";
import type { ReadContext } from "./read-context.ts";
import type { DeclaredStruct } from "./struct-rules.ts";
import type { VersionRange } from "./version-range.ts";

/** Maximum depth of structs inside structs. This protects the stack. */
const MAX_STRUCT_DEPTH = 100;

/**
 * Checks that each struct has the versions in which it is used, and that no struct contains itself.
 *
 * Kafka's generator writes a table of versions for each struct, innermost first. Where a field uses a struct, the
 * generator looks up the newest version in that table that isn't newer than the field's. There must be one.
 * @source Kafka 4.2.0 generator, `SchemaGenerator.generateSchemas` and `floorVersion`
 */
export function checkStructVersions(
  context: ReadContext,
  message: MessageNode,
  structs: ReadonlyMap<string, DeclaredStruct>,
): void {
  const { name, type, validVersions } = message.schema;
  const tables = new VersionTables(context, structs);
  const byName = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);
  const common = [...structs.values()].filter((struct) => struct.isCommon).sort((a, b) => byName(a.name, b.name));
  for (const struct of common) tables.add(struct, validVersions);
  const className = type === "request" || type === "response" || type === "header" ? `${name}Data` : name;
  tables.add({ name: className, versions: validVersions, fields: message.fields }, validVersions);
}

class VersionTables {
  readonly #context: ReadContext;
  readonly #structs: ReadonlyMap<string, DeclaredStruct>;
  /** The first version of each finished table; undefined if the table is empty. */
  readonly #first = new Map<string, number | undefined>();
  readonly #open = new Set<string>();

  constructor(context: ReadContext, structs: ReadonlyMap<string, DeclaredStruct>) {
    this.#context = context;
    this.#structs = structs;
  }

  /** @param reach versions of the parent; if a struct has several parents, those of the first one count */
  add(struct: Pick<DeclaredStruct, "name" | "versions" | "fields">, reach: VersionRange): void {
    const { name, fields } = struct;
    if (this.#first.has(name) || this.#open.has(name)) return;
    const range = reach.intersect(struct.versions);
    this.#open.add(name);
    for (const node of fields) {
      const inner = this.#structs.get(structNameOf(node.field.type) ?? "");
      if (inner && this.#open.size < MAX_STRUCT_DEPTH) this.add(inner, range);
      else if (inner)
        this.#context.problems.error(node.properties, `structs are nested more than ${MAX_STRUCT_DEPTH} levels deep`);
    }
    for (const node of fields) this.#checkUse(node, name, range);
    this.#open.delete(name);
    this.#first.set(name, range.isEmpty ? undefined : range.lowest);
  }

  #checkUse({ field, properties }: FieldNode, owner: string, range: VersionRange): void {
    const { problems, mode } = this.#context;
    const name = structNameOf(field.type);
    const used = range.intersect(field.versions);
    if (name === undefined || used.isEmpty) return;
    const place = properties.at("type");
    if (this.#open.has(name)) {
      // Only the table of the struct itself has a version at this point, once its first one is written.
      const accepted = name === owner && used.lowest > range.lowest && mode === "check";
      const text = `the struct ${name} contains itself`;
      if (accepted) problems.warning(place, `${text}; Kafka's generator accepts that, but kwire doesn't support it`);
      else problems.error(place, text);
      return;
    }
    const first = this.#first.get(name);
    if (first !== undefined && first <= used.lowest) return;
    const has = first === undefined ? "no version in common with the message" : `no version before ${first}`;
    problems.error(place, `the struct ${name} has ${has}, but the field needs version ${used.lowest}`);
  }
}
