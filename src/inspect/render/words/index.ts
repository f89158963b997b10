export { describe } from "./descriptions.ts";
export { explainNode } from "./explain.ts";
export { findingText, foundText } from "./findings.ts";
export { nameOf, typeOf } from "./names.ts";
export { bareText, counted, labelText, valueText } from "./values.ts";
