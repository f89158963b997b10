/** Connects to the brokers of a cluster step by step, and explains the first step that fails. @module */

export type { Dialed, Joined, NotJoined } from "./dialed.ts";
export { Dialer } from "./dialer.ts";
export { REACH_FINDINGS } from "./report/account.ts";
export type { DialResult } from "./report/result.ts";
