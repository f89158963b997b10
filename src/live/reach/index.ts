/** Connects to the brokers of a cluster step by step, and explains the first step that fails. @module */

export type { Dialed, Joined, NotJoined } from "./dialed.ts";
export { Dialer, type DialResult } from "./dialer.ts";
