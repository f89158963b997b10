/** Says whether the records that passed a tap have survived. @module */

export type { Judgement, Trial } from "./judge.ts";
export type { TapReport } from "./tap-report.ts";
export { TapWatch } from "./tap-watch.ts";
export { WRITE_APIS, type WriteObserver } from "./write-observer.ts";
