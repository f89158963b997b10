/** What the answers about bytes and about errors share: verdicts, numbers, and quotes without secrets. @module */

export { withoutEscapes } from "./escapes.ts";
export * from "./explanation.ts";
export { bytesText, explainFewBytes, explainNumber, explainSize, keyReasons, numberReasons } from "./numbers.ts";
export { printable, quote } from "./quote.ts";
export { HIDDEN, hasMarkedSecret, withoutMarkedSecrets, withoutSecrets } from "./secrets.ts";
