/** Lets commands ask why bytes don't decode. The search of `recognize` is only loaded for such bytes. @module */

export type { MistakeAnswer } from "../recognize/index.ts";
export * from "./malformed-bytes.ts";
export * from "./name-mistakes.ts";
