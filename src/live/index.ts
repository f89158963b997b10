/** Live traffic, only in Node: sockets, faults, and the tap between clients and a cluster. @module */

export type { Fault, Faults } from "./faults/faults.ts";
export type { ConnectionObserver, TapObserver } from "./tap/observer.ts";
export { startObservedTap, startTap, type Tap } from "./tap/start-tap.ts";
export type { TapOptions } from "./tap/tap-options.ts";
