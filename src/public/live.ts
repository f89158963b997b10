/**
 * Puts a proxy between clients and a real cluster, and injects faults. Only for Node.
 * @module
 */

export { type Fault, type Faults, startTap, type Tap, type TapOptions } from "../live/index.ts";
