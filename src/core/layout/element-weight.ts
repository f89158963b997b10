import { presentFields, type TypeLayout } from "./layout.ts";

/** Memory that one element may take. 2,000,000 of them and the strings of a frame of 100 MiB fit into 512 MB. */
const ELEMENT_BYTES = 120;
/** Memory of a value in V8, without the characters of a string, and with up to three numbers in an array. */
const VALUE_BYTES: Partial<Record<TypeLayout["kind"], number>> = {
  int64: 24,
  string: 24,
  uuid: 40,
  array: 72,
  bytes: 104,
  records: 104,
};

/** Returns how many times an array element counts for `maxElements`. It's more than once for a large struct. */
export function weighElement(type: TypeLayout): number {
  return Math.ceil(estimateMemory(type) / ELEMENT_BYTES);
}

/** Includes the 8 bytes that refer to the value. */
function estimateMemory(type: TypeLayout): number {
  if (type.kind !== "struct") return 8 + (VALUE_BYTES[type.kind] ?? 0);
  return presentFields(type.struct).reduce((sum, field) => sum + estimateMemory(field.type), 32);
}
