/**
 * Schemas at one version: which fields there are, in which order, and how each is encoded. Every rule about versions is
 * applied here.
 * @module
 */

export { defaultStruct, zeroValue } from "./default-value.ts";
export { weighElement } from "./element-weight.ts";
export { findFields } from "./find-fields.ts";
export { FIXED_SIZES, isNumberType } from "./fixed-sizes.ts";
export type {
  ArrayLayout,
  FieldLayout,
  FixedType,
  FixedTypeLayout,
  LengthEncoding,
  MessageLayout,
  SizedTypeLayout,
  StructLayout,
  StructTypeLayout,
  StructValue,
  TypeLayout,
  UnknownTaggedField,
  Value,
} from "./layout.ts";
export { presentFields, structOf } from "./layout.ts";
export { resolveLayout } from "./resolve.ts";
