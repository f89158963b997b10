import type { FieldLayout } from "../../../core/layout/index.ts";
import { type Node, typeOfValue } from "../../../core/trace/index.ts";

/** Returns the name of a node for display: `TopicName`, `TopicData[0]`, `tagged_fields`. */
export function nameOf(node: Node): string {
  const { of, index, value } = node;
  if (index >= 0) return `${typeOf(node)}[${index}]`;
  switch (of.kind) {
    case "field":
      return isHeaderField(of) ? snakeCase(of.name) : of.name;
    case "message":
    case "body":
      return of.layout.name;
    case "header":
      return `${of.layout.name} v${of.layout.version}`;
    case "tagged-field":
      return value === undefined ? of.name : `${of.name} ${value}`;
    default:
      return of.name;
  }
}

/** Returns the type of a node for display: `int32`, `[]TopicData`; empty if it has none. */
export function typeOf(node: Node): string {
  const { of, index } = node;
  switch (of.kind) {
    case "message":
      return `message v${of.layout.version}`;
    case "body":
      return "struct";
    case "header":
      return "";
    case "field": {
      if (index < 0) return isHeaderField(of) && of.typeName === "string" ? "nullable_string" : of.typeName;
      const type = typeOfValue(node)!;
      return type.kind === "struct" ? type.struct.name : type.kind;
    }
    default:
      return of.typeName;
  }
}

/** Whether a field belongs to a header. Kafka's documentation writes their names in lower case. */
export function isHeaderField({ message, schemaPath }: FieldLayout): boolean {
  return (message === "RequestHeader" || message === "ResponseHeader") && !schemaPath.includes(".");
}

function snakeCase(name: string): string {
  return name.replace(/(?<=[a-z0-9])([A-Z])/g, "_$1").toLowerCase();
}
