// Describes the types of a package's exported values as JSON, so that a later version can be compared with them.
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { ParameterDeclaration } from "typescript/unstable/ast";
import {
  API,
  type Checker,
  ModifierFlags,
  type NodeHandle,
  type Signature,
  SignatureKind,
  SymbolFlags,
  type Type,
  TypeFlags,
  type Symbol as TypeSymbol,
} from "typescript/unstable/sync";
import type { TypeGraph, TypeNode } from "./release.ts";

const COMPILER_OPTIONS = {
  strict: true,
  noEmit: true,
  allowImportingTsExtensions: true,
  module: "nodenext",
  target: "es2024",
  types: ["node"],
  typeRoots: [join(import.meta.dirname, "../../node_modules/@types")],
};
/** The language and Node declare these types. Their members depend on the compiler, so only their names count. */
const PLATFORM_FILE = /\/lib\.[\w.]+\.d\.ts$|\/@types\/node\//;

/** One generator writes all of `codecs/`, so a request, a response and a stored message stand for the rest. */
export const SAMPLE_CODECS: Record<string, string> = {
  ProduceRequest: "produce-request",
  FetchResponse: "fetch-response",
  TopicRecord: "topic-record",
};

/**
 * Describes what the modules export.
 * @param modules source or declaration files, by the name that programs import
 * @param omitted the names of exports to leave out
 */
export function describeTypes(modules: Record<string, string>, omitted: readonly string[] = []): TypeGraph {
  const folder = mkdtempSync(join(tmpdir(), "kwire-types-"));
  const config = join(folder, "tsconfig.json");
  const paths = Object.fromEntries(Object.entries(modules).map(([entry, file]) => [entry, [file]]));
  writeFileSync(
    config,
    JSON.stringify({ compilerOptions: { ...COMPILER_OPTIONS, paths }, files: Object.values(modules) }),
  );
  const api = new API({ cwd: folder });
  try {
    const { checker, program } = api.updateSnapshot({ openProjects: [config] }).getProjects()[0]!;
    const describer = new TypeDescriber(checker);
    const exports: TypeGraph["exports"] = {};
    for (const [entry, file] of Object.entries(modules)) {
      const module = checker.getSymbolAtLocation(program.getSourceFile(file)!)!;
      for (const exported of checker.getExportsOfModule(module)) {
        if (omitted.includes(exported.name)) continue;
        const symbol = exported.flags & SymbolFlags.Alias ? checker.getAliasedSymbol(exported) : exported;
        if (symbol.flags & SymbolFlags.Value) exports[`${entry}: ${exported.name}`] = describer.addSymbol(symbol);
      }
    }
    return { exports, nodes: describer.describeAll() };
  } finally {
    api.close();
    rmSync(folder, { recursive: true });
  }
}

class TypeDescriber {
  readonly #checker: Checker;
  readonly #indexes = new Map<Type, number>();

  constructor(checker: Checker) {
    this.#checker = checker;
  }

  addSymbol(symbol: TypeSymbol): number {
    return this.#add(this.#checker.getTypeOfSymbol(symbol)!);
  }

  /** Describes the added types, and all that they refer to. */
  describeAll(): TypeNode[] {
    const nodes: TypeNode[] = [];
    // The loop also visits the entries that it adds.
    for (const type of this.#indexes.keys()) nodes.push(this.#describe(type));
    return nodes;
  }

  /** Returns the index of a type's node. A type parameter stands for its constraint, as in `Parameters`. */
  #add(given: Type): number {
    const isGeneric = given.flags & TypeFlags.InstantiableNonPrimitive;
    const type = isGeneric ? (this.#checker.getBaseConstraintOfType(given) ?? this.#checker.getUnknownType()) : given;
    if (!this.#indexes.has(type)) this.#indexes.set(type, this.#indexes.size);
    return this.#indexes.get(type)!;
  }

  #addAll(types: readonly Type[]): number[] {
    return types.map((type) => this.#add(type));
  }

  #describe(type: Type): TypeNode {
    if (type.isUnionType()) return { union: this.#addAll(type.getTypes()) };
    if (type.isTypeReference() && this.#checker.isTupleType(type))
      return { name: "tuple", typeArguments: this.#addAll(this.#checker.getTypeArguments(type)) };
    if (!type.isObjectType() && !type.isIntersectionType()) return { name: this.#checker.typeToString(type) };
    const symbol = type.getSymbol();
    if (symbol && symbol.flags & (SymbolFlags.Interface | SymbolFlags.Class) && isFromPlatform(symbol)) {
      const typeArguments = type.isTypeReference() ? this.#checker.getTypeArguments(type) : [];
      return { name: symbol.name, typeArguments: this.#addAll(typeArguments) };
    }
    return this.#describeObject(type);
  }

  #describeObject(type: Type): TypeNode {
    const members: Record<string, number> = {};
    for (const property of this.#checker.getPropertiesOfType(type)) {
      if (isHidden(property)) continue;
      // The name of a symbol such as `Symbol.iterator` ends with a number that differs between runs.
      const name = property.name.replace(/@\d+$/, "");
      members[property.flags & SymbolFlags.Optional ? `${name}?` : name] = this.addSymbol(property);
    }
    for (const { keyType, valueType } of this.#checker.getIndexInfosOfType(type))
      members[`[${this.#checker.typeToString(keyType)}]`] = this.#add(valueType);
    // `Parameters` and `ReturnType` read the last overload.
    const signature =
      this.#checker.getSignaturesOfType(type, SignatureKind.Call).at(-1) ??
      this.#checker.getSignaturesOfType(type, SignatureKind.Construct).at(-1);
    return signature && !isPrivate(signature.declaration)
      ? { members, call: this.#describeCall(signature) }
      : { members };
  }

  #describeCall(signature: Signature): NonNullable<TypeNode["call"]> {
    const parameters: Record<string, number> = {};
    for (const [position, parameter] of signature.getParameters().entries()) {
      const key = isOptional(parameter) ? `${position}?` : `${position}`;
      parameters[key] = this.#add(this.#checker.getParameterType(signature, position)!);
    }
    return { parameters, result: this.#add(this.#checker.getReturnTypeOfSignature(signature)!) };
  }
}

function isFromPlatform(symbol: TypeSymbol): boolean {
  return symbol.declarations.some(({ path }) => PLATFORM_FILE.test(path));
}

function isOptional(parameter: TypeSymbol): boolean {
  const declaration = parameter.valueDeclaration?.resolve() as ParameterDeclaration | undefined;
  return Boolean(declaration?.questionToken ?? declaration?.initializer ?? declaration?.dotDotDotToken);
}

function isPrivate(declaration: NodeHandle | undefined): boolean {
  const { modifierFlags = 0 } = (declaration?.resolve() ?? {}) as { modifierFlags?: number };
  return (modifierFlags & ModifierFlags.Private) !== 0;
}

/** Whether a member is private, or inherited from the platform, like the `stack` of an error. */
function isHidden(property: TypeSymbol): boolean {
  return /^(?:__)?#/.test(property.name) || isPrivate(property.valueDeclaration) || isFromPlatform(property);
}
