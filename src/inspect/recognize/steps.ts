import { type Catalog, prefixOfMessage } from "../../core/catalog/index.ts";
import { FIXED_SIZES, type LengthEncoding, type StructLayout, type TypeLayout } from "../../core/layout/index.ts";

/** One thing to read. A layout becomes a flat list of steps, so that reading can start again at any field. */
export interface Step {
  /** `next` follows the element of an array. `end` follows a message, a tagged field or the content of bytes. */
  kind: Exclude<TypeLayout["kind"], "struct"> | "constant" | "option" | "tags" | "tag" | "next" | "end";
  /** Minimum number of bytes. A length of size 1 is compact. */
  size: number;
  /** Name of the field. */
  name: string;
  /** Number of steps inside it. For `next`, the number of steps to repeat. */
  span: number;
  /** The constant, the tag, or the minimum size of an array's element. */
  value: number;
  nullable: boolean;
}

/** The fewest bytes that a length has. */
export const LENGTH_SIZES: Readonly<Record<LengthEncoding, number>> = { uvarint: 1, int16: 2, int32: 4 };

/** The messages that bytes fields of these names usually have. */
const CONTENTS: Readonly<Record<string, string>> = {
  Assignment: "ConsumerProtocolAssignment",
  MemberAssignment: "ConsumerProtocolAssignment",
  Metadata: "ConsumerProtocolSubscription",
  MemberMetadata: "ConsumerProtocolSubscription",
};

/** Returns the steps of a message's body, with their `end`. */
export function bodySteps(catalog: Catalog, name: string, version: number): Step[] {
  return [...ofStruct(catalog, catalog.layout(name, version).struct), ...step("end", 0)];
}

/** Returns the steps of the numbers that a log has before a message. */
export function prefixSteps(catalog: Catalog, name: string, version: number): Step[] {
  const prefix = prefixOfMessage(catalog.schema(name, version), version);
  return prefix.flatMap(([, type, value]) => step("constant", type === "int16" ? 2 : 1, "", [], value));
}

function step(
  kind: Step["kind"],
  size: number,
  name = "",
  inside: readonly Step[] = [],
  value = 0,
  nullable = false,
): Step[] {
  return [{ kind, size, name, span: inside.length, value, nullable }, ...inside];
}

function ofStruct(catalog: Catalog, { fields, flexible, taggedFields }: StructLayout): Step[] {
  const own = fields.flatMap(({ name, type }) => ofType(catalog, type, name));
  const tags = taggedFields.flatMap(({ tag, name, type }) =>
    step("tag", 0, "", [...ofType(catalog, type, name), ...step("end", 0)], tag),
  );
  return flexible ? [...own, ...step("tags", 1, "", tags)] : own;
}

function ofType(catalog: Catalog, type: TypeLayout, name: string): Step[] {
  if (type.kind === "struct") {
    const own = ofStruct(catalog, type.struct);
    return type.presence ? step("option", 1, "", own) : own;
  }
  if (!("length" in type)) return step(type.kind, FIXED_SIZES[type.kind]!, name);
  const size = LENGTH_SIZES[type.length];
  if (type.kind === "array") {
    const element = ofType(catalog, type.element, name);
    let value = 0;
    for (let i = 0; i < element.length; i += 1 + element[i]!.span) value += element[i]!.size;
    const next = step("next", 0, "", element, value)[0]!;
    return step("array", size, name, [...element, next], value, type.nullable);
  }
  const content = type.kind === "bytes" && Object.hasOwn(CONTENTS, name) && catalog.findMessage(CONTENTS[name]!);
  // Later versions only add fields at the end.
  const inside = content ? [...step("int16", 2, "Version"), ...bodySteps(catalog, content.name, 0)] : [];
  return step(type.kind, size, name, inside, 0, type.nullable);
}
