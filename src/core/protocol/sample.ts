import {
  type MessageLayout,
  type StructLayout,
  type StructValue,
  type TypeLayout,
  type Value,
  zeroValue,
} from "../layout/index.ts";
import { emptyBatch } from "../records/index.ts";

/**
 * Returns the smallest valid value of a message: numbers are zero, strings and bytes are empty, and arrays have one
 * element. Nothing is null, records are an empty batch, and there are no tagged fields.
 */
export function sampleValue(layout: MessageLayout): StructValue {
  return sampleStruct(layout.struct);
}

function sampleStruct(struct: StructLayout): StructValue {
  const value: StructValue = {};
  for (const field of struct.fields) value[field.key] = sampleOf(field.type);
  return value;
}

/**
 * Returns the smallest value of a type that isn't null. An array has one element, and a struct has samples of its
 * fields.
 */
export function sampleOf(type: TypeLayout): Value {
  switch (type.kind) {
    case "records":
      return emptyBatch();
    case "array":
      return [sampleOf(type.element)];
    case "struct":
      return sampleStruct(type.struct);
    default:
      return zeroValue(type);
  }
}
