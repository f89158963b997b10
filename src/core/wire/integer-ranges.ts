/** The lowest and the highest value of each integer type. */
export const INTEGER_RANGES: Readonly<Record<IntegerType, readonly [lowest: bigint, highest: bigint]>> = {
  int8: [-(2n ** 7n), 2n ** 7n - 1n],
  int16: [-(2n ** 15n), 2n ** 15n - 1n],
  uint16: [0n, 2n ** 16n - 1n],
  int32: [-(2n ** 31n), 2n ** 31n - 1n],
  uint32: [0n, 2n ** 32n - 1n],
  int64: [-(2n ** 63n), 2n ** 63n - 1n],
};

/** The integer types with a fixed size. */
export type IntegerType = "int8" | "int16" | "uint16" | "int32" | "uint32" | "int64";
