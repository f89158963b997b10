/**
 * Sends requests to a real broker, or puts a proxy in front of it that injects faults. Only for Node.
 * @module
 */

export { type BrokerConnection, type BrokerOptions, connect } from "../live/client/index.ts";
export { type Fault, type Faults, startTap, type Tap, type TapOptions } from "../live/index.ts";
