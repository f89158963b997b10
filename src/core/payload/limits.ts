/** Maximum nesting of a value or a schema. Google's Protobuf libraries have the same limit. */
export const MAX_DEPTH = 100;

/** Maximum number of items in a key or value. They take about 60 MB. */
export const MAX_ITEMS = 500_000;

/** Maximum number of nodes for all keys and values in a tree. */
export const MAX_TREE_NODES = 250_000;

/** Returns the maximum number of items in `size` bytes. An Avro null takes no bytes, so a short value could have any number. */
export function maxItemsIn(size: number): number {
  return Math.min(1_000 + 16 * size, MAX_ITEMS);
}

/** Maximum number of characters in all names and values of a key or value. */
export const MAX_CHARACTERS: number = 32 << 20;

/** Maximum size of one string or byte string. As JSON, it can be six times as long. */
export const MAX_FIELD_SIZE: number = 8 << 20;

/** Maximum number of digits of a decimal, before or after its point. PostgreSQL has the same limit for a declared precision. */
export const MAX_DECIMAL_DIGITS = 1_000;

/** Maximum size of a schema with its imports, in bytes. */
export const MAX_SCHEMA_SIZE: number = 2 << 20;

/** Returns the maximum size of the records in an Avro container of `size` bytes, without compression. */
export function maxInflatedSize(size: number): number {
  return Math.max(size, Math.min((1 << 16) + 256 * size, 16 << 20));
}

/** Maximum length of a name in a schema, with its namespace. */
export const MAX_NAME_LENGTH = 1_000;

/** Maximum number of schema IDs that are looked up. An ID counts once for each subject. */
export const MAX_SCHEMA_IDS = 10_000;

/** Maximum size of all parsed schemas together, in bytes of their sources. */
export const MAX_PARSED_SIZE: number = 32 << 20;

/** Maximum number of missing or broken schemas that are reported. */
export const MAX_PROBLEMS = 20;
