import { WireError } from "../error/index.ts";

/** Limits the memory of a decoded message. An array element of two bytes can become a whole object. */
export interface ElementLimit {
  /**
   * Maximum number of elements in all arrays of a message: 2,000,000 by default. More are a `WireError` with the code
   * `limit`. Four numbers count as one element, an unknown tagged field as two, and a large struct as several.
   */
  maxElements?: number | undefined;
}

/** The default of {@link ElementLimit.maxElements}. */
export const MAX_ELEMENTS = 2_000_000;

/** An unknown tagged field counts as this many elements. */
export const TAG_WEIGHT = 2;

/** For callers that have a limit of their own. */
export const NO_ELEMENT_LIMIT: ElementLimit = { maxElements: Number.POSITIVE_INFINITY };

/** @param byteOffset position of the array or tagged field that exceeds the limit */
export function elementLimitError(maxElements: number, byteOffset: number | undefined): WireError {
  const reason = `expected at most ${maxElements} array elements, got more`;
  return new WireError(reason, {
    code: "limit",
    byteOffset,
    hint: "if you trust the sender, raise the option `maxElements`",
  });
}
