import { type FormatPart, formatPart } from "../trace/index.ts";

/** The number before a nullable struct that says whether it is null, by encoding. */
export const PRESENCE: Readonly<Record<"int8" | "uvarint", FormatPart>> = {
  int8: formatPart("presence", "presence", "int8"),
  uvarint: formatPart("presence", "presence", "uvarint"),
};

/** The end of a flexible struct: the count of its tagged fields, then each of them. */
export const TAGGED_FIELDS: FormatPart = formatPart("tagged-fields", "tagged_fields", "uvarint");
/** The count of tagged fields, if there are any. */
export const TAG_COUNT: FormatPart = formatPart("length", "count", "uvarint", { derived: true });
/** A tagged field: its tag, its size and its value. */
export const TAGGED_FIELD: FormatPart = formatPart("tagged-field", "tag", "");
/** A tagged field that the version doesn't define. */
export const UNKNOWN_TAGGED_FIELD: FormatPart = formatPart("tagged-field", "tag", "", { key: "tag" });
/** The tag's number, which identifies the field. */
export const TAG: FormatPart = formatPart("tag", "tag", "uvarint");
/** The size of a tagged field's value. */
export const TAG_SIZE: FormatPart = formatPart("size", "size", "uvarint", { derived: true });
