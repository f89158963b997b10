import type { TypeLayout } from "./layout.ts";

/** Sizes of the types whose size doesn't depend on the value. */
export const FIXED_SIZES: Readonly<Partial<Record<TypeLayout["kind"], number>>> = {
  bool: 1,
  int8: 1,
  int16: 2,
  uint16: 2,
  int32: 4,
  uint32: 4,
  int64: 8,
  uuid: 16,
  float64: 8,
};

/** Whether a type is an integer or a float. */
export function isNumberType({ kind }: TypeLayout): boolean {
  return kind in FIXED_SIZES && kind !== "bool" && kind !== "uuid";
}
