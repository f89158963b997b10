import {
  type ArrayLayout,
  FIXED_SIZES,
  type FieldLayout,
  type StructLayout,
  structOf,
  type TypeLayout,
  type Value,
} from "../../layout/index.ts";

/** Names of types, to emit TypeScript. */
export interface SourceTypes {
  /** Returns the interface of a struct. */
  struct(struct: StructLayout): string;
  /** Returns the type of a decoded value. */
  type(type: TypeLayout): string;
  /** Whether the interface of a struct has a field, even if this version doesn't. */
  has(struct: StructLayout, key: string): boolean;
}

/** Returns `: T` for TypeScript, and nothing for JavaScript. */
export function typed(types: SourceTypes | undefined, type = ""): string {
  return types ? `: ${type}` : "";
}

/** Returns source text that creates a value. */
export function literal(value: Value): string {
  if (value === null) return "null";
  // V8 negates `-1n` with a call each time.
  if (value === -1n) return "BigInt(-1)";
  if (typeof value === "bigint") return `${value}n`;
  if (typeof value === "number") return Object.is(value, -0) ? "-0" : String(value);
  if (value instanceof Uint8Array) return "new Uint8Array(0)";
  if (Array.isArray(value)) return "[]";
  if (typeof value !== "object") return JSON.stringify(value);
  const members = Object.entries(value).map(([key, member]) => `${property(key)}: ${literal(member as Value)}`);
  return `{ ${members.join(", ")} }`;
}

/** Returns a field's key for an object literal. */
export function property(key: string): string {
  return isName(key) ? key : `[${JSON.stringify(key)}]`;
}

/** Returns the access to a field: `value.topicName`. */
export function member(of: string, key: string): string {
  return isName(key) ? `${of}.${key}` : `${of}[${JSON.stringify(key)}]`;
}

/**
 * Returns a part of a function's name. A struct without a valid name gets one from its position. It never contains `$`,
 * so names that are joined with `$` can't collide by accident.
 */
export function identifier(name: string, place: number): string {
  return /^[A-Za-z]\w*$/.test(name) ? name : `_${place}`;
}

/** Returns source text that reads a field of a given value. Inherited properties don't count. */
export function given(of: string, key: string): string {
  const value = member(of, key);
  return key in Object.prototype ? `(Object.hasOwn(${of}, ${JSON.stringify(key)}) ? ${value} : undefined)` : value;
}

function isName(key: string): boolean {
  return /^[A-Za-z_$][\w$]*$/.test(key) && key !== "__proto__";
}

/** Returns every struct of a message with a unique name, innermost first. */
export function namedStructs(root: StructLayout): Map<StructLayout, string> {
  const names = new Map<StructLayout, string>();
  const taken = new Map<string, number>();
  const visit = (struct: StructLayout): void => {
    if (names.has(struct)) return;
    // Marked immediately, so that a struct that is used twice isn't visited twice.
    names.set(struct, "");
    for (const { type } of [...struct.fields, ...struct.taggedFields]) {
      const inner = structOf(type);
      if (inner) visit(inner);
    }
    const name = identifier(struct.name, names.size);
    const count = (taken.get(name) ?? 0) + 1;
    taken.set(name, count);
    names.delete(struct);
    names.set(struct, count === 1 ? name : `${name}$${count}`);
  };
  visit(root);
  return names;
}

/** Returns the minimum number of bytes of a type. */
export function smallestSize(type: TypeLayout): number {
  switch (type.kind) {
    case "bool":
    case "int8":
      return 1;
    case "int16":
    case "uint16":
      return 2;
    case "int32":
    case "uint32":
      return 4;
    case "int64":
    case "float64":
      return 8;
    case "uuid":
      return 16;
    case "struct":
      return type.presence ? 1 : smallestStruct(type.struct);
    default:
      return type.length === "uvarint" ? 1 : type.length === "int16" ? 2 : 4;
  }
}

function smallestStruct(struct: StructLayout): number {
  const sum = struct.fields.reduce((sum, { type }) => sum + smallestSize(type), 0);
  return sum + (struct.flexible ? 1 : 0);
}

/** A field of a run, and its position in it. */
export interface RunPlace {
  /** Size of the fields before it in the run. */
  offset: number;
  /** Size of the whole run. */
  size: number;
}

/**
 * Finds runs: two or more consecutive fields whose types `fits` accepts. They are read and written at offsets from the
 * start of the run, so the position moves only once.
 */
export function runsOf(
  fields: readonly FieldLayout[],
  fits: (type: TypeLayout) => boolean,
): ReadonlyMap<FieldLayout, RunPlace> {
  const places = new Map<FieldLayout, RunPlace>();
  for (let from = 0; from < fields.length;) {
    let to = from;
    while (to < fields.length && fits(fields[to]!.type)) to++;
    const run = fields.slice(from, to);
    const size = run.reduce((sum, { type }) => sum + FIXED_SIZES[type.kind]!, 0);
    let offset = 0;
    if (run.length > 1)
      for (const field of run) {
        places.set(field, { offset, size });
        offset += FIXED_SIZES[field.type.kind]!;
      }
    from = to + 1;
  }
  return places;
}

/** Returns the method of FastReader and FastWriter for an array of int32. */
export function int32ListMethod({ length, nullable }: ArrayLayout): string {
  if (length === "uvarint") return nullable ? "compactNullableInt32List" : "compactInt32List";
  return nullable ? "nullableInt32List" : "int32List";
}

/** Returns the method of FastReader and FastWriter for a string, bytes or records. */
export function sizedMethod(type: Extract<TypeLayout, { kind: "string" | "bytes" | "records" }>): string {
  const { kind, length, nullable } = type;
  if (kind === "string") {
    if (length === "uvarint") return nullable ? "compactNullableString" : "compactString";
    return nullable ? "nullableString" : "string";
  }
  if (length === "uvarint") return nullable ? "compactNullableBytes" : "compactBytes";
  return nullable ? "nullableBytes" : "bytesField";
}

/** Returns tagged fields that only other versions have. Bytes with such a tag are rejected. */
export function tagsElsewhere(struct: StructLayout): number[] {
  const own = new Set(struct.taggedFields.map(({ tag }) => tag));
  const all = struct.allFields.flatMap(({ schema }: FieldLayout) => (schema.tag === undefined ? [] : [schema.tag]));
  return all.filter((tag) => !own.has(tag));
}
