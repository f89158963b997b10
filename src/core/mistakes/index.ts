/** The mistakes of people who implement the protocol, as `explain` and captures name them. @module */

export { hasRightCrc, isWholeBatches, saidSize } from "./batch-size.ts";
export { firstSelfCount } from "./in-records.ts";
export type { LengthKind, Mistake, SelfCount } from "./mistake.ts";
export { mistakeLabel, mistakeText, versionsText } from "./mistake-text.ts";
export { swapBytes } from "./swap-bytes.ts";
