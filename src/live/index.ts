/** Live traffic, only in Node: sockets, faults, and the tap between clients and a cluster. @module */

export { faultExamples } from "./faults/fault-kinds.ts";
export type { Fault, Faults } from "./faults/faults.ts";
export { blankedFrame } from "./record/blanked-frame.ts";
export { Recording } from "./record/recording.ts";
export { observeEvents, type TapListener } from "./tap/observe-events.ts";
export type { ConnectionObserver } from "./tap/observer.ts";
export { startObservedTap, startTap, type Tap } from "./tap/start-tap.ts";
export type { TapOptions } from "./tap/tap-options.ts";
