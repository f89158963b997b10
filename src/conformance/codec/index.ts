/** Runs test vectors through a codec's adapter, judges its replies, and groups the faults by cause. @module */

export { groupByCause } from "./causes.ts";
export type { CodecResult } from "./result.ts";
export { runCodecChecks } from "./run-vectors.ts";
