import { MAX_DEPTH } from "../limits.ts";
import { brokenSchema, checkedName } from "../schema-source.ts";
import type { ProtoEnum, ProtoMessage } from "./types.ts";

/** A package, a message or an enum, with the names inside it. A search follows short names, so it builds no long ones. */
export class NameTree {
  readonly fullName: string;
  /** Undefined for a package. */
  type: ProtoMessage | ProtoEnum | undefined;
  /** The file that declares the type. */
  file: object | undefined;
  readonly #parent: NameTree | undefined;
  readonly #depth: number;
  #children: Map<string, NameTree> | undefined;

  constructor(parent?: NameTree, fullName = "") {
    this.fullName = fullName;
    this.#parent = parent;
    this.#depth = parent ? parent.#depth + 1 : 0;
  }

  /** Returns the full name of something inside it. */
  nameOf(name: string): string {
    return this.fullName === "" ? name : `${this.fullName}.${name}`;
  }

  /**
   * Returns a name inside it, and adds that if it's new.
   * @throws KwireError `schema` if the name is too long or too deep
   */
  child(file: string, name: string): NameTree {
    if (this.#depth > MAX_DEPTH)
      throw brokenSchema(file, "", `expected at most ${MAX_DEPTH} levels of nesting, got more`);
    this.#children ??= new Map();
    const child = this.#children.get(name) ?? new NameTree(this, checkedName(file, this.nameOf(name)));
    this.#children.set(name, child);
    return child;
  }

  /** Looks for a type here, then in the scopes around. A name that starts with a dot is only looked for at the top. */
  find(name: string): NameTree["type"] {
    const isFull = name.startsWith(".");
    const parts = (isFull ? name.slice(1) : name).split(".");
    for (let scope: NameTree | undefined = this; scope; scope = scope.#parent) {
      const type = isFull && scope.#parent ? undefined : scope.#follow(parts);
      if (type) return type;
    }
    return undefined;
  }

  #follow(parts: readonly string[]): NameTree["type"] {
    let tree: NameTree | undefined = this;
    for (let i = 0; tree && i < parts.length; i++) tree = tree.#children?.get(parts[i]!);
    return tree?.type;
  }
}
