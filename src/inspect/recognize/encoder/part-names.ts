import type { FieldLayout, TypeLayout, Value } from "../../../core/layout/index.ts";
import { ZERO_UUID } from "../../../core/wire/index.ts";
import type { EncodedPart, PartOwner } from "./way.ts";

/** The arrays whose elements have a common name. */
const ELEMENT_NOUNS = {
  partition: /^Partition(?:s|Data|Responses)$/,
  topic: /^Topic(?:s|Data)$/,
  broker: /^Brokers$/,
  member: /^Members$/,
  group: /^Groups$/,
};

/** Names the parts of one message, so that no two have the same name. */
export class PartNames {
  readonly #fields: FieldLayout[];

  constructor(parts: readonly EncodedPart[]) {
    const listFields = ({ kind, field, inside }: EncodedPart): FieldLayout[] =>
      kind === "field" ? [field!, ...inside.flatMap(listFields)] : [];
    this.#fields = parts.flatMap(listFields);
  }

  /** `FetchResponse`. */
  get message(): string | undefined {
    return this.#fields.at(-1)?.message;
  }

  /** `Acks`, `Topics.ErrorCode`, `each element of Replicas`. */
  nameField({ kind, field, owner }: EncodedPart): string {
    if (kind === "element") return `each element of ${field!.name}`;
    if (this.#fields.every((other) => other === field || other.name !== field!.name)) return field!.name;
    return owner.kind === "message" ? `the top-level ${field!.name}` : field!.schemaPath;
  }

  /** `the header`, `every partition`, `every element of ApiKeys`. */
  nameOwner({ kind, name, field: array }: PartOwner, isSteady = true): string {
    if (kind !== "element") return kind === "struct" ? name : `the ${kind}`;
    const amount = isSteady ? "every" : "one";
    const [noun, pattern] = Object.entries(ELEMENT_NOUNS).find(([, names]) => names.test(name)) ?? [];
    const isUnique = this.#fields.filter((field) => pattern?.test(field.name) ?? field.name === name).length <= 1;
    return noun && isUnique ? `${amount} ${noun}` : `${amount} element of ${isUnique ? name : array!.schemaPath}`;
  }
}

/** `an int32`, `a UUID`. */
export function withArticle(noun: string): string {
  return `${/^[aeio]|^unsigned/.test(noun) ? "an" : "a"} ${noun.replace("uuid", "UUID")}`;
}

/** `an int32`, `a compact nullable string`. */
export function describeType(type: TypeLayout): string {
  if (type.kind === "struct") return type.presence ? "a nullable struct" : "a struct";
  if (!("length" in type)) return withArticle(type.kind);
  const words = [type.length === "uvarint" && "compact", type.nullable && "nullable", type.kind]
    .filter(Boolean)
    .join(" ");
  return type.kind === "string" || type.kind === "array" ? withArticle(words) : words;
}

/** Describes a default value. */
export function describeValue(value: Value): string {
  if (value instanceof Uint8Array) return "empty bytes";
  if (Array.isArray(value)) return "an empty array";
  if (typeof value !== "string") return `${value}`;
  return value === ZERO_UUID ? "the zero UUID" : value === "" ? "an empty string" : JSON.stringify(value);
}
