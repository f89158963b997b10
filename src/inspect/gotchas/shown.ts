import type { FieldLayout, MessageLayout, TypeLayout } from "../../core/layout/index.ts";
import type { Specimen } from "../../core/protocol/index.ts";
import { fieldsOf } from "../render/index.ts";

/** A page, as a gotcha sees it: an API or a message at a version. */
export interface Shown {
  /** Name of the API or message. */
  name: string;
  version: number;
  isApi: boolean;
  flexible: boolean;
  /** The request and the response, or only the message. */
  layouts: readonly MessageLayout[];
  /** All fields of the version, including those of structs. */
  fields: readonly FieldLayout[];
  /** Types of the fields, and of the elements of arrays. */
  types: readonly TypeLayout[];
}

/** Returns the facts about a page with these specimens. */
export function shownBy(specimens: readonly Specimen[]): Shown {
  const layouts = specimens.map(({ layout }) => layout);
  const [{ api, layout }] = specimens as [Specimen];
  const fields = layouts.flatMap(({ struct }) => [...fieldsOf(struct).values()]);
  const types = fields.flatMap(({ type }) => (type.kind === "array" ? [type, type.element] : [type]));
  return {
    name: api?.name ?? layout.name,
    version: layout.version,
    isApi: api !== undefined,
    flexible: layout.flexible,
    layouts,
    fields,
    types,
  };
}

/** Whether this is the page of an API or message at one of these versions. */
export function isPage({ name, version }: Shown, wanted: string, from = 0, to: number = Number.MAX_VALUE): boolean {
  return name === wanted && version >= from && version <= to;
}

/** Whether the version of an API is flexible, and so are its headers. */
export function isFlexibleApi({ isApi, flexible }: Shown): boolean {
  return isApi && flexible;
}

/** Whether a field or the elements of an array have this type. */
export function hasKind({ types }: Shown, kind: TypeLayout["kind"]): boolean {
  return types.some((type) => type.kind === kind);
}

/** Whether the length of a string, bytes, records or an array is written in this way. */
export function hasLength({ types }: Shown, ...lengths: readonly string[]): boolean {
  return types.some((type) => "length" in type && lengths.includes(type.length));
}

/** Whether any field is nullable. */
export function hasNullable({ types }: Shown): boolean {
  return types.some((type) => ("nullable" in type && type.nullable) || isNullableStruct(type));
}

/** Whether any struct is nullable. */
export function isNullableStruct(type: TypeLayout): boolean {
  return type.kind === "struct" && type.presence !== undefined;
}

/** Whether the version defines tagged fields. */
export function hasTags({ fields }: Shown): boolean {
  return fields.some(({ tag }) => tag !== undefined);
}

/** Whether the version has record batches of magic 2, not older message sets. */
export function hasBatches(shown: Shown): boolean {
  return hasKind(shown, "records") && !hasMessageSets(shown);
}

/**
 * Whether the version has messages of magic 0 or 1.
 * @source Kafka 3.9.2, `ProduceRequest.requiredMagicForVersion`; 3.9.0, `KafkaApis.handleFetchRequest`
 */
export function hasMessageSets(shown: Shown): boolean {
  return isPage(shown, "Produce", 0, 2) || isPage(shown, "Fetch", 0, 3);
}
