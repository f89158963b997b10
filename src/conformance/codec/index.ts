/** Runs test vectors through a codec's adapter, judges its replies, and groups the faults by cause. @module */

export { groupByCause } from "./causes.ts";
export { type CodecCause, describeUnread } from "./describe-causes.ts";
export { CodecReport } from "./report.ts";
export type { CodecResult } from "./result.ts";
