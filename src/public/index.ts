/**
 * Decodes and encodes requests, responses and other messages, with a tree that says what each byte is. Also identifies
 * unknown bytes.
 * @module
 */

export { type Api, type Direction, defaultCatalog, releaseCatalog } from "../core/catalog/index.ts";
export { formatJson, fromJson, type JsonValue, parseJson, toJson } from "../core/codec/index.ts";
export { type ErrorCode, KwireError, WireError } from "../core/error/index.ts";
export type { StructValue, Value } from "../core/layout/index.ts";
export { encodeFrame, encodeMessage, type FrameValue } from "../core/protocol/index.ts";
export { type Finding, keyOf, kindOf, type Node, type NodeKind, pathOf } from "../core/trace/index.ts";
export {
  applyFix,
  type Expected,
  type ExplainOptions,
  type Explanation,
  type Fix,
  type Reading,
  type Verdict,
} from "../inspect/recognize/index.ts";
export { describe, nameOf, typeOf } from "../inspect/render/index.ts";
export { explain } from "../troubleshoot/explain/index.ts";
// The names from `deprecated/` that are listed here are current. They also accept the forms of earlier releases.
export { Catalog } from "./deprecated/catalog.ts";
export {
  type DecodedFrame,
  type DecodedMessage,
  type DecodeFrameOptions,
  decodeFrame,
  decodeMessage,
  decodeRequest,
} from "./deprecated/decoders.ts";
export * from "./deprecated/index.ts";
export { renderTree, valueText } from "./deprecated/tree-text.ts";
export { walk } from "./deprecated/walk.ts";
