/** What the checks of brokers, clients and codecs share. @module */

export * from "./adapter-process.ts";
export * from "./adapter-report.ts";
export type { BodyToSend, DecodedBody } from "./any-version.ts";
export * from "./baseline.ts";
export * from "./baseline-format.ts";
export * from "./key-types.ts";
export * from "./mistakes.ts";
export * from "./output-tail.ts";
export * from "./report.ts";
export * from "./selection.ts";
