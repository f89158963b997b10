/** Identifies unknown bytes, with what is wrong and how to correct it. Other text goes to `troubleshoot`. @module */

export type * from "../explanation/index.ts";
export { explain } from "./explain.ts";
export { applyFix } from "./fix.ts";
