/** Writes numbers, plurals, durations and names for people. @module */

export { delay, duration, formatMs } from "./durations.ts";
export { capital, listed, named, quoted } from "./names.ts";
export { amount, amountOf, counted, grouped, rate, times } from "./numbers.ts";
