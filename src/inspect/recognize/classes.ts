/** Classes of numbers besides 0 (0) and the positive ones (their length in bits, 1 to 64). */
const MINUS_ONE = 65;
const MINUS_TWO = 66;
/** The highest int32 or int64, or the lowest int32. */
const EXTREME = 67;
const NEGATIVE = 68;
/** How many classes there are. */
export const CLASSES = 69;

/** The bits that a class leaves open: 4 for numbers of 5 bits. */
export function openBits(numberClass: number, size: number): number {
  return numberClass === NEGATIVE ? 8 * size - 1 : numberClass <= 64 ? Math.max(0, numberClass - 1) : 0;
}

/** The class of an int32 or smaller. Numbers of a class are equally likely. */
export function classOf(value: number): number {
  if (Math.abs(value) >= 0x7fffffff) return EXTREME;
  return value >= 0 ? 32 - Math.clz32(value) : value === -1 ? MINUS_ONE : value === -2 ? MINUS_TWO : NEGATIVE;
}

/** The class of an int64 in two halves. */
export function classOf64(high: number, low: number): number {
  if (high === 0) return 32 - Math.clz32(low);
  if (high > 0) return high === 0x7fffffff && low === -1 ? EXTREME : 64 - Math.clz32(high);
  return high === -1 && low < 0 ? classOf(low) : NEGATIVE;
}

/** How many bytes are of each kind: 0, visible characters, other control characters, 255, and the rest. */
export const KIND_SIZES: readonly number[] = [1, 95, 31, 1, 128];

/** Returns the kind of a byte, as an index of {@link KIND_SIZES}. */
export function kindOfByte(byte: number): number {
  return byte === 0 ? 0 : byte < 0x20 ? 2 : byte < 0x7f ? 1 : byte === 0xff ? 3 : 4;
}
