import type { Int64As } from "../core/codec/index.ts";
import type { StructLayout, TypeLayout } from "../core/layout/index.ts";

/** Options for writing types. */
export interface TypeTextOptions {
  /** Returns the name of a struct's interface. */
  struct: (struct: StructLayout) => string;
  /** Type of int64 values: `bigint`, `number`, or a type parameter. */
  int64: Int64As | "Int64";
}

/** Returns the TypeScript type of a decoded value. */
export function typeText(type: TypeLayout, options: TypeTextOptions): string {
  const text = plainText(type, options);
  if (type.kind === "struct") return type.presence ? `${text} | null` : text;
  return "nullable" in type && type.nullable ? `${text} | null` : text;
}

function plainText(type: TypeLayout, options: TypeTextOptions): string {
  switch (type.kind) {
    case "bool":
      return "boolean";
    case "int64":
      return options.int64;
    case "uuid":
    case "string":
      return "string";
    case "bytes":
    case "records":
      return "Uint8Array";
    case "array": {
      const element = typeText(type.element, options);
      return element.includes(" ") ? `(${element})[]` : `${element}[]`;
    }
    case "struct":
      return options.struct(type.struct);
    default:
      return "number";
  }
}
