import type { TypeGraph, TypeNode } from "./release.ts";

type Members = Record<string, number>;

/**
 * Returns the first difference in each export that can break a program, as `EXPORT PATH: REASON`.
 * `(0)` in a path is the first parameter, `()` the result, and `<0>` a type argument.
 *
 * Types must stay the same, because a program can derive its own from them. Only these additions are allowed:
 * - an optional key of an argument
 * - an optional argument, unless the function has one parameter: as a callback of `map`, it would get the index
 * - any key of a result, and any argument that the library passes to a callback
 * - another choice in a list of choices, such as the name or the frame of a new API
 * @param allowsSecondParameter for releases before 0.10.0, which some functions have outgrown
 */
export function compareTypes(released: TypeGraph, current: TypeGraph, allowsSecondParameter = false): string[] {
  const comparison = new TypeComparison(released.nodes, current.nodes, allowsSecondParameter);
  return Object.entries(released.exports).flatMap(([name, before]) => {
    const after = current.exports[name];
    const difference = after === undefined ? ": is gone" : comparison.findDifference(before, after, false);
    return difference === undefined ? [] : name + difference;
  });
}

class TypeComparison {
  readonly #released: readonly TypeNode[];
  readonly #current: readonly TypeNode[];
  readonly #allowsSecondParameter: boolean;
  readonly #differences = new Map<string, string | undefined>();

  constructor(released: readonly TypeNode[], current: readonly TypeNode[], allowsSecondParameter: boolean) {
    this.#allowsSecondParameter = allowsSecondParameter;
    this.#released = released;
    this.#current = current;
  }

  /** @param isInput whether the program makes such a value, rather than the library */
  findDifference(before: number, after: number, isInput: boolean): string | undefined {
    const key = `${before} ${after} ${isInput}`;
    if (!this.#differences.has(key)) {
      // A recursive type gets here again, and counts as equal until a difference is found.
      this.#differences.set(key, undefined);
      this.#differences.set(key, this.#compare(before, after, isInput));
    }
    return this.#differences.get(key);
  }

  #compare(before: number, after: number, isInput: boolean): string | undefined {
    const old = this.#released[before]!;
    const now = this.#current[after]!;
    if (old.union || now.union) return this.#compareUnions(old.union ?? [before], now.union ?? [after], isInput);
    if (getName(old) !== getName(now)) return `: was ${getName(old)}, is ${getName(now)}`;
    if (!isInput && !this.#allowsSecondParameter && hasGainedSecondParameter(old, now))
      return "(1): is new, and map would fill it with an index";
    const compare = (format: string, a: object = {}, b: object = {}, areInputs = isInput) =>
      this.#compareMembers(format, a as Members, b as Members, areInputs);
    return (
      compare("<KEY>", old.typeArguments, now.typeArguments) ??
      compare(".KEY", old.members, now.members) ??
      compare("(KEY)", old.call?.parameters, now.call?.parameters, !isInput) ??
      compare("()", old.call && [old.call.result], now.call && [now.call.result])
    );
  }

  /** @param format a member's part of the path */
  #compareMembers(format: string, before: Members, after: Members, isInput: boolean): string | undefined {
    const toPath = (key: string): string => format.replace("KEY", key);
    for (const [key, type] of Object.entries(before)) {
      if (!Object.hasOwn(after, key))
        return `${toPath(key)}: is gone, or has become ${key.endsWith("?") ? "required" : "optional"}`;
      const difference = this.findDifference(type, after[key]!, isInput);
      if (difference !== undefined) return toPath(key) + difference;
    }
    const required = Object.keys(after).find((key) => !Object.hasOwn(before, key) && !key.endsWith("?"));
    return isInput && required !== undefined ? `${toPath(required)}: is new and required` : undefined;
  }

  #compareUnions(before: number[], after: number[], isInput: boolean): string | undefined {
    const isSame = (old: number, now: number): boolean => this.findDifference(old, now, isInput) === undefined;
    const added = new Set(after);
    for (const old of before) {
      const name = getName(this.#released[old]!);
      // The order rarely changes, so the first unmatched one is the likeliest.
      const candidates = [...new Set([...added, ...after])].filter((now) => getName(this.#current[now]!) === name);
      if (candidates.length === 0) return `: no longer has ${name}`;
      const match = candidates.find((now) => isSame(old, now));
      if (match === undefined) return this.findDifference(old, candidates[0]!, isInput);
      added.delete(match);
    }
    const kinds = before.map((old) => getKind(this.#released[old]!));
    for (const now of added) {
      const node = this.#current[now]!;
      const isChoice = kinds.filter((kind) => kind === getKind(node)).length > 1;
      if (!isChoice && !before.some((old) => isSame(old, now))) return `: now also has ${getName(node)}`;
    }
    return undefined;
  }
}

function hasGainedSecondParameter(old: TypeNode, now: TypeNode): boolean {
  const countParameters = ({ call }: TypeNode): number => Object.keys(call?.parameters ?? {}).length;
  const isClass = Object.hasOwn(old.members ?? {}, "prototype");
  return !isClass && countParameters(old) === 1 && countParameters(now) > 1;
}

function getName({ name, call }: TypeNode): string {
  return name ?? (call ? "a function" : "an object");
}

/** All string literals are of one kind, and so are all numbers and all objects. */
function getKind(node: TypeNode): string {
  return getName(node)
    .replace(/^".*/, "a string literal")
    .replace(/^-?\d.*/, "a number literal");
}
