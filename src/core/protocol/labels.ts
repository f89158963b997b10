import { type Catalog, type NamedValues, nameOfValue } from "../catalog/index.ts";
import type { FieldLayout } from "../layout/index.ts";
import { type Node, typeOfValue } from "../trace/index.ts";
import { formatUtcTime } from "../wire/index.ts";
import { isClientTime } from "./embedded/client-schemas.ts";

/** Names for the values of a field. */
interface Meaning {
  names: NamedValues | undefined;
  isTime: boolean;
}

/** Caches names, because long messages repeat the same few fields. */
const meanings = new WeakMap<Catalog, Map<FieldLayout, Meaning>>();

function meaningOf(catalog: Catalog, field: FieldLayout): Meaning {
  let known = meanings.get(catalog);
  if (!known) {
    known = new Map();
    meanings.set(catalog, known);
  }
  const found = known.get(field);
  if (found) return found;
  const { message, schemaPath } = field;
  const isTime = catalog.isTime(message, schemaPath) || isClientTime(field);
  const meaning: Meaning = { names: catalog.namedValues(message, schemaPath), isTime };
  known.set(field, meaning);
  return meaning;
}

/** Returns the names of a field's values; undefined for any other node. */
export function namesOf(catalog: Catalog, { of }: Node): NamedValues | undefined {
  return of.kind === "field" ? meaningOf(catalog, of).names : undefined;
}

/** Whether a node's value is a time in milliseconds. */
export function isTime(catalog: Catalog, { of }: Node): boolean {
  return of.kind === "field" && meaningOf(catalog, of).isTime;
}

/** Returns the meaning of a value: `Vote` for API key 52, `NOT_COORDINATOR` for error 16, or a time in UTC. */
export function labelOf(catalog: Catalog, node: Node): string | undefined {
  const { of, value, notes } = node;
  if (of.kind !== "field") return notes?.symbol;
  const type = typeOfValue(node)!.kind;
  // The value of an array is its count, and strings need no explanation.
  if (type === "array" || type === "string" || value === undefined || value === null || typeof value === "object")
    return undefined;
  const { names, isTime } = meaningOf(catalog, of);
  const name = names && nameOfValue(names, value);
  if (name !== undefined || !isTime) return name;
  return typeof value === "bigint" || typeof value === "number" ? formatUtcTime(value) : undefined;
}
