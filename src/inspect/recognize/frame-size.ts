import { swapBytes } from "../../core/mistakes/index.ts";
import { counted } from "../../core/text/index.ts";

/** The ways in which the size of a frame is wrong. */
export type SizeFault = "counts itself" | "is 0" | "is in little-endian order" | "is wrong";

/** A larger size is no size. */
export const LARGEST_FRAME: number = 1 << 27;

const PRICES: Readonly<Record<SizeFault, number>> = {
  "counts itself": 7,
  "is 0": 7,
  "is in little-endian order": 8,
  "is wrong": 12,
};

/**
 * Says how a size is wrong, if it is.
 * @param sizes those that are right: of the bytes before and after their correction
 */
export function findSizeFault(written: number, sizes: readonly number[]): SizeFault | undefined {
  if (sizes.includes(written)) return undefined;
  if (sizes.includes(written - 4)) return "counts itself";
  if (written === 0) return "is 0";
  return sizes.includes(swapBytes(written) >>> 0) ? "is in little-endian order" : "is wrong";
}

/** Returns how rare a fault is, in bits, if the size is off by some bytes. */
export function priceSizeFault(fault: SizeFault | undefined, difference: number): number {
  return fault === undefined ? 0 : PRICES[fault] + (fault === "is wrong" ? Math.log2(1 + Math.abs(difference)) : 0);
}

/** Describes a wrong size. */
export function describeSizeFault(fault: SizeFault, expected: number, got: number): string {
  return `The size ${fault === "is 0" ? "is wrong" : fault}: expected ${expected}, got ${got}.`;
}

/** Describes a frame that ends before its size says. */
export function describeTruncated(written: number, size: number): string {
  return `Truncated: the size is ${written}, but only ${counted(size, "byte")} follow.`;
}
