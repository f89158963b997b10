import {
  type ArrayLayout,
  type FieldLayout,
  isNumberType,
  type StructLayout,
  type TypeLayout,
  weighElement,
} from "../../layout/index.ts";
import { withNumbers } from "./numbers.ts";
import {
  identifier,
  int32ListMethod,
  literal,
  member,
  property,
  type RunPlace,
  runsOf,
  type SourceTypes,
  sizedMethod,
  smallestSize,
  tagsElsewhere,
  typed,
} from "./source.ts";

/** How compiled code returns int64 values. */
export type Int64As = "bigint" | "number";

/** Options for emitting readers. */
export interface ReaderSourceOptions {
  int64: Int64As;
  /** Names of types, to emit TypeScript. Without it, JavaScript is emitted. */
  types?: SourceTypes | undefined;
}

/**
 * Emits the functions that read a struct with a FastReader: one for the struct, one for each array and one for its
 * tagged fields. A struct's object is created with all its fields at once, because that is fast in V8. The last
 * function is `read` + the struct's name.
 * @param names names of each struct's functions
 */
export function emitReader(
  struct: StructLayout,
  names: ReadonlyMap<StructLayout, string>,
  options: ReaderSourceOptions,
): string {
  return new ReaderEmitter(names, options).struct(struct, names.get(struct)!);
}

class ReaderEmitter {
  readonly #names: ReadonlyMap<StructLayout, string>;
  readonly #options: ReaderSourceOptions;
  readonly #functions: string[] = [];
  readonly #reader: string;

  constructor(names: ReadonlyMap<StructLayout, string>, options: ReaderSourceOptions) {
    this.#names = names;
    this.#options = options;
    this.#reader = `r${typed(options.types, "FastReader")}`;
  }

  struct(struct: StructLayout, name: string): string {
    const { types } = this.#options;
    const type = types && typed(types, types.struct(struct));
    const values = struct.fields.map((field, i) => this.#value(field.type, `${name}$${identifier(field.name, i)}`));
    const runs = runsOf(struct.fields, (type) => this.#view(type, "") !== undefined);
    const read = struct.fields.map((field, i) => {
      const place = runs.get(field);
      return [field.key, place ? this.#inRun(field.type, place) : values[i]!] as const;
    });
    const defaults = struct.taggedFields.map((field) => [field.key, this.#default(field)] as const);
    const body = [
      ...(runs.size > 0 ? ["  const { view } = r;", "  let run = 0;"] : []),
      ...this.#object(struct, name, type, [...read, ...defaults]),
    ];
    if (struct.flexible) {
      this.#tags(struct, name);
      body.push("  const tags = r.uvarint();", `  if (tags !== 0) readTags$${name}(r, value, tags);`);
    }
    // Strict compilers reject an unused parameter unless its name starts with an underscore.
    const reader = struct.flexible || struct.fields.length > 0 ? this.#reader : `_${this.#reader}`;
    body.push("  return value;");
    this.#functions.push(`function read${name}(${reader})${type ?? ""} {\n${body.join("\n")}\n}`);
    return this.#functions.join("\n");
  }

  /**
   * Emits code that creates a struct's object: in TypeScript an object literal, otherwise a constructor of plain
   * objects. Both are equally fast, but V8 counts how many objects of a literal survive a garbage collection. After one
   * large message early on, it would allocate all of them as long-lived.
   */
  #object(
    struct: StructLayout,
    name: string,
    type: string | undefined,
    fields: readonly (readonly [key: string, value: string])[],
  ): string[] {
    if (!this.#hasConstructor(struct)) {
      return [
        `  const value${type ?? ""} = {`,
        ...fields.map(([key, value]) => `    ${property(key)}: ${value},`),
        "  };",
      ];
    }
    const sets = fields.map(([key], i) => `  ${member("this", key)} = field${i};`);
    const parameters = fields.map((_, i) => `field${i}`).join(", ");
    this.#functions.push(
      `function New${name}(${parameters}) {\n${sets.join("\n")}\n}\nNew${name}.prototype = Object.prototype;`,
    );
    return [`  const value = new New${name}(`, ...fields.map(([, value]) => `    ${value},`), "  );"];
  }

  /** Reads a field of a run from the view. The first field moves the position past the whole run. */
  #inRun(type: TypeLayout, { offset, size }: RunPlace): string {
    return this.#view(type, offset === 0 ? `run = r.skip(${size})` : `run + ${offset}`)!;
  }

  /** Reads a value at a position of the view; undefined if the type isn't a fixed-size number. */
  #view({ kind }: TypeLayout, at: string): string | undefined {
    switch (kind) {
      case "bool":
        return `view.getInt8(${at}) !== 0`;
      case "int8":
        return `view.getInt8(${at})`;
      case "int16":
        return `view.getInt16(${at})`;
      case "uint16":
        return `view.getUint16(${at})`;
      case "int32":
        return `view.getInt32(${at})`;
      case "uint32":
        return `view.getUint32(${at})`;
      case "float64":
        return `view.getFloat64(${at})`;
      case "int64":
        return this.#options.int64 === "bigint" ? `view.getBigInt64(${at})` : undefined;
      default:
        return undefined;
    }
  }

