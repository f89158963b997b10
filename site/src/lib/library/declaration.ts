import type { Node } from "oxc-parser";
import { type Docstring, parseDocstring } from "./docstring.ts";
import { ALL, findName, type Module, type Origin, readModule } from "./module.ts";

/** What an export is. */
export type Kind = "function" | "class" | "interface" | "type" | "constant";

/** A part of a signature: its text, and what it names. */
export interface Part {
  text: string;
  type?: Origin;
}

/** A signature as TypeScript. */
export type Signature = readonly Part[];

/** A member of a class or an interface. */
export interface Member {
  signature: Signature;
  doc: Docstring | undefined;
}

/** An export and its documentation. */
export interface Declaration {
  origin: Origin;
  kind: Kind;
  /** One, but for a function with several. */
  signatures: readonly Signature[];
  doc: Docstring | undefined;
  members: readonly Member[];
  /** How many members are left out. */
  more: number;
}

/** Something with more members than this is made from the catalogue, and so summed up. */
const MAX_MEMBERS = 60;
const SHOWN_OF_MANY = 4;
/** A literal that is longer is shown as its type. */
const MAX_LITERAL = 100;

/**
 * Describes a declaration.
 * @param name the one that it is exported by
 */
export function describe(origin: Origin, name: string): Declaration {
  const module = readModule(origin.path);
  if (origin.name === ALL) return constantsOf(module, origin, name);
  const all = module.declared.get(origin.name)!;
  const overloads = all.filter(({ node }) => node.type === "TSDeclareFunction");
  const shown = overloads.length > 0 ? overloads : all;
  const slice = (start: number, end: number): Part[] => cut(module, start, end);
  const named = (start: number, { id, end }: { id: { start: number; end: number }; end: number }): Part[] => {
    const idEnd = id.start + origin.name.length;
    return [...slice(start, id.start), { text: name }, ...slice(idEnd, end)];
  };
  const described = shown.map(({ node }): Pick<Declaration, "kind" | "members"> & { signature: Signature } => {
    switch (node.type) {
      case "FunctionDeclaration":
      case "TSDeclareFunction": {
        const id = node.id!;
        return {
          kind: "function",
          signature: named(node.start, { id, end: node.body?.start ?? node.end }),
          members: [],
        };
      }
      case "ClassDeclaration":
        return {
          // A declared class has no value.
          kind: node.declare ? "interface" : "class",
          signature: named(node.start, { id: node.id!, end: node.body.start }),
          members: node.body.body.flatMap((member) => memberOf(module, member)),
        };
      case "TSInterfaceDeclaration":
        return {
          kind: "interface",
          signature: named(node.start, { id: node.id, end: node.body.start }),
          members: node.body.body.flatMap((member) => memberOf(module, member)),
        };
      case "TSTypeAliasDeclaration":
        return { kind: "type", signature: named(node.start, node), members: [] };
      case "VariableDeclarator":
        return { kind: "constant", signature: [{ text: "const " }, ...constant(module, node, name)], members: [] };
      default:
        throw new Error(`${origin.path}: ${origin.name} is a ${node.type}`);
    }
  });
  const { kind, members } = described[0]!;
  return {
    origin,
    kind,
    signatures: described.map(({ signature }) => tidy(signature)),
    doc: all.map(({ start }) => module.docstringBefore(start)).find((doc) => doc !== undefined),
    ...summedUp(members),
  };
}

/** The constants of a module that is exported as an object. */
function constantsOf(module: Module, origin: Origin, name: string): Declaration {
  const members = [...module.declared.values()].flat().map(({ start, node }): Member => {
    const { id, end } = node as Extract<Node, { type: "VariableDeclarator" }>;
    return { signature: tidy(cut(module, id.start, end)), doc: module.docstringBefore(start) };
  });
  return {
    origin,
    kind: "constant",
    signatures: [[{ text: `const ${name}` }]],
    doc: module.about === undefined ? undefined : parseDocstring(module.about),
    ...summedUp(members),
  };
}

function summedUp(members: readonly Member[]): Pick<Declaration, "members" | "more"> {
  const shown = members.length > MAX_MEMBERS ? members.slice(0, SHOWN_OF_MANY) : members;
  return { members: shown, more: members.length - shown.length };
}

/** A constant's type where it has one, else its value. */
function constant(module: Module, node: Extract<Node, { type: "VariableDeclarator" }>, name: string): Part[] {
  const { id, init, end } = node;
  const annotation = id.type === "Identifier" ? id.typeAnnotation : undefined;
  if (annotation) return [{ text: name }, ...cut(module, annotation.start, annotation.end)];
  if (init?.type === "Literal" && init.end - init.start > MAX_LITERAL)
    return [{ text: `${name}: ${typeof init.value}` }];
  return [{ text: name }, ...cut(module, id.end, end)];
}

function memberOf(module: Module, node: Node): Member[] {
  if ("accessibility" in node && node.accessibility === "private") return [];
  if ("key" in node && node.key?.type === "PrivateIdentifier") return [];
  const doc = module.docstringBefore(node.start);
  const signature = (end: number): Member[] => [{ signature: tidy(cut(module, node.start, end)), doc }];
  switch (node.type) {
    case "MethodDefinition":
      return signature(node.value.body?.start ?? node.end);
    case "PropertyDefinition":
      return signature(node.typeAnnotation?.end ?? node.end);
    case "StaticBlock":
      return [];
    default:
      return signature(node.end);
  }
}

/** Cuts a piece of a module's text where it names types, and takes the indentation of its line away. */
function cut({ path, text, typeNames }: Module, start: number, end: number): Part[] {
  const line = text.slice(text.lastIndexOf("\n", start) + 1, start);
  const indent = new RegExp(`\\n {0,${/^ */.exec(line)![0].length}}`, "g");
  const parts: Part[] = [];
  const add = (from: number, to: number): void => {
    if (to > from) parts.push({ text: text.slice(from, to).replace(indent, "\n") });
  };
  let at = start;
  for (const { start: from, end: to, name } of typeNames) {
    if (from < at || to > end) continue;
    const type = findName(path, name);
    if (!type) continue;
    add(at, from);
    parts.push({ text: name, type });
    at = to;
  }
  add(at, end);
  return parts;
}

/** Without the space and semicolon at its end, and with one member a line where a type has several on one. */
function tidy(signature: readonly Part[]): Signature {
  const parts = signature.filter(({ text }) => text !== "");
  const last = parts.at(-1);
  return last ? [...parts.slice(0, -1), { ...last, text: last.text.replace(/(?<![\s;])[\s;]+$/, "") }] : parts;
}
