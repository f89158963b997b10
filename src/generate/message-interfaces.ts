import { formatVersions } from "../core/catalog/index.ts";
import { type Int64As, identifier } from "../core/codec/index.ts";
import {
  type FieldLayout,
  type MessageLayout,
  presentFields,
  type StructLayout,
  structOf,
} from "../core/layout/index.ts";
import { docComment } from "./doc-comment.ts";
import { typeText } from "./type-text.ts";

/** A struct of a message, with the fields of all generated versions. */
interface MergedStruct {
  name: string;
  /** Versions that have the struct. */
  versions: Set<number>;
  fields: Map<string, MergedField>;
  flexible: boolean;
}

interface MergedField {
  layout: FieldLayout;
  versions: Set<number>;
  tagged: Set<number>;
  types: Set<string>;
}

/** The interfaces of one message. Each has the fields of all generated versions. */
export class MessageInterfaces {
  /** The interface of the message itself. */
  readonly name: string;
  readonly #structs = new Map<string, MergedStruct>();
  readonly #names = new Map<StructLayout, string>();
  readonly #int64: Int64As;

  /** @param layouts layouts of one message, by ascending version */
  constructor(layouts: readonly MessageLayout[], int64: Int64As) {
    this.#int64 = int64;
    this.name = identifier(layouts[0]!.name, 0);
    for (const { struct, version } of layouts) this.#add(struct, "", version);
  }

  /** Returns the interface of a struct in any of the layouts. */
  nameOf(struct: StructLayout): string {
    return this.#names.get(struct)!;
  }

  /** Whether the interface of a struct has a field. */
  has(struct: StructLayout, key: string): boolean {
    const name = this.nameOf(struct);
    return [...this.#structs.values()].find((merged) => merged.name === name)!.fields.has(key);
  }

  #add(struct: StructLayout, path: string, version: number): void {
    const merged = this.#structs.get(path) ?? this.#newStruct(struct, path);
    this.#names.set(struct, merged.name);
    merged.versions.add(version);
    merged.flexible ||= struct.flexible;
    for (const field of [...struct.fields, ...struct.taggedFields]) {
      const inner = structOf(field.type);
      // A common struct has one path, wherever it is used.
      if (inner) this.#add(inner, pathOf(inner, field), version);
    }
    // In schema order.
    for (const field of presentFields(struct)) {
      const known = merged.fields.get(field.key);
      const mine = known ?? { layout: field, versions: new Set(), tagged: new Set(), types: new Set() };
      mine.layout = field;
      mine.versions.add(version);
      if (field.tag !== undefined) mine.tagged.add(version);
      const options = { struct: (inner: StructLayout) => this.nameOf(inner), int64: this.#int64 };
      mine.types.add(typeText(field.type, options));
      if (!known) merged.fields.set(field.key, mine);
    }
  }

  #newStruct(struct: StructLayout, path: string): MergedStruct {
    const own = identifier(struct.name, this.#structs.size);
    const name = path === "" || own.startsWith(this.name) ? own : `${this.name}${own}`;
    const taken = new Set(Array.from(this.#structs.values(), (other) => other.name));
    let free = name;
    for (let i = 2; taken.has(free); i++) free = `${name}${i}`;
    const merged = { name: free, versions: new Set<number>(), fields: new Map(), flexible: false };
    this.#structs.set(path, merged);
    return merged;
  }

  /** Returns the interfaces as TypeScript, the message's own first. */
  toString(): string {
    return [...this.#structs.values()].map((struct) => this.#interface(struct)).join("\n");
  }

  #interface(struct: MergedStruct): string {
    const all = [...this.#structs.values()][0]!.versions;
    const isRoot = struct.name === this.name;
    const only = isRoot || struct.versions.size === all.size ? "" : ` Only in ${versionsText(struct.versions)}.`;
    const head = isRoot ? undefined : `A struct of {@link ${this.name}}.${only}`;
    const lines = [...struct.fields.values()].map((field) => {
      const everywhere = field.versions.size === struct.versions.size;
      const { about } = field.layout.schema;
      const doc = docComment([about, fieldVersions(field, everywhere, struct.versions.size > 1)], "  ");
      return `${doc}  ${propertyText(field.layout.key)}${everywhere ? "" : "?"}: ${[...field.types].join(" | ")};\n`;
    });
    if (struct.flexible)
      lines.push(
        "  /** Tagged fields that the version doesn't define, by ascending tag. They are written back unchanged. */\n" +
          "  unknownTaggedFields?: UnknownTag[];\n",
      );
    return `${docComment([head])}export interface ${struct.name} {\n${lines.join("")}}\n`;
  }
}

function pathOf(struct: StructLayout, field: FieldLayout): string {
  const inner = struct.allFields[0]?.schemaPath;
  return inner === undefined ? field.schemaPath : inner.slice(0, inner.lastIndexOf("."));
}

function fieldVersions({ versions, tagged, layout }: MergedField, everywhere: boolean, many: boolean): string {
  const notes = [`Type ${layout.typeName}`];
  if (!everywhere) notes.push(versionsText(versions));
  else if (many) notes.push("all versions");
  if (tagged.size > 0) {
    const where = tagged.size === versions.size ? "" : ` in ${versionsText(tagged)}`;
    notes.push(`tag ${layout.tag ?? layout.schema.tag}${where}`);
  }
  return `${notes.join("; ")}.`;
}

/** `version 3`, `versions 4-18`, `versions 1, 4-7`. */
export function versionsText(versions: Iterable<number>): string {
  const sorted = [...versions].sort((a, b) => a - b);
  return `${sorted.length === 1 ? "version" : "versions"} ${formatVersions(sorted)}`;
}

function propertyText(key: string): string {
  return /^[A-Za-z_$][\w$]*$/.test(key) ? key : JSON.stringify(key);
}
