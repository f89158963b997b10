/** Says whether the records that passed a tap have survived, and keeps the newest exchanges. @module */

export type { Judgement, Trial } from "./judge.ts";
export { RecentExchanges } from "./recent-exchanges.ts";
export type { TapReport } from "./tap-report.ts";
export { TapWatch } from "./tap-watch.ts";
export { WRITE_APIS, type WriteObserver } from "./write-observer.ts";
