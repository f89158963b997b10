import { kindOf, type Node, prefixOf, typeOfValue } from "../../../src/core/trace/index.ts";

/** The page in `types/` that explains a node's encoding: `compact-string`. Undefined for nodes such as plain structs. */
export function typeSlug(node: Node): string | undefined {
  const { of, children } = node;
  switch (kindOf(node)) {
    case "value":
      return prefixOf(node) ? sizedSlug(node) : typeName(node);
    case "length":
    case "tag":
    case "size":
    case "presence":
      return typeName(node);
    case "array":
      return isCompact(node) ? "compact-array" : "array";
    case "records":
      return isCompact(node) ? "compact-records" : "records";
    case "tagged-fields":
    case "tagged-field":
      return "tagged-fields";
    default:
      return of.kind === "field" && children[0]?.of.kind === "presence" ? "nullable-struct" : undefined;
  }
}

function typeName(node: Node): string | undefined {
  return typeOfValue(node)?.kind ?? ("typeName" in node.of ? node.of.typeName : undefined);
}

function sizedSlug(node: Node): string | undefined {
  const type = typeOfValue(node);
  if (type?.kind !== "string" && type?.kind !== "bytes") return undefined;
  return `${type.length === "uvarint" ? "compact-" : ""}${type.nullable ? "nullable-" : ""}${type.kind}`;
}

/** Whether the length before the content of an array or records is a uvarint. */
function isCompact(node: Node): boolean {
  const type = typeOfValue(node);
  return (type?.kind === "array" || type?.kind === "records") && type.length === "uvarint";
}