  #hasConstructor(struct: StructLayout): boolean {
    const fields = [...struct.fields, ...struct.taggedFields];
    return !this.#options.types && fields.length > 0 && !fields.some(({ key }) => key in Object.prototype);
  }

  /** Emits a field's default. A struct is created the same way as one that is read. */
  #default({ type, makeDefault }: FieldLayout): string {
    const value = makeDefault();
    if (type.kind !== "struct" || value === null || !this.#hasConstructor(type.struct))
      return literal(this.#options.int64 === "number" ? withNumbers(value) : value);
    const fields = [...type.struct.fields, ...type.struct.taggedFields].map((field) => this.#default(field));
    return `new New${this.#names.get(type.struct)}(${fields.join(", ")})`;
  }

  #value(type: TypeLayout, place: string): string {
    switch (type.kind) {
      case "string":
      case "bytes":
      case "records":
        return `r.${sizedMethod(type)}()`;
      case "array":
        return this.#array(type, place);
      case "struct": {
        const call = `read${this.#names.get(type.struct)}(r)`;
        if (!type.presence) return call;
        return `r.${type.presence === "int8" ? "presence" : "taggedPresence"}() ? ${call} : null`;
      }
      case "int64":
        return this.#options.int64 === "bigint" ? "r.int64()" : "r.int64Number()";
      default:
        return `r.${type.kind}()`;
    }
  }

  /** Emits a function for each array, so that the call in its loop always has the same target. */
  #array(type: ArrayLayout, place: string): string {
    const { length, nullable, element } = type;
    if (element.kind === "int32") return `r.${int32ListMethod(type)}()`;
    const { types } = this.#options;
    const weight = weighElement(element);
    const counting = isNumberType(element) ? ", true" : weight > 1 ? `, false, ${weight}` : "";
    const count = `r.${length === "uvarint" ? "compactCount" : "count"}(${smallestSize(element)}, ${nullable}${counting})`;
    const listType = types ? types.type({ ...type, nullable: false }) : "";
    const loop = [
      // Don't allocate a million elements before their bytes are read.
      `  const list${typed(types, listType)} = count > 65536 ? [] : new Array(count);`,
      `  for (let i = 0; i < count; i++) list[i] = ${this.#value(element, place)};`,
      "  return list;",
    ];
    const nothing = nullable ? ["  if (count < 0) return null;"] : [];
    const body = [`  const count = ${count};`, ...nothing, ...loop];
    const returns = typed(types, nullable ? `${listType} | null` : listType);
    this.#functions.push(`function readList$${place}(${this.#reader})${returns} {\n${body.join("\n")}\n}`);
    return `readList$${place}(r)`;
  }

  #tags(struct: StructLayout, name: string): void {
    const { types } = this.#options;
    const cases = struct.taggedFields.map((field) => {
      const value = this.#value(field.type, `${name}$${identifier(field.name, field.tag!)}$tagged`);
      return `      case ${field.tag}: ${member("value", field.key)} = ${value}; break;`;
    });
    const elsewhere = tagsElsewhere(struct).map((tag) => `      case ${tag}: r.refuse();`);
    const body = [
      "  for (let left = r.tagCount(count); left > 0; left--) {",
      "    const tag = r.uvarint();",
      "    const size = r.uvarint();",
      "    switch (tag) {",
      ...cases,
      ...elsewhere,
      "      default: value.unknownTaggedFields = r.unknownTag(value.unknownTaggedFields, tag, size);",
      "    }",
      "  }",
    ];
    const parameters = `${this.#reader}, value${typed(types, types?.struct(struct))}, count${typed(types, "number")}`;
    const returns = typed(types, "void");
    this.#functions.push(`function readTags$${name}(${parameters})${returns} {\n${body.join("\n")}\n}`);
  }
}
