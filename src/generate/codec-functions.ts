import { emitReader, emitWriter, type Int64As, identifier, type SourceTypes } from "../core/codec/index.ts";
import { type MessageLayout, type StructLayout, structOf } from "../core/layout/index.ts";
import type { MessageInterfaces } from "./message-interfaces.ts";
import { typeText } from "./type-text.ts";

/** Placeholder for a function's own name, until it's clear whether another version has the same function. */
const OWN_NAME = "OWN_NAME_OF_THE_STRUCT";

/** The functions that read and write the structs of one message. Versions with identical functions share them. */
export class CodecFunctions {
  readonly #functions = new Map<string, string>();
  readonly #types: SourceTypes;
  readonly #int64: Int64As;

  constructor(interfaces: MessageInterfaces, int64: Int64As) {
    const struct = (struct: StructLayout): string => interfaces.nameOf(struct);
    this.#types = {
      struct,
      type: (type) => typeText(type, { struct, int64 }),
      has: (struct, key) => interfaces.has(struct, key),
    };
    this.#int64 = int64;
  }

  /**
   * Adds the functions of a version.
   * @returns the part of their names after `read` and `write`
   */
  add({ struct, version }: MessageLayout): string {
    const names = new Map<StructLayout, string>();
    this.#add(struct, version, names);
    return names.get(struct)!;
  }

  #add(struct: StructLayout, version: number, names: Map<StructLayout, string>): void {
    if (names.has(struct)) return;
    for (const { type } of [...struct.fields, ...struct.taggedFields]) {
      const inner = structOf(type);
      if (inner) this.#add(inner, version, names);
    }
    names.set(struct, OWN_NAME);
    const types = this.#types;
    const source = `${emitReader(struct, names, { int64: this.#int64, types })}\n${emitWriter(struct, names, { types })}`;
    const known = this.#functions.get(source);
    names.set(struct, known ?? this.#newName(struct, version));
    if (known === undefined) this.#functions.set(source, names.get(struct)!);
  }

  #newName(struct: StructLayout, version: number): string {
    const taken = new Set(this.#functions.values());
    const name = `${identifier(this.#types.struct(struct), 0)}V${version}`;
    let free = name;
    for (let i = 2; taken.has(free); i++) free = `${name}_${i}`;
    return free;
  }

  toString(): string {
    return Array.from(this.#functions, ([source, name]) => `${source.replaceAll(OWN_NAME, name)}\n`).join("\n");
  }
}
