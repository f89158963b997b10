/** The proxy between clients and a cluster. @module */

export { logAccessOf } from "./log-connections.ts";
export { observeEvents, type TapListener } from "./observe-events.ts";
export { type ObservedTap, startObservedTap } from "./observed-tap.ts";
export type { ConnectionObserver } from "./observer.ts";
export { RecentExchanges } from "./recent-exchanges.ts";
export { startTap, type Tap } from "./start-tap.ts";
export type { TapOptions } from "./tap-options.ts";
export { type IdleOptions, idleOptionsOf, untilIdle, untilTestIdle } from "./until-idle.ts";
