/** Connects to the brokers of a cluster step by step, and explains the first step that fails. @module */

export { Dialer, type Joined } from "./dialer.ts";
export { REACH_FINDINGS } from "./report/account.ts";
export { compareLimits, listLimits } from "./report/limits.ts";
export type { DialResult } from "./report/result.ts";
